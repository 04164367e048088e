/** The runtime calls the CNI plugin for a new Pod, and the plugin connects it and gives it an address. */
import { type Evidence, inferred, observed } from '../../../../protocol/evidence.ts';
import { type Child, column, row } from '../../../diagram/box.ts';
import { glide } from '../../../diagram/easing.ts';
import { centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { bold, centred, GROUND, INK, surface } from '../../../shapes/basics.ts';
import { PACKET_COLOUR } from '../../parts/traffic.ts';
import type { BridgedPod } from './node-pods.ts';
import { drawTrail, laneOf, vethOf } from './paths.ts';
import type { OpenNode } from './picture.ts';
import type { Scene } from './scene.ts';

/** The share of the motion by which the Pod has its address. */
export const CONNECTED = 0.8;

export const newPodOn = ({ step: { part, subjects } }: Scene, { pods }: OpenNode): BridgedPod | undefined =>
  pods.find(({ key }) => part === 'cni' && key === subjects.find((one) => one.startsWith('pods/')));

/** The runtime calls the plugin while the Pod's sandbox is in the state `Networking`. A Pod's address shows that it did. */
function sandboxEvidenceOf(
  { reading: { trace, topology }, step }: Scene,
  { node }: OpenNode,
  pod: BridgedPod,
  state: 'Networking' | 'Ready',
): Evidence {
  const runtime = topology.machines.find(({ name }) => name === node)?.runtime ?? '';
  const phase = trace
    .phasesOf(runtime)
    .findLast(
      ({ chart, subject, to, atUs }) =>
        chart === 'sandbox' && to === state && `pods/${subject}` === pod.key && atUs <= step.us,
    );
  if (phase) return observed(phase);
  return pod.address ? pod.evidence : inferred('next-step', [pod.evidence]);
}

export function cniCallBox(scene: Scene, open: OpenNode): Child {
  const [{ subject, label, gap }, { t }] = [scene.scale, scene];
  const program = (id: string, name: string, stroke: string) =>
    centred(
      { id, padding: gap, paint: surface(GROUND, { stroke, strokeWidth: 2 }) },
      bold(name, subject, stroke),
    );
  return (
    newPodOn(scene, open) &&
    row(
      {},
      program('cni:plugin', t('packet.plugin'), PACKET_COLOUR),
      column({ grow: 1, width: label * 4, height: label * 3, align: 'centre' }, bold('ADD', label)),
      program('cni:runtime', t('packet.runtime'), INK),
    )
  );
}

export function drawCni(scene: Scene, open: OpenNode): void {
  const [{ sketch, progress }, pod] = [scene, newPodOn(scene, open)];
  if (pod === undefined || open.isOff) return;
  const [plugin, runtime] = [sketch.rectOf('cni:plugin'), sketch.rectOf('cni:runtime')];
  const [{ y }, { fork }] = [centreOf(plugin), laneOf(scene, open.node)];
  drawTrail(scene, 'add', [point(runtime.x, y), point(rightOf(plugin), y)], {
    drawn: pod.address ? 1 : glide(progress, 0.2, 0.8),
    colour: INK,
    evidence: sandboxEvidenceOf(scene, open, pod, 'Networking'),
  });
  const way = [point(plugin.x, y), point(fork.x, y), fork, ...vethOf(scene, open.node, pod.key).toReversed()];
  if (pod.address)
    drawTrail(scene, 'connect', way, {
      drawn: glide(progress, 0, CONNECTED),
      evidence: sandboxEvidenceOf(scene, open, pod, 'Ready'),
    });
}
