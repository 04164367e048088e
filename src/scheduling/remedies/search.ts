/** A best-first search for the cheapest plans that get a Pending Pod scheduled. */
import { jsonEqual, keyOf } from '../../kube/json/value.ts';
import { isRollingUpdate } from '../../kube/pods/rolling-update.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { Text } from '../../protocol/text.ts';
import { canBePlaced } from '../capacity.ts';
import { holdOf, type SchedulingCluster } from '../cluster.ts';
import { explainPod } from '../explain.ts';
import type { Remedy } from '../explanation.ts';
import { inNewReplicaSet } from '../place.ts';
import { text } from '../texts.ts';
import { copiesOfFullNodes, nextSteps } from './candidates.ts';
import { type Change, COSTS, editedSpec, editsPod, type Plan, slotOf } from './change.ts';
import { actionOf, commandsOf, isInPlace } from './commands.ts';
import { removeGates, toDefaultScheduler } from './pod-changes.ts';
import { type Target, targetOf } from './target.ts';
import { holdsForTemplate, type Outcome, tryPlan } from './trial.ts';

const MAX_REMEDIES = 3;
const MAX_TRIALS = 80;
/** Once there is a remedy, alternatives get fewer trials. */
const MAX_TRIALS_FOR_MORE = 30;
const LAST_RESORT_COST = 25;

interface Solution {
  readonly plan: Plan;
  readonly outcome: Outcome;
}

const has = (plan: Plan, ...kinds: readonly Change['kind'][]): boolean =>
  plan.some(({ kind }) => kinds.includes(kind));

const opensControlPlane = (plan: Plan): boolean => plan.some((change) => change.opensControlPlane);

const costOf = (plan: Plan): number =>
  plan.reduce(
    (sum, { kind, extraCost = 0 }) => sum + COSTS[kind] + extraCost,
    opensControlPlane(plan) || has(plan, 'priority') ? LAST_RESORT_COST : 0,
  );

const idOf = (plan: Plan): string =>
  plan
    .map((one) =>
      [slotOf(one), ...(one.nodes?.names.toSorted() ?? Object.values(one.title.params ?? {}))].join(' '),
    )
    .sort()
    .join('; ');

const extended = (plan: Plan, step: Plan): Plan => [
  ...new Map([...plan, ...step].map((change) => [slotOf(change), change])).values(),
];

/** Without these, no scheduler looks at the Pod. */
function releaseOf({ cluster, pod }: Target): Plan {
  const gates = holdOf(cluster, pod) === 'gated' ? [removeGates] : [];
  const ungated = { ...pod, spec: editedSpec(gates, pod.spec) };
  return holdOf(cluster, ungated) === null ? gates : [...gates, toDefaultScheduler];
}

/** Whether the plan would add something to the remedies found so far. */
function isWanted(plan: Plan, found: readonly Solution[]): boolean {
  const [best] = found;
  if (best === undefined) return !opensControlPlane(plan);
  if (has(plan, 'priority') || plan.length > Math.max(2, best.plan.length)) return false;
  const isAlike = (a: Change, b: Change) => a.kind === b.kind || (plan.length > 1 && a.field === b.field);
  return !found.some((other) => other.plan.every((a) => plan.some((b) => isAlike(a, b))));
}

/** A later change can make an earlier one unnecessary. */
function pruned(target: Target, solution: Solution, kept: Plan): Solution {
  return solution.plan.reduce((best, change) => {
    const plan = best.plan.filter((other) => other !== change);
    if (plan.length === 0 || kept.includes(change)) return best;
    const outcome = tryPlan(target, plan);
    return outcome.isSuccess ? { plan, outcome } : best;
  }, solution);
}

/** The first Pod would pin the new volume to its node, which a trial does not follow. */
const sharesNewClaim = ({ waiting, replaced }: Target, plan: Plan): boolean =>
  has(plan, 'create-claim') && new Set([...waiting, ...replaced].map(keyOf)).size > 1;

function search(target: Target): readonly Solution[] {
  const { spec } = target.pod;
  const isPossible = (plan: Plan) =>
    plan.every(
      ({ edit }) => edit === undefined || (target.method !== 'none' && !jsonEqual(edit(spec), spec)),
    );
  const release = releaseOf(target);
  const queue: { readonly plan: Plan; readonly cost: number }[] = [];
  const seen = new Set<string>();
  const enqueue = (plan: Plan) => {
    const id = idOf(plan);
    if (!seen.has(id) && isPossible(plan)) queue.push({ plan, cost: costOf(plan) });
    seen.add(id);
  };
  enqueue(release);
  const found: Solution[] = [];
  for (
    let trials = 0;
    found.length < MAX_REMEDIES && trials < (found.length === 0 ? MAX_TRIALS : MAX_TRIALS_FOR_MORE);
    trials += 1
  ) {
    // If the cheap plans lead nowhere, the rest of the trials follow the longest ones.
    const isDiving = trials >= MAX_TRIALS / 2;
    queue.sort((a, b) => (isDiving ? b.plan.length - a.plan.length : 0) || a.cost - b.cost);
    const next = queue.find(({ plan }) => isWanted(plan, found));
    if (next === undefined) break;
    queue.splice(queue.indexOf(next), 1);
    const { plan } = next;
    const outcome = tryPlan(target, plan);
    if (!outcome.isSuccess)
      for (const step of nextSteps(target, plan, outcome)) enqueue(extended(plan, step));
    else if (plan.length > 0) {
      const solution = pruned(target, { plan, outcome }, release);
      if (holdsForTemplate(target, solution.plan, solution.outcome) && !sharesNewClaim(target, solution.plan))
        found.push(solution);
    }
  }
  return found;
}

/** It has no command, so it only fills a free place among the remedies. */
function withNewRealNode(target: Target, found: readonly Solution[]): readonly Solution[] {
  const { cluster, pod } = target;
  if (!cluster.isReal || found.length === MAX_REMEDIES || holdOf(cluster, pod) !== null) return found;
  for (const change of copiesOfFullNodes(target)) {
    const outcome = tryPlan(target, [change]);
    if (outcome.isSuccess) return [...found, { plan: [change], outcome }];
  }
  return found;
}

const byRank = ({ plan: a }: Solution, { plan: b }: Solution): number =>
  Number(opensControlPlane(a)) - Number(opensControlPlane(b)) || costOf(a) - costOf(b);

/** On a real cluster there is no Undo, so a deletion is always named. */
function deletionOf(target: Target, { plan, outcome }: Solution): Text | undefined {
  const {
    cluster,
    method,
    workload: { kind },
  } = target;
  if (!cluster.isReal || method !== 'recreate' || !editsPod(plan) || isInPlace(target, plan))
    return undefined;
  return text(
    outcome.hasPreempted
      ? 'effect.preempt-recreate'
      : kind === 'Job'
        ? 'effect.recreate-job'
        : 'effect.recreate',
    { kind },
  );
}

/** The most serious one. */
function sideEffectOf(target: Target, { plan, outcome }: Solution): Text {
  if (outcome.hasPreempted) return text('effect.preempt');
  if (opensControlPlane(plan)) return text('effect.control-plane');
  if (has(plan, 'max-unavailable')) return text('effect.unavailable');
  if (has(plan, 'create-claim')) return text('effect.new-claim');
  if (has(plan, 'untaint', 'uncordon')) return text('effect.open-node');
  if (!editsPod(plan)) return text(has(plan, 'add-node') ? 'effect.add-node' : 'effect.label');
  if (isInPlace(target, plan)) return text(has(plan, 'label') ? 'effect.label' : 'effect.patch');
  const {
    deployment,
    method,
    workload: { kind },
  } = target;
  if (deployment) return text(isRollingUpdate(deployment) ? 'effect.rollout' : 'effect.replace-all');
  if (method === 'recreate') return text('effect.recreate', { kind });
  return text(kind === 'StatefulSet' || kind === 'DaemonSet' ? 'effect.rollout' : 'effect.replace-pending');
}

function remedyOf(target: Target, solution: Solution): Remedy {
  const { plan, outcome } = solution;
  const [cluster, pod] =
    target.deployment && editsPod(plan)
      ? inNewReplicaSet(outcome.cluster, outcome.pod)
      : [outcome.cluster, outcome.pod];
  const after = explainPod(cluster, pod);
  return {
    id: idOf(plan),
    changes: plan.map(({ kind, title, field }) => ({ kind, title, field })),
    sideEffect: deletionOf(target, solution) ?? sideEffectOf(target, solution),
    action: actionOf(target, plan, false),
    shortAction: actionOf(target, plan, true),
    commands: commandsOf(target, plan),
    after: { ...after, pod: outcome.pod, best: after.preemption ? [after.preemption.node] : after.best },
  };
}

/** At most three remedies for a stored Pod, best first. A Pod that will get a node anyway has none. */
export function findRemedies(cluster: SchedulingCluster, pod: Pod): readonly Remedy[] {
  if (pod.spec.nodeName || pod.status?.nominatedNodeName) return [];
  if (holdOf(cluster, pod) === null && canBePlaced(cluster, pod)) return [];
  const target = targetOf(cluster, pod);
  return withNewRealNode(target, search(target))
    .toSorted(byRank)
    .map((solution) => remedyOf(target, solution));
}
