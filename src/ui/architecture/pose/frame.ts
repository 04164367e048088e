/** The architecture as a frame: its cards, their links, and the trails between them. */
import { arrange, column } from '../../diagram/box.ts';
import { elbowBetween } from '../../diagram/elbow.ts';
import type { Frame, Item, Wire } from '../../diagram/frame.ts';
import { bottomOf, centreOf, inflate, point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { countHits, type Path, segmentsOf } from '../../diagram/wiring.ts';
import type { Translate } from '../../kit/i18n.ts';
import { type Canvas, MARGIN } from '../../pictures/canvas-size.ts';
import { linkWire } from '../../pictures/cluster/layout/cluster-wires.ts';
import { isGate } from '../../shapes/control-plane/apiserver.ts';
import { architectureBox, CLIENT_KINDS } from './places.ts';
import type { ArchitecturePose, CardPose } from './pose.ts';
import { emblemBox } from './shapes.ts';

import { CardRects } from './card-rects.ts';
import { drawTrails, TRAVEL } from './trails.ts';

/** The last client is level with the gates, so that its requests run straight through them. */
function clientItems(pose: ArchitecturePose, items: readonly Item[], t: Translate): readonly Item[] {
  const [area, gate] = ['clients column', 'gate:authentication'].map(
    (id) => items.find((item) => item.id === id)?.rect,
  );
  if (area === undefined || gate === undefined) return [];
  const boxOf = (card: CardPose, size: number) =>
    emblemBox(card, { size, cue: 0, t }, [], card.kind === 'member');
  const boxes = pose.cards
    .filter(({ kind }) => CLIENT_KINDS.includes(kind))
    .map(
      (card) =>
        [
          card,
          [18, 16, 15, 14].map((size) => boxOf(card, size)).find(({ width }) => width <= area.width + 0.01) ??
            boxOf(card, 13),
        ] as const,
    );
  const ofKind = (kind: string) => boxes.filter(([card]) => card.kind === kind).map(([, box]) => box);
  // Karmada is between its members.
  const [member, ...members] = ofKind('member');
  const stack = column(
    { gap: member ? 28 : 42 },
    member,
    ...ofKind('karmada'),
    ...members,
    ...ofKind('kubectl'),
    ...ofKind('load-balancer'),
  );
  const y = Math.max(area.y, centreOf(gate).y + (stack.children.at(-1)?.height ?? 0) / 2 - stack.height);
  return arrange(stack, { ...area, y, height: stack.height });
}

function straight(from: Rect, to: Rect): Path | undefined {
  const x = (Math.max(from.x, to.x) + Math.min(rightOf(from), rightOf(to))) / 2;
  const { y } = centreOf(from);
  if (x > from.x && x < rightOf(from))
    return from.y < to.y
      ? [point(x, bottomOf(from)), point(x, to.y)]
      : [point(x, from.y), point(x, bottomOf(to))];
  return rightOf(from) < to.x && y > to.y && y < bottomOf(to)
    ? [point(rightOf(from), y), point(to.x, y)]
    : undefined;
}

function fromNode(node: Rect, apiserver: Rect): Path {
  const [x, y, { y: middle }] = [node.x - 15, centreOf(node).y, centreOf(apiserver)];
  if (Math.abs(y - middle) < 40) return [point(node.x, middle), point(rightOf(apiserver), middle)];
  return [point(node.x, y), point(x, y), point(x, middle), point(rightOf(apiserver), middle)];
}

/** The links to kube-apiserver. One that a trail replaces is left out. */
function linksOf({ cards, trails }: ArchitecturePose, places: CardRects): readonly Wire[] {
  const [apiserver, isWide] = [places.find('apiserver'), places.find('clients column') !== undefined];
  const busy = new Set(
    trails.flatMap(({ stops }) => (stops.some((id) => id.startsWith('kube-apiserver')) ? stops : [])),
  );
  const isReplaced = (card: CardPose) =>
    cards.some(
      (one) =>
        busy.has(one.id) &&
        (one === card || (card.kind === 'etcd' ? one.kind === 'etcd' : one.node === card.id)),
    );
  const [etcd, balancer] = ['etcd', 'load-balancer'].map((kind) => cards.find((card) => card.kind === kind));
  const wired = cards.filter(
    (card) =>
      card === etcd ||
      ['scheduler', 'controller-manager'].includes(card.kind) ||
      (isWide && ['node', 'kubectl', 'load-balancer'].includes(card.kind)),
  );
  return wired.flatMap((card) => {
    const from = card === etcd ? places.find('etcd') : places.of(card.id);
    const to = card.kind === 'kubectl' && balancer ? places.of(balancer.id) : apiserver;
    // In the folded control plane, the controller manager is between the scheduler and kube-apiserver.
    if (from === undefined || to === undefined || isReplaced(card)) return [];
    const path = card.kind === 'node' ? fromNode(from, to) : (straight(from, to) ?? elbowBetween(from, to));
    const isBlocked =
      card.kind === 'scheduler' &&
      countHits(
        segmentsOf(path),
        places.solids.map((box) => inflate(box, -1)),
      ) > 0;
    const [x, y] = [from.x - 4, centreOf(from).y];
    const around = [point(from.x, y), point(x, y), point(x, bottomOf(to) - 8), point(to.x, bottomOf(to) - 8)];
    return [linkWire(card.id, card === etcd ? 'etcd' : 'http', isBlocked ? around : path, card.pairs)];
  });
}

export function architectureFrameOf(
  pose: ArchitecturePose,
  { width, height, corner }: Canvas,
  t: Translate,
): Frame {
  const top = MARGIN + (width < 760 ? (corner?.height ?? 0) : 0);
  const room = { width: width - 4 * MARGIN, height: height - top - MARGIN };
  const root = architectureBox(pose, room, { t, cue: TRAVEL[1] });
  const area = rect(2 * MARGIN, top, Math.max(room.width, root.width), Math.max(room.height, root.height));
  const size = { width: rightOf(area) + 2 * MARGIN, height: bottomOf(area) + MARGIN };
  const own = arrange(root, area);
  const items = [...own, ...clientItems(pose, own, t)];
  const places = new CardRects(items, pose.cards);
  const { wires, labels, cargo } = drawTrails(pose, places, items, size);
  return {
    size,
    cargo,
    items: items.filter((item) => !isGate(item)),
    wires: [...linksOf(pose, places), ...wires],
    labels: [...items.filter(isGate), ...labels],
  };
}
