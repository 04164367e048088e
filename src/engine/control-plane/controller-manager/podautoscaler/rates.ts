/** How far the policies of a `behavior` let an autoscaler go now. Models calculateScaleUpLimitWithScalingRules and calculateScaleDownLimitWithBehaviors. */
import type { ScalingRules } from '../../../../kube/types/autoscaling.ts';
import { toInt32 } from './go-numbers.ts';
import type { History, Recommendation } from './types.ts';

function changedSince(changes: readonly Recommendation[], sinceUs: number): number {
  let sum = 0;
  for (const { replicas, atUs } of changes) if (atUs > sinceUs) sum += replicas;
  return sum;
}

/** The number of replicas that each policy allows at most (up) or at least (down). */
function allowed(
  { policies = [] }: ScalingRules,
  current: number,
  { scaleUps, scaleDowns }: History,
  nowUs: number,
  isUp: boolean,
): readonly number[] {
  return policies.map(({ type, value = 0, periodSeconds = 0 }) => {
    const sinceUs = nowUs - periodSeconds * 1_000_000;
    const before = current - changedSince(scaleUps, sinceUs) + changedSince(scaleDowns, sinceUs);
    if (type === 'Pods') return isUp ? before + value : before - value;
    // Up it is rounded up: one replica would never become two otherwise.
    return isUp ? toInt32(Math.ceil(before * (1 + value / 100))) : toInt32(before * (1 - value / 100));
  });
}

/** Never less than there are: until a period is over, nothing is taken back. */
export function upLimit(rules: ScalingRules, current: number, history: History, nowUs: number): number {
  if (rules.selectPolicy === 'Disabled') return current;
  const limits = allowed(rules, current, history, nowUs, true);
  return Math.max(current, rules.selectPolicy === 'Min' ? Math.min(...limits) : Math.max(...limits));
}

export function downLimit(rules: ScalingRules, current: number, history: History, nowUs: number): number {
  if (rules.selectPolicy === 'Disabled') return current;
  const limits = allowed(rules, current, history, nowUs, false);
  return Math.min(current, rules.selectPolicy === 'Min' ? Math.max(...limits) : Math.min(...limits));
}

/** The changes that a policy may still ask for, and this one. Models storeScaleEvent. */
export function withChange(
  changes: readonly Recommendation[],
  by: number,
  { policies = [] }: ScalingRules,
  nowUs: number,
): readonly Recommendation[] {
  const longestInUs = Math.max(0, ...policies.map(({ periodSeconds = 0 }) => periodSeconds)) * 1_000_000;
  return [...changes.filter(({ atUs }) => atUs >= nowUs - longestInUs), { replicas: by, atUs: nowUs }];
}
