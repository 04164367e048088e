/**
 * Which regions to take, when there have to be so many of them with so many clusters in all: every combination that will do is weighed, and of one that
 * begins with another the shorter is enough. Models spreadconstraint/select_groups.go.
 */
export interface Region<T> {
  readonly name: string;
  readonly weight: number;
  readonly members: readonly T[];
}

type Choice<T> = readonly Region<T>[];

const byWeight = <T>(a: Region<T>, b: Region<T>): number => b.weight - a.weight || (a.name < b.name ? -1 : 1);
const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
const weightOf = <T>(choice: Choice<T>): number => sum(choice.map(({ weight }) => weight));
const sizeOf = <T>(choice: Choice<T>): number => sum(choice.map(({ members }) => members.length));

/** Combinations that are large enough; none of them goes on from another. */
function feasible<T>(regions: Choice<T>, min: number, max: number, members: number): readonly Choice<T>[] {
  const found: Choice<T>[] = [];
  const extend = (choice: Choice<T>, size: number, from: number): void => {
    if (size >= members && choice.length >= min && choice.length <= max) {
      found.push(choice);
      return;
    }
    // Too few are left to make it long enough.
    if (choice.length >= max || choice.length + regions.length - from < min) return;
    regions
      .slice(from)
      .forEach((region, i) => extend([...choice, region], size + region.members.length, from + i + 1));
  };
  extend([], 0, 0);
  return found;
}

const beginsWith = <T>(choice: Choice<T>, start: Choice<T>): boolean =>
  start.length < choice.length && start.every(({ name }, i) => choice[i]?.name === name);

/** From `min` to `max` regions with at least `members` members together, the heaviest first; none when no combination will do. */
export function chooseRegions<T>(regions: Choice<T>, min: number, max: number, members: number): Choice<T> {
  const order = [...regions].sort((a, b) => a.members.length - b.members.length || byWeight(a, b));
  const choices = feasible(order, min, max, members)
    .map((choice) => [...choice].sort(byWeight))
    .sort((a, b) => weightOf(b) - weightOf(a) || sizeOf(b) - sizeOf(a));
  const [best = [], ...others] = choices;
  return others.reduce<Choice<T>>((chosen, other) => (beginsWith(chosen, other) ? other : chosen), best);
}
