/** The Federation layer: Karmada beside its members. The map folds into one of them. */
import { inferred } from '../../../protocol/evidence.ts';
import { type Box, row } from '../../diagram/box.ts';
import type { Frame } from '../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  type Point,
  point,
  type Rect,
  rightOf,
  type Size,
} from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import { centred } from '../../shapes/basics.ts';
import '../federation/texts.ts';
import { Board } from './board.ts';
import { API_COLOUR, cargoBox } from './board-shapes.ts';
import { drawClients, drawKarmada } from './federation-karmada.ts';
import { drawMembers } from './federation-member.ts';
import { drawLine, isReached, type Scene, SPANS } from './federation-parts.ts';
import type { FederationPose } from './federation-pose.ts';
import { badge, band } from './look.ts';
import './texts.ts';

const TRUNK = { x: 688, y: 334 };

/** From Karmada along a trunk that all members share, to one member's kube-apiserver. */
export function wayToMember(board: Board, from: Rect, hub: Rect, shift = 0): readonly Point[] {
  const trunk = board.at(TRUNK.x, TRUNK.y);
  if (board.isNarrow) {
    const [start, end] = [centreOf(from).x, rightOf(hub) - 16];
    return [point(start, bottomOf(from)), point(start, trunk.y), point(end, trunk.y), point(end, hub.y)];
  }
  const [start, end] = [centreOf(from).y, centreOf(hub).y + shift];
  return [point(rightOf(from), start), point(trunk.x, start), point(trunk.x, end), point(hub.x, end)];
}

/** kubectl calls one cluster, and Karmada calls each. */
function drawJoin(scene: Scene): void {
  const [{ board }, { kubectl, karmada }] = [scene, drawClients(scene)];
  const call = { span: SPANS.request, verb: 'HTTPS' };
  for (const [i, [{ name, messages }, hub]] of drawMembers(scene).entries()) {
    const way = wayToMember(board, karmada, hub, i === 0 ? 8 : 0);
    const at = board.pick(
      point(rightOf(karmada) + 70, centreOf(karmada).y),
      point(centreOf(karmada).x, bottomOf(karmada) + 50),
    );
    const evidence = messages.call;
    board.trail(
      `call ${name}`,
      way,
      i === 0 ? { ...call, evidence, at, side: board.pick('above', 'right') } : { evidence, span: call.span },
    );
    if (i > 0) continue;
    const [x, y] = [hub.x + 62, centreOf(hub).y - 8];
    const direct = board.pick(
      [point(rightOf(kubectl), y), point(hub.x, y)],
      [point(x, bottomOf(kubectl)), point(x, hub.y)],
    );
    board.trail('kubectl call', direct, {
      ...call,
      // In this story, kubectl calls only Karmada.
      evidence: inferred('illustration', [], `kubectl --context ${name} get pods`),
      span: SPANS.watch,
      at: board.pick(point(at.x, y), point(x, at.y)),
    });
  }
}

const pushLabel = ({ isNarrow, t }: Board, number: Box): Box =>
  (isNarrow ? row : centred)({ gap: 2 }, number, band(t('map.federation.push'), 80, API_COLOUR, false));

/** In push mode, a Work stays in Karmada. What travels is the object that it describes. */
function drawPath(scene: Scene): void {
  const [{ board, latest, colour, reached }, manager] = [scene, drawKarmada(scene)];
  for (const [{ name, messages }, hub] of drawMembers(scene))
    drawLine(scene, `push ${name}`, 'propagate', wayToMember(board, manager, hub), {
      evidence: messages.push,
      ...(latest === 'propagate' && { cargo: cargoBox(colour) }),
    });
  if (!isReached(scene, 'propagate')) return;
  const number = badge(String(reached.indexOf('propagate')), board.pick(27, 19));
  const pushes = scene.members.flatMap(({ messages }) => messages.push ?? []);
  board.label(
    'push',
    { ...pushLabel(board, number), evidence: { kind: 'all', of: pushes } },
    board.pick(board.at(TRUNK.x, 372), board.at(156, TRUNK.y)),
  );
}

export function federationFrameOf(pose: FederationPose, canvas: Size, t: Translate): Frame {
  const board = new Board(canvas, t);
  (pose.latest === 'join' ? drawJoin : drawPath)({ ...pose, board, isTour: false });
  const own = pose.members.find(({ isOwn }) => isOwn)?.name;
  return { ...board.frame, zoom: { level: 0, place: board.rectOf(`${own} zone`) } };
}
