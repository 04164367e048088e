/** Conditions of the Gateway API: each says for which generation it was found out, and since when it is so. */
import type { Condition } from '../../../../../kube/json/value.ts';

export interface ConditionSpec {
  readonly type: string;
  readonly is: boolean;
  readonly reason: string;
  readonly message: string;
}

export const conditionSpec = (type: string, is: boolean, reason: string, message: string): ConditionSpec => ({
  type,
  is,
  reason,
  message,
});

/** `old` is what stood there before; other controllers' conditions are not among these objects' own. */
export function conditionsOf(
  findings: readonly ConditionSpec[],
  old: readonly Condition[] | undefined,
  observedGeneration: number,
  now: string,
): readonly Condition[] {
  return findings.map(({ type, is, reason, message }) => {
    const status = is ? 'True' : 'False';
    const before = old?.find((each) => each.type === type);
    const lastTransitionTime = before?.status === status ? (before.lastTransitionTime ?? now) : now;
    return { type, status, observedGeneration, lastTransitionTime, reason, message };
  });
}
