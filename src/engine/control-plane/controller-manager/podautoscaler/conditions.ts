import type { Condition } from '../../../../kube/json/value.ts';

export type ConditionSpec = Required<Pick<Condition, 'type' | 'status' | 'reason' | 'message'>>;

/** The list with a condition set; its time changes only with its status. Models setConditionInList. */
export function withCondition(
  conditions: readonly Condition[],
  { type, status, reason, message }: ConditionSpec,
  time: string,
): readonly Condition[] {
  const at = conditions.findIndex((condition) => condition.type === type);
  const known = conditions[at];
  const lastTransitionTime = known?.status === status ? known.lastTransitionTime : time;
  const condition = { type, status, lastTransitionTime, reason, message };
  return known === undefined ? [...conditions, condition] : conditions.with(at, condition);
}
