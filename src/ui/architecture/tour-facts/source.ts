/** The run that the tour's pictures are read from. */
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Write, writesOf } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { clusterAt } from '../../replay/parts/places.ts';
import { isWrite, nextHop, SECOND_IN_US } from '../../trace/hop-search.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { FederationSource } from '../federation-source.ts';
import type { World } from '../model/inventory.ts';
import { TOUR_POD } from '../sample-app.ts';
import { type TourPod, tourPodOf } from '../tour-pictures/parts.ts';

/** What the tour's commands have created. */
export interface TourObjects {
  /** The key of the Pod that kubectl creates. */
  readonly pod: string;
  /** When the sample app was scaled up after that. The tour follows its new Pod from the controller on. */
  readonly scaledUs: number;
}

/** By then, a command's Pods run and kube-proxy has written their rules. */
export const SETTLED_IN_US = 4 * SECOND_IN_US;

export const NODES_MAX = 3;

/** Undefined until the tour's commands have had their effect, and once the trace has dropped them. */
export function tourObjectsAt(trace: TraceWindow, us: number): TourObjects | undefined {
  const pod = trace
    .objectsAt(us, `pods/default/${TOUR_POD}`)
    .flatMap(({ key }) => trace.objectHistory(key).slice(0, 1))
    .findLast(({ atUs }) => atUs > trace.startUs);
  const scaled = pod && trace.notes.find(({ code, atUs }) => code === 'root.action' && atUs > pod.atUs);
  return scaled && scaled.atUs + SETTLED_IN_US <= us ? { pod: pod.key, scaledUs: scaled.atUs } : undefined;
}

export interface Source extends World, TourObjects {
  readonly us: number;
  readonly t: Translate;
  readonly federation: FederationSource | undefined;
}

export function scalingWritesOf({ trace, scaledUs }: Source): readonly Write[] {
  const action = trace.notes.find(({ code, atUs }) => code === 'root.action' && atUs === scaledUs);
  return action ? writesOf(trace, action, scaledUs + SETTLED_IN_US) : [];
}

export const isPodWrite = ({ key }: Write): boolean => key.startsWith('pods/');

/** The Pod that the scale-up has created, once it runs. */
export function replicaOf(source: Source): { cluster: Snapshot; object: Pod; pod: TourPod } | undefined {
  const cluster = clusterAt(source.trace, source.scaledUs + SETTLED_IN_US);
  const object = cluster.index.get<Pod>(scalingWritesOf(source).find(isPodWrite)?.key ?? '');
  return object && { cluster, object, pod: tourPodOf(object, cluster) };
}

/** The first message about the new replica that passes a test. */
export function replicaHopOf(source: Source, test: (hop: HopEvent) => boolean): HopEvent | undefined {
  const key = scalingWritesOf(source).find(isPodWrite)?.key;
  return nextHop(
    source.trace,
    { atUs: source.scaledUs },
    source.us,
    (hop) => hop.subject === key && test(hop),
  );
}

export const bindingOf = (source: Source): HopEvent | undefined =>
  replicaHopOf(source, (hop) => isWrite(hop) && hop.label.endsWith('/binding'));

/** The name of the runtime that has started the new replica's container. */
export const runtimeOf = (source: Source): string | undefined =>
  replicaHopOf(source, ({ verb }) => verb === 'StartContainer')?.to.split('/')[0];

/** The user's lasting Pods, by node. */
export const appPodsOf = (cluster: Snapshot): readonly TourPod[] =>
  cluster.index
    .list<Pod>('pods')
    .filter(({ object }) => !isSystemObject(object) && object.status?.phase === 'Running')
    .filter(({ object: { spec } }) => (spec.restartPolicy ?? 'Always') === 'Always')
    .map(({ object }) => tourPodOf(object, cluster))
    .toSorted((a, b) => compareNames(a.node, b.node));

export const neighboursOf = ({ key, node }: TourPod, cluster: Snapshot): readonly TourPod[] =>
  appPodsOf(cluster).filter((one) => one.node === node && one.key !== key);

/** A node's Pods besides `shown`. The system's Pods count too. */
export const otherPodsOn = (node: string, cluster: Snapshot, shown: readonly TourPod[]): readonly TourPod[] =>
  cluster.index
    .list<Pod>('pods')
    .filter(({ object }) => object.spec.nodeName === node && isPodActive(object))
    .filter(({ key }) => !shown.some((pod) => pod.key === key))
    .map(({ object }) => tourPodOf(object, cluster));
