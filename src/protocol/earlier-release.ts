/** Marks the actions of work that an earlier release recorded, so that they replay with its behaviour. */
import type { Action } from './action.ts';

/** The numbers of `0.4.0` or `0.4.0+77fe7600`. Empty for any other text. */
const numbersOf = (release: string): readonly number[] =>
  /^(\d+)\.(\d+)\.(\d+)/.exec(release)?.slice(1).map(Number) ?? [];

/** Compares versions, and ignores fingerprints. An unknown release is before none. */
export function isReleaseBefore(release: string | undefined, other: string): boolean {
  const others = numbersOf(other);
  const differences = numbersOf(release ?? '').map((number, i) => number - (others[i] ?? 0));
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}

/** Sets `release` on the actions that lack it, if `release` is before `current`. Other entries stay the same. */
export function markEarlierRelease<T extends object>(
  entries: readonly T[],
  release: string | undefined,
  current: string,
): readonly T[] {
  if (!isReleaseBefore(release, current)) return entries;
  const version = numbersOf(release ?? '').join('.');
  return entries.map((entry) => {
    const { action } = entry as { readonly action?: Action };
    if (action === undefined || action.release !== undefined) return entry;
    return { ...entry, action: { ...action, release: version } };
  });
}
