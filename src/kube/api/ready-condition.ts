/** The Ready condition of a Pod, a Node or any other object that has one. */
import type { Condition } from '../json/value.ts';

export interface HasConditions {
  readonly status?: { readonly conditions?: readonly Condition[] };
}

export function readyCondition(object: HasConditions | null | undefined): Condition | undefined {
  return object?.status?.conditions?.find(({ type }) => type === 'Ready');
}

/** False, Unknown and a missing condition all count as not ready. */
export function isReady(object: HasConditions | null | undefined): boolean {
  return readyCondition(object)?.status === 'True';
}
