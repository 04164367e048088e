/** The Pods on an opened node's bridge. */
import { isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { addressOf } from '../../../trace/traffic/connection.ts';
import { type FormPod, formPodOf, podKeyOf } from '../../parts/pods.ts';
import type { Reading } from './declaration.ts';
import { syncedAtUs } from '../kernel-tables.ts';
import type { PacketStep } from './packet-step.ts';

export interface BridgedPod extends FormPod {
  /** Empty until the CNI plugin has connected it. */
  readonly address: string;
  /** The lowest get the node's slots. A Pod that the step is not about has none, and is only counted. */
  readonly rank: number | undefined;
  readonly isDeleted: boolean;
}

const isUserPod = (pod: Pod): boolean => !isSystemObject(pod) && !isPodTerminal(pod);

const podsAt = ({ trace }: Reading, node: string, us: number): readonly Pod[] =>
  trace
    .objectsAt(us, 'pods/')
    .map(({ object }) => object as Pod)
    .filter(({ spec }) => spec.nodeName === node && spec.hostNetwork !== true);

/** Replicas are told apart by their addresses. */
function bridged(pod: Pod, reading: Reading, rank: number | undefined): BridgedPod {
  const own = formPodOf(pod, reading);
  const name = own.name.startsWith(own.app) ? own.name : own.app;
  return { ...own, name, isSubject: false, address: pod.status?.podIP ?? '', rank, isDeleted: false };
}

/** `wanted` has Pod keys and addresses, the most important first. If it is empty, all the user's Pods are. */
export function podsOn(reading: Reading, node: string, wanted: readonly string[]): readonly BridgedPod[] {
  return podsAt(reading, node, reading.us).flatMap((pod) => {
    const rank = wanted.findIndex((one) => one === podKeyOf(pod) || one === pod.status?.podIP);
    if (rank >= 0) return bridged(pod, reading, rank);
    return isUserPod(pod) ? bridged(pod, reading, wanted.length === 0 ? 0 : undefined) : [];
  });
}

/** The user's Pods that are on other nodes, or not yet scheduled. */
export const podsBeyond = ({ cluster }: Reading, nodes: readonly string[]): readonly string[] =>
  cluster.index
    .list<Pod>('pods')
    .filter(({ object }) => isUserPod(object) && !nodes.includes(object.spec.nodeName ?? ''))
    .map(({ key }) => key);

/** The Pods that stale rules still send the step's requests to. */
export function deletedPodsOn(
  reading: Reading,
  node: string,
  { part, connection, stream }: PacketStep,
): readonly BridgedPod[] {
  if (connection === undefined || (part !== 'drop' && part !== 'route')) return [];
  const { trace, us } = reading;
  const addresses = new Set([connection, ...stream].map(({ newDestination }) => addressOf(newDestination)));
  return podsAt(reading, node, syncedAtUs(trace, connection.node, connection.first.atUs))
    .filter((pod) => addresses.has(pod.status?.podIP ?? '') && !trace.objectAt(podKeyOf(pod), us))
    .map((pod) => ({
      ...bridged(pod, reading, 0),
      evidence: evidenceAt(trace, podKeyOf(pod), us),
      state: 'off',
      isDeleted: true,
    }));
}

/** Those that get one of the slots, in their own order. Among equals, failing Pods come first. */
export function shownPods(pods: readonly BridgedPod[], slots: number): readonly BridgedPod[] {
  const best = pods
    .filter(({ rank }) => rank !== undefined)
    .sort(
      (a, b) =>
        (a.rank ?? 0) - (b.rank ?? 0) || Number(b.state === 'failing') - Number(a.state === 'failing'),
    )
    .slice(0, slots);
  return pods.filter((pod) => best.includes(pod));
}
