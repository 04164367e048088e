import type { Condition } from '../../../../kube/json/value.ts';

export type ConditionSpec = Required<Pick<Condition, 'type' | 'status' | 'reason' | 'message'>>;

/** The list with a condition set; its time changes only with its status. Models meta.SetStatusCondition. */
export function withCondition(
  conditions: readonly Condition[] = [],
  spec: ConditionSpec,
  time: string,
): readonly Condition[] {
  const old = conditions.find(({ type }) => type === spec.type);
  if (old === undefined) return [...conditions, { ...spec, lastTransitionTime: time }];
  const { status, reason, message, lastTransitionTime } = old;
  if (status === spec.status && reason === spec.reason && message === spec.message) return conditions;
  const next = { ...old, ...spec, lastTransitionTime: status === spec.status ? lastTransitionTime : time };
  return conditions.map((condition) => (condition === old ? next : condition));
}
