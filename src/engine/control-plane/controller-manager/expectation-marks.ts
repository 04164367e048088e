/**
 * Marks on Pod create and delete requests, from which a controller updates its expectations. Models the use
 * of ControlleeExpectations.
 */
import type { Action, Plan } from '../../client-go/controller.ts';
import { createObserved, deleteObserved, expect, type OwnerMemory } from './owned-pods.ts';

export const CREATE = 'create';
const DELETE = 'delete ';

/** The mark of a request that deletes the Pod with this key. */
export function deleteMark(key: string): string {
  return DELETE + key;
}

/** A plan is about to be carried out: what it creates and deletes is expected to be seen. */
export function expectPlan(memory: OwnerMemory, key: string, plan: Plan, nowUs: number): OwnerMemory {
  let creates = 0;
  const deletes: string[] = [];
  for (const { actions } of plan.batches) {
    for (const { mark } of actions) {
      if (mark === CREATE) creates += 1;
      else if (mark?.startsWith(DELETE)) deletes.push(mark.slice(DELETE.length));
    }
  }
  return creates + deletes.length === 0 ? memory : expect(memory, key, creates, deletes, nowUs);
}

/** What failed or was left out will never be seen. */
export function lowerExpectations(
  memory: OwnerMemory,
  key: string,
  { mark }: Action,
  ok: boolean,
): OwnerMemory {
  if (ok || mark === undefined) return memory;
  if (mark === CREATE) return createObserved(memory, key);
  return mark.startsWith(DELETE) ? deleteObserved(memory, key, mark.slice(DELETE.length)) : memory;
}
