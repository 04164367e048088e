/**
 * Whom to evict so that a Pod finds room: the fewest and least important Pods of one node. Pure; `evictions.ts` carries it out.
 * Models plugins/defaultpreemption and framework/preemption.
 */
import { ownValue } from '../../base/lookup.ts';
import type { KubeObject, LabelSelector } from '../../kube/json/value.ts';
import type { Pod } from '../../kube/types/pod.ts';
import { matchesLabels } from '../../kube/notation/labels.ts';
import { selectorOf } from './affinity-terms.ts';
import { type ActiveFilter, changedFilters, filterNode, type Refusal } from './filtering.ts';
import type { Rejection, Snapshot } from './framework.ts';
import { type NodeInfo, withoutPod, withPod } from './node-info.ts';
import { type PodInfo, priorityOf } from './pod-info.ts';

const MIN_CANDIDATES = 100;
const MIN_PERCENTAGE = 10;

/** Pods that would have to go from a node, the most important first. */
export interface Victims {
  readonly node: string;
  readonly pods: readonly PodInfo[];
  /** How many of them a PodDisruptionBudget would rather keep. */
  readonly violations: number;
}

export interface Preemption {
  /** Why the Pod may not evict anybody; empty when it may. */
  readonly ineligible: string;
  /** Nodes that were tried: those that evicting Pods might help. */
  readonly potentialNodes: readonly string[];
  readonly candidates: readonly Victims[];
  /** Node → why evicting Pods does not help there. `plugin` is -1 where nobody could be evicted at all. */
  readonly rejected: ReadonlyMap<string, Refusal>;
  /** Nodes of which none is better than the others. */
  readonly tied: readonly string[];
  readonly chosen: Victims | null;
}

const NO_VICTIMS: Refusal = {
  plugin: -1,
  resolvable: false,
  reasons: ['No preemption victims found for incoming pod'],
};

/** Pods that have not started count as started just now. */
const startOf = ({ pod }: PodInfo): string => pod.status?.startTime ?? '~';

function compareImportance(a: PodInfo, b: PodInfo): number {
  const difference = priorityOf(b.pod) - priorityOf(a.pod);
  if (difference !== 0) return difference;
  return startOf(a) < startOf(b) ? -1 : startOf(a) > startOf(b) ? 1 : 0;
}

interface Budget extends KubeObject {
  readonly spec?: { readonly selector?: LabelSelector | null };
  readonly status?: {
    readonly disruptionsAllowed?: number;
    readonly disruptedPods?: Readonly<Record<string, unknown>>;
  };
}

function protects({ metadata, spec, status }: Budget, pod: Pod): boolean {
  if (metadata.namespace !== pod.metadata.namespace || !pod.metadata.labels) return false;
  const selector = selectorOf(spec?.selector);
  // One that is on its way out with the budget's consent was counted already.
  return (
    selector.requirements.length > 0 &&
    matchesLabels(selector, pod.metadata.labels) &&
    ownValue(status?.disruptedPods, pod.metadata.name ?? '') === undefined
  );
}

/** Parts Pods into those whose eviction would violate a budget and the others; each keeps its order. */
function partByBudgets(
  pods: readonly PodInfo[],
  budgets: readonly Budget[],
): readonly [violating: readonly PodInfo[], others: readonly PodInfo[]] {
  const allowed = budgets.map(({ status }) => status?.disruptionsAllowed ?? 0);
  const violating = new Set<PodInfo>();
  for (const info of pods) {
    budgets.forEach((budget, i) => {
      if (!protects(budget, info.pod)) return;
      const left = (allowed[i] ?? 0) - 1;
      allowed[i] = left;
      if (left < 0) violating.add(info);
    });
  }
  return [pods.filter((one) => violating.has(one)), pods.filter((one) => !violating.has(one))];
}

/** A node with the filters that belong to it: what a trial of evicting Pods changes. */
interface Trial {
  readonly node: NodeInfo;
  readonly filters: readonly ActiveFilter[];
}

const without = ({ node, filters }: Trial, pod: PodInfo): Trial => ({
  node: withoutPod(node, pod),
  filters: changedFilters(filters, pod, node, -1),
});

const including = ({ node, filters }: Trial, pod: PodInfo): Trial => ({
  node: withPod(node, pod),
  filters: changedFilters(filters, pod, node, 1),
});

/** All less important Pods go, then as many as possible come back, those first whose budget would be violated. Models SelectVictimsOnNode. */
function selectVictims(
  pod: PodInfo,
  start: Trial,
  nominated: readonly PodInfo[] | undefined,
  budgets: readonly Budget[],
): Victims | Refusal {
  const priority = priorityOf(pod.pod);
  const potential = start.node.pods.filter((other) => priorityOf(other.pod) < priority);
  if (potential.length === 0) return NO_VICTIMS;
  let trial = potential.reduce(without, start);
  const fits = ({ filters, node }: Trial) => filterNode(filters, pod, node, nominated);
  const refusal = fits(trial);
  if (refusal !== null) return refusal;
  const [violating, others] = partByBudgets([...potential].sort(compareImportance), budgets);
  const victims: PodInfo[] = [];
  let violations = 0;
  for (const other of [...violating, ...others]) {
    const back = including(trial, other);
    if (fits(back) === null) {
      trial = back;
      continue;
    }
    victims.push(other);
    if (violating.includes(other)) violations += 1;
  }
  return { node: start.node.name, pods: victims.sort(compareImportance), violations };
}

/** When the first of the most important victims started. */
function earliestStart({ pods }: Victims): string {
  const highest = Math.max(...pods.map(({ pod }) => priorityOf(pod)));
  return pods
    .filter(({ pod }) => priorityOf(pod) === highest)
    .map(startOf)
    .reduce((first, one) => (one < first ? one : first));
}

const LOWEST_PRIORITY = -2_147_483_648;

/** What is better of two candidates, the first that differs deciding: lower is better. Models pickOneNodeForPreemption. */
const CRITERIA: readonly ((victims: Victims) => number)[] = [
  ({ violations }) => violations,
  ({ pods }) => Math.max(...pods.map(({ pod }) => priorityOf(pod))),
  ({ pods }) => pods.reduce((sum, { pod }) => sum + priorityOf(pod) - LOWEST_PRIORITY, 0),
  ({ pods }) => pods.length,
];

/** The best candidates; several: nothing tells them apart. */
function bestOf(candidates: readonly Victims[]): readonly Victims[] {
  let best = candidates;
  for (const criterion of CRITERIA) {
    const least = Math.min(...best.map(criterion));
    best = best.filter((one) => criterion(one) === least);
  }
  // Whoever runs for the shortest time loses least.
  const latest = best.map(earliestStart).reduce((last, one) => (one > last ? one : last), '');
  return best.filter((one) => earliestStart(one) === latest);
}

/** A victim of an earlier preemption that is still on its way out. */
function isLeaving({ pod }: PodInfo): boolean {
  if (!pod.metadata.deletionTimestamp) return false;
  const condition = pod.status?.conditions?.find(({ type }) => type === 'DisruptionTarget');
  return condition?.status === 'True' && condition.reason === 'PreemptionByScheduler';
}

/** Models PodEligibleToPreemptOthers; empty = it may. */
function ineligibility(
  { pod }: PodInfo,
  { nodes }: Snapshot,
  refusals: ReadonlyMap<string, Rejection>,
): string {
  if (pod.spec.preemptionPolicy === 'Never') return 'not eligible due to preemptionPolicy=Never.';
  const name = pod.status?.nominatedNodeName;
  // Where nothing can help on the nominated node, another one may be looked for.
  if (!name || refusals.get(name)?.resolvable !== true) return '';
  const leaving = nodes
    .find((node) => node.name === name)
    ?.pods.some((other) => priorityOf(other.pod) < priorityOf(pod) && isLeaving(other));
  return leaving ? 'not eligible due to a terminating pod on the nominated node.' : '';
}

const NOTHING_TRIED = { potentialNodes: [], candidates: [], tied: [], chosen: null };

/** `refusals` are the filters' words by node; `draw` decides between equals and where the search begins: a number in [0, 1). */
export function preempt(
  pod: PodInfo,
  snapshot: Snapshot,
  filters: readonly ActiveFilter[],
  refusals: ReadonlyMap<string, Refusal>,
  draw: () => number,
): Preemption {
  const ineligible = ineligibility(pod, snapshot, refusals);
  if (ineligible !== '') return { ...NOTHING_TRIED, ineligible, rejected: new Map() };
  const potential = snapshot.nodes.filter(({ name }) => refusals.get(name)?.resolvable === true);
  const enough = Math.max(MIN_CANDIDATES, Math.trunc((potential.length * MIN_PERCENTAGE) / 100));
  const offset = potential.length > enough ? Math.floor(draw() * potential.length) : 0;
  const budgets = [...snapshot.listers.budgets.values()] as readonly Budget[];
  const candidates: Victims[] = [];
  const rejected = new Map<string, Refusal>();
  for (let i = 0; i < potential.length; i += 1) {
    const node = potential[(offset + i) % potential.length] as NodeInfo;
    const found = selectVictims(pod, { node, filters }, snapshot.nominated.get(node.name), budgets);
    if ('reasons' in found) rejected.set(node.name, found);
    else candidates.push(found);
    if (candidates.length >= enough && candidates.some(({ violations }) => violations === 0)) break;
  }
  const best = candidates.length === 0 ? [] : bestOf(candidates);
  return {
    ineligible,
    potentialNodes: potential.map(({ name }) => name),
    candidates,
    rejected,
    tied: best.map(({ node }) => node),
    chosen: (best.length > 1 ? best[Math.floor(draw() * best.length)] : best[0]) ?? null,
  };
}
