/** Our result for each unscheduled Pod, beside the cluster's own. */
import { groupBy } from '../base/collections/group-by.ts';
import { codeList } from '../diagnosis/objects.ts';
import { currentCluster, settledCluster } from '../diagnosis/rules/scheduling/cluster.ts';
import { perSnapshot, type Snapshot } from '../diagnosis/snapshot.ts';
import { controllerOf } from '../kube/api/owner-references.ts';
import { keyOf } from '../kube/json/value.ts';
import type { Pod } from '../kube/types/pod.ts';
import type { Text } from '../protocol/text.ts';
import { holdOf } from '../scheduling/cluster.ts';
import type { Remedy } from '../scheduling/explanation.ts';
import { signatureOf } from '../scheduling/obstacles.ts';
import { decide } from '../scheduling/place.ts';
import { findRemedies } from '../scheduling/remedies/search.ts';
import { lineFor, type Shell } from '../scheduling/remedies/shells.ts';
import { haveSameReasons, recordedByOthers, recordedMessageOf } from './recorded-message.ts';
import { text } from './texts.ts';
import { knowsNodes, limitsAbout, unknownsAbout } from './unknowns.ts';

/** Replicas that meet the same obstacles. The first stands for all. */
export type Replicas = readonly [Pod, ...Pod[]];

export const pendingIn = perSnapshot((snapshot): readonly Replicas[] => {
  const cluster = currentCluster(snapshot);
  const idOf = (pod: Pod) => JSON.stringify([controllerOf(pod) ?? keyOf(pod), verdictKeyOf(snapshot, pod)]);
  return [...groupBy(cluster.pending, idOf).values()] as unknown as readonly Replicas[];
});

export interface Assessment {
  /** As kube-scheduler would word it. Empty if a node fits, if the Pod is gated, or if there are no nodes to judge. */
  readonly message: string;
  readonly recorded: string;
  readonly comparison: 'same' | 'different' | 'unrecorded' | 'none';
  /** The cluster confirms the result, or nothing speaks against it. */
  readonly isReliable: boolean;
  /** It will not get a node unless something is changed. */
  readonly needsRemedy: boolean;
  /** What other components recorded and what was not checked, most important first. */
  readonly caveats: readonly Text[];
}

/** Pods with the same key get the same verdict on every node. */
export function verdictKeyOf(snapshot: Snapshot, pod: Pod): string {
  const cluster = currentCluster(snapshot);
  return `${holdOf(cluster, pod)} ${pod.status?.nominatedNodeName} ${signatureOf(cluster, pod)}`;
}

interface Verdict {
  readonly message: string;
  readonly awaitsTermination: boolean;
}

const verdictsIn = perSnapshot(() => new Map<string, Verdict>());

function verdictOn(snapshot: Snapshot, pod: Pod): Verdict {
  const [known, key] = [verdictsIn(snapshot), verdictKeyOf(snapshot, pod)];
  if (!known.has(key)) {
    const [current, settled] = [currentCluster(snapshot), settledCluster(snapshot)];
    const { message } = decide(current, pod);
    known.set(key, {
      message,
      awaitsTermination: message !== '' && settled !== current && decide(settled, pod).chosen !== '',
    });
  }
  return known.get(key) as Verdict;
}

/** Reasons for waiting that may pass by themselves. */
function waitsOf({ spec, status }: Pod, awaitsTermination: boolean): readonly Text[] {
  const gates = spec.schedulingGates?.map(({ name }) => name) ?? [];
  if (gates.length > 0) return [text('snapshot.gated', { gates: codeList(gates) })];
  if (status?.nominatedNodeName) return [text('snapshot.nominated', { node: status.nominatedNodeName })];
  return awaitsTermination ? [text('snapshot.terminating')] : [];
}

export function assess(snapshot: Snapshot, pod: Pod): Assessment {
  const { objects } = snapshot;
  const isJudged = knowsNodes(objects) && holdOf(currentCluster(snapshot), pod) === null;
  const { message = '', awaitsTermination = false } = isJudged ? verdictOn(snapshot, pod) : {};
  const recorded = recordedMessageOf(pod, snapshot);
  const unknowns = unknownsAbout(objects, pod);

  const comparison = !isJudged
    ? 'none'
    : recorded === ''
      ? 'unrecorded'
      : haveSameReasons(message, recorded)
        ? 'same'
        : 'different';
  return {
    message,
    recorded,
    comparison,
    needsRemedy: message !== '' && waitsOf(pod, awaitsTermination).length === 0,
    isReliable: comparison === 'same' || (comparison !== 'different' && unknowns.length === 0),
    caveats: [
      ...waitsOf(pod, awaitsTermination),
      ...recordedByOthers(pod, snapshot),
      ...unknowns,
      ...limitsAbout(objects, pod, message !== ''),
    ],
  };
}

/** Empty for a new node, which kubectl cannot add. */
export const commandOf = ({ commands }: Remedy, shell: Shell): string => lineFor(shell, commands);

/** Quoting does not make control characters safe to paste into a terminal. */
export const remediesFor = (snapshot: Snapshot, pod: Pod): readonly Remedy[] =>
  findRemedies(settledCluster(snapshot), pod).filter(
    (remedy) => !/[\p{Cc}\p{Cf}]/u.test(commandOf(remedy, 'posix')),
  );
