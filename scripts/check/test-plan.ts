/** Which tests a run includes. */
import { spawnSync } from 'node:child_process';

/**
 * - `standard`: everything but the long runs.
 * - `quick`: the part of `standard` that `npm test` runs.
 * - `rest`: the other part, and a share of the browser tests tagged `@full`.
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
}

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

const FULL_SHARES = 24;

/** The share of the `@full` tests for a Git hash. Outside a repository, the hash is empty. */
export const fullShareOf = (hash: string): Shard => ({
  index: (Number.parseInt(hash.slice(0, 8) || '0', 16) % FULL_SHARES) + 1,
  count: FULL_SHARES,
});

/** Hashes the commit's files, so that rewording a commit does not get it past a failing test. */
export function treeHash(root: string): string {
  const { status, stdout } = spawnSync('git', ['rev-parse', 'HEAD^{tree}'], { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : '';
}
