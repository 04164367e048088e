/** The files of a checkout. Each is read at most once, so create a new `Checkout` to see later edits. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

export interface CheckoutFile {
  readonly text: string;
  readonly hash: string;
  /** Also reveals an edit that was undone. */
  readonly changedAtMs: number;
}

export interface Checkout {
  /** Tracked and untracked files, but not those that Git ignores. They are relative to the root. */
  readonly paths: readonly string[];
  /** Reads ignored files too. */
  readonly fileAt: (path: string) => CheckoutFile | undefined;
}

export const hashOf = (data: string | Buffer): string => createHash('sha256').update(data).digest('hex');

export function memoize<T>(compute: (key: string) => T): (key: string) => T {
  const values = new Map<string, T>();
  return (key) => {
    if (!values.has(key)) values.set(key, compute(key));
    return values.get(key) as T;
  };
}

/** Throws outside a Git repository. */
export function readCheckout(root: string): Checkout {
  const fileAt = memoize((path): CheckoutFile | undefined => {
    const stats = statSync(join(root, path), { throwIfNoEntry: false });
    if (stats?.isFile() !== true) return undefined;
    const data = readFileSync(join(root, path));
    return { text: data.toString(), hash: hashOf(data), changedAtMs: stats.ctimeMs };
  });
  const listed = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
    cwd: root,
    encoding: 'utf8',
    stdio: 'pipe',
    maxBuffer: Infinity,
  });
  const paths = listed.split('\0').filter((path) => fileAt(path) !== undefined);
  // An unpacked archive may be in an ignored folder of another repository.
  if (paths.length === 0) throw new Error(`Git lists no files in ${root}`);
  return { paths, fileAt };
}
