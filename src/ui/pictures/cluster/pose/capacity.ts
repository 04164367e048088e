/** Adds to the nodes what matters for placing Pods by hand: free CPU, labels, taints and cordons. */
import { milliValueOf } from '../../../../kube/notation/quantity.ts';
import type { Node } from '../../../../kube/types/node.ts';
import { ZONE } from '../../../../scheduling/framework/node-info.ts';
import { milliCpuToCores } from '../../../narration/decision/captions.ts';
import { TRACKS } from '../../../cluster-model/steps/subjects.ts';
import type { Capacity, MachineView } from '../../../shapes/poses/cluster-pose.ts';
import { barrierOf, marksOf } from '../../../story/poses/marks.ts';
import { boundAtUs, heldMilliCpuOf, scenePodOf } from '../../../story/poses/node-usage.ts';
import { barriersOf } from '../../../story/poses/nodes.ts';
import type { Moment } from './moment.ts';

/** The nodes get tracks once a Pod requests this share of one. */
const SIZED_SHARE_MIN = 0.1;
/** More nodes have no room for tracks. */
const TRACKS_MAX = 12;

export function withCapacity(
  { t, trace, viewing, cluster, pods: stored, subjects }: Moment,
  nodes: readonly MachineView[],
): readonly MachineView[] {
  if (viewing.controls === 'none' && !subjects.has(TRACKS)) return nodes;
  const objectOf = (name: string) => cluster.index.get<Node>(`nodes/${name}`);
  const allocatableOf = (name: string) => milliValueOf(objectOf(name)?.status?.allocatable?.['cpu']);
  const largest = Math.max(1, ...nodes.map(({ name }) => allocatableOf(name)));
  const shown = nodes.flatMap(({ pods }) => pods);
  const isSized =
    shown.length === 0 || shown.some(({ milliCpu = 0 }) => milliCpu / largest >= SIZED_SHARE_MIN);
  return nodes.map((view) => {
    const node = objectOf(view.name);
    if (node === undefined) return view;
    const [allocatable, barriers] = [allocatableOf(view.name), barriersOf(node, t)];
    const requested = (stored.get(view.name) ?? []).reduce(
      (sum, { object }) => sum + heldMilliCpuOf(object),
      0,
    );
    const capacity: Capacity = {
      allocatable,
      largest,
      isSized,
      hidden: view.pods.reduce((rest, { milliCpu = 0 }) => rest - milliCpu, requested),
      free: t('scene.cpusFree', { cpu: milliCpuToCores(Math.max(0, allocatable - requested)) }),
      notes: view.notes.filter((note) => !barriers.some(({ text }) => text === note.text)),
      noRequest: t('scene.withoutRequest'),
      smallRequest: t('scene.smallRequest'),
      taint: t('scene.taintWord'),
      zone: node.metadata.labels?.[ZONE],
      marks: marksOf(node, t),
      barrier: barrierOf(node),
    };
    // The same order as in a replay's tracks.
    const arrivals = new Map(
      (isSized && nodes.length <= TRACKS_MAX ? (stored.get(view.name) ?? []) : []).map(
        ({ view: { key }, object }) => [key, boundAtUs(trace, scenePodOf(object))],
      ),
    );
    return {
      ...view,
      capacity,
      pods: view.pods.toSorted((a, b) => (arrivals.get(a.key) ?? 0) - (arrivals.get(b.key) ?? 0)),
    };
  });
}
