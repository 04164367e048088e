/** How many Pods of a PodDisruptionBudget may be disrupted. Models disruption.go trySync and component-helpers poddisruptionbudget. */
import { ownValue } from '../../base/lookup.ts';
import { isPodReady } from './pod-status.ts';
import { parseTimeUs } from '../notation/time.ts';
import type { Pod } from '../types/pod.ts';
import type { PodDisruptionBudget, PodDisruptionBudgetStatus } from '../types/policy.ts';
import type { Condition, IntOrString } from '../json/value.ts';

/** A Pod that was to be evicted and is not being deleted after this long counts again. */
const DELETION_TIMEOUT_IN_US = 120_000_000;
const ALLOWED = 'DisruptionAllowed';

/** `25%` of `total`, rounded up. */
function scaled(value: IntOrString, total: number): number {
  return typeof value === 'number' ? value : Math.ceil((Number(value.replace('%', '')) * total) / 100);
}

/** The conditions with DisruptionAllowed as the number says; `time` is kept while the answer stays the same. */
export function conditionsFor(
  allowed: number,
  observedGeneration: number | undefined,
  before: readonly Condition[],
  time: string,
): readonly Condition[] {
  const old = before.find(({ type }) => type === ALLOWED);
  const status = allowed > 0 ? 'True' : 'False';
  const next: Condition = {
    type: ALLOWED,
    status,
    ...(observedGeneration === undefined ? {} : { observedGeneration }),
    lastTransitionTime: old?.status === status ? old.lastTransitionTime : time,
    reason: allowed > 0 ? 'SufficientPods' : 'InsufficientPods',
    message: old?.status === status && old.reason !== 'SyncFailed' ? (old.message ?? '') : '',
  };
  return old === undefined
    ? [...before, next]
    : before.map((condition) => (condition === old ? next : condition));
}

/** What the budget cannot tell by itself. */
export interface BudgetContext {
  /** Replicas that the controllers of these Pods want in all; a text says why that is not known. */
  readonly expectedScale: number | string;
  readonly unixUs: number;
  readonly time: string;
}

function numbersOf(
  { spec }: PodDisruptionBudget,
  pods: readonly Pod[],
  expectedScale: number,
): { readonly expected: number; readonly desired: number } {
  const { maxUnavailable, minAvailable } = spec;
  if (maxUnavailable !== undefined)
    return {
      expected: expectedScale,
      desired: Math.max(0, expectedScale - scaled(maxUnavailable, expectedScale)),
    };
  if (minAvailable === undefined) return { expected: 0, desired: 0 };
  return typeof minAvailable === 'number'
    ? { expected: pods.length, desired: minAvailable }
    : { expected: expectedScale, desired: scaled(minAvailable, expectedScale) };
}

/** Whether the budget has to know how many Pods their controllers want. */
export function needsScale({ spec }: PodDisruptionBudget): boolean {
  return spec.maxUnavailable !== undefined || typeof spec.minAvailable === 'string';
}

/** Nothing may be disrupted while the count is not known. Models failSafe. */
function failedStatus(budget: PodDisruptionBudget, message: string, time: string): PodDisruptionBudgetStatus {
  const { status } = budget;
  const [condition] = conditionsFor(0, status?.observedGeneration, [], time);
  const others = (status?.conditions ?? []).filter(({ type }) => type !== ALLOWED);
  const old = status?.conditions?.find(({ type }) => type === ALLOWED);
  const lastTransitionTime = old?.status === 'False' ? old.lastTransitionTime : time;
  return {
    currentHealthy: 0,
    desiredHealthy: 0,
    expectedPods: 0,
    ...status,
    disruptionsAllowed: 0,
    conditions: [
      ...others,
      { ...(condition as Condition), lastTransitionTime, reason: 'SyncFailed', message },
    ],
  };
}

/** The status of a budget over these Pods, which its selector matches. */
export function budgetStatus(
  budget: PodDisruptionBudget,
  pods: readonly Pod[],
  { expectedScale, unixUs, time }: BudgetContext,
): PodDisruptionBudgetStatus {
  if (typeof expectedScale === 'string') return failedStatus(budget, expectedScale, time);
  const { expected, desired } = numbersOf(budget, pods, expectedScale);
  const before = budget.status?.disruptedPods ?? {};
  const live = pods.filter(({ metadata }) => !metadata.deletionTimestamp);
  const disrupted: Record<string, string> = {};
  for (const { metadata } of live) {
    const since = ownValue(before, metadata.name ?? '');
    if (since !== undefined && (parseTimeUs(since) ?? 0) + DELETION_TIMEOUT_IN_US >= unixUs)
      disrupted[metadata.name ?? ''] = since;
  }
  const healthy = live.filter(
    (pod) => ownValue(disrupted, pod.metadata.name ?? '') === undefined && isPodReady(pod),
  ).length;
  const allowed = expected <= 0 ? 0 : Math.max(0, healthy - desired);
  const { generation } = budget.metadata;
  return {
    ...(generation === undefined ? {} : { observedGeneration: generation }),
    ...(Object.keys(disrupted).length > 0 ? { disruptedPods: disrupted } : {}),
    disruptionsAllowed: allowed,
    currentHealthy: healthy,
    desiredHealthy: desired,
    expectedPods: expected,
    conditions: conditionsFor(allowed, generation, budget.status?.conditions ?? [], time),
  };
}
