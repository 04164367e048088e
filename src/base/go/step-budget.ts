/**
 * Counts the work that a template causes on its values. The budget is in scope only during a synchronous call,
 * which saves passing it through every template function.
 */

export interface StepBudget {
  steps: number;
  readonly stepsMax: number;
}

export class OutOfSteps extends Error {}

/** Copying this many characters is one step. */
export const CHARACTERS_PER_STEP = 32;

let active: StepBudget | undefined;

export function withBudget<T>(budget: StepBudget, work: () => T): T {
  const outer = active;
  active = budget;
  try {
    return work();
  } finally {
    active = outer;
  }
}

/** Does nothing outside `withBudget`. */
export function charge(steps: number): void {
  if (active === undefined) return;
  active.steps += steps;
  if (active.steps > active.stepsMax) throw new OutOfSteps();
}

/** `Object.keys`, at one step for each key. */
export function chargedKeys(map: object): string[] {
  const keys = Object.keys(map);
  charge(keys.length);
  return keys;
}
