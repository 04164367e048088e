/** What a packet can travel on: the veth pairs, the tracks through the rules, and the links between the nodes. */
import { centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { bold, centred, GROUND, icon, INK, LINE, surface, TONES, word } from '../../../shapes/basics.ts';
import { standsFor } from '../../parts/panels.ts';
import { CONNECTED, newPodOn } from './cni.ts';
import { hasBridges } from './open-node.ts';
import { drawTrail, laneOf, linkOf, switchOf, vethOf } from './paths.ts';
import type { OpenNode } from './picture.ts';
import { packetSizeOf } from './request.ts';
import { findRect, isCut, type Scene } from './scene.ts';

const TRACK = { colour: LINE, width: 2 } as const;

function drawTracks(scene: Scene, { node }: OpenNode): void {
  const service = findRect(scene, `service:${node}`);
  if (service === undefined) return;
  const [{ fork, join }, { y }] = [laneOf(scene, node), centreOf(service)];
  if (hasBridges(scene))
    drawTrail(scene, `fork:${node}`, [fork, point(fork.x, y), point(service.x, y)], TRACK);
  for (const { id, rect } of scene.sketch.items.filter((item) => item.id.startsWith(`endpoint:${node}:`))) {
    const exit = hasBridges(scene) ? [point(join.x, centreOf(rect).y), join] : [];
    drawTrail(scene, `track:${id}`, [...switchOf(service, rect), ...exit], TRACK);
  }
}

function drawBridge(scene: Scene, open: OpenNode): void {
  const [{ sketch, step, progress }, { node }] = [scene, open];
  const [bridge, { edge }, { label }] = [sketch.rectOf(`bridge:${node}`), laneOf(scene, node), sketch.scale];
  drawTrail(scene, `lane:${node}`, [point(rightOf(bridge), edge.y), edge], TRACK);
  const y = edge.y - packetSizeOf(scene).height / 2;
  for (const pod of open.pods) {
    const [veth, isNew] = [vethOf(scene, node, pod.key), pod === newPodOn(scene, open)];
    if (pod.address === '' || pod.isDeleted || (isNew && progress < CONNECTED)) continue;
    drawTrail(scene, `veth:${pod.key}`, veth, TRACK);
    if (
      veth[1] &&
      (isNew || step.part === 'cidr' || (step.part === 'send' && pod.key === step.connection?.client))
    )
      sketch.label(
        `name:${pod.key}`,
        bold('veth', label, isNew ? INK : TONES.plain),
        point(veth[1].x - 9, y),
        [1, 1],
      );
  }
  if (step.connection?.client !== '') drawBridgeName(scene, open, y);
}

function drawBridgeName(
  { sketch, step, reading, isStacked }: Scene,
  { node, pods }: OpenNode,
  y: number,
): void {
  const [bridge, { label }] = [sketch.rectOf(`bridge:${node}`), sketch.scale];
  const name = word(reading.t('packet.bridge'), label, TONES.plain);
  // Where a packet may rest on the bridge's end, the name stays above it.
  const isClear = !isStacked && !step.service && pods.length < 2 && step.connection?.outcome !== 'dropped';
  sketch.label(
    `name:bridge:${node}`,
    name,
    point(isStacked ? bridge.x + label : rightOf(bridge), isClear ? bridge.y - 2 : y),
    [Number(!isStacked), 1],
  );
}

function drawLink(scene: Scene, from: string, to: string): void {
  const { sketch, step } = scene;
  const [{ path, cut }, ends] = [linkOf(scene, from, to), [`kernel/${from}`, `kernel/${to}`] as const];
  const isDown = isCut(scene, from, to);
  const subject = [ends, ends.toReversed()]
    .map((one) => one.join('~'))
    .find((one) => step.subjects.includes(one));
  const [id, colour, size] = [`link:${from}:${to}`, isDown ? TONES.bad : INK, sketch.scale.subject * 1.7];
  drawTrail(scene, id, path, isDown || subject ? { colour, isDashed: isDown } : TRACK);
  if (!isDown && !subject) return;
  const paint = surface(isDown ? colour : GROUND, { stroke: colour, strokeWidth: 2, radius: size });
  sketch.label(
    id,
    centred(
      { width: size, height: size, paint, target: standsFor(subject ?? ends.join('~')) },
      icon('cut', size * 0.6, isDown ? GROUND : colour),
    ),
    cut,
  );
}

export function drawWiring(scene: Scene): void {
  for (const [i, open] of [...scene.rows.entries()].toReversed()) {
    drawTracks(scene, open);
    if (!hasBridges(scene)) continue;
    drawBridge(scene, open);
    for (const other of scene.rows.slice(i + 1).toReversed()) drawLink(scene, open.node, other.node);
  }
}
