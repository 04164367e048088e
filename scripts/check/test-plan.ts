/** Which tests a run includes. */
import { SLOW_TESTS } from './slow-tests.ts';

/**
 * - `standard`: everything but the long runs.
 * - `quick`: the part of `standard` that `npm test` runs.
 * - `rest`: the other part.
 * - `full`: everything.
 */
export type Scope = 'quick' | 'rest' | 'standard' | 'full';

export interface Shard {
  /** Counted from 1. */
  readonly index: number;
  readonly count: number;
}

export interface TestPlan {
  readonly scope: Scope;
  readonly shard: Shard;
  /** Whether to skip tests that have passed with the same inputs. */
  readonly usesCache: boolean;
  /** Whether to leave out the files in `slow-tests.ts`. */
  readonly omitsSlow: boolean;
}

export const filesToRun = (
  files: readonly string[],
  { omitsSlow }: Pick<TestPlan, 'omitsSlow'>,
): readonly string[] => files.filter((path) => !(omitsSlow && SLOW_TESTS.has(path)));

export function parseShard(text: string): Shard | undefined {
  const [index = 0, count = 0] = /^(\d{1,3})\/(\d{1,3})$/.exec(text)?.slice(1).map(Number) ?? [];
  return index >= 1 && index <= count ? { index, count } : undefined;
}

export const formatShard = ({ index, count }: Shard): string => `${index}/${count}`;

export const itemsOf = <T>(items: readonly T[], { index, count }: Shard): readonly T[] =>
  items.filter((_, i) => i % count === index - 1);

/** Splits a shard into smaller ones that together select the same items. */
export const splitShard = ({ index, count }: Shard, parts: number): readonly Shard[] =>
  Array.from({ length: parts }, (_, i) => ({ index: index + i * count, count: count * parts }));
