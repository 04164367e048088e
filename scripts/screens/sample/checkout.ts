/** A course's files, and which of them a path in its text means. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, posix, resolve } from 'node:path';

export interface Checkout {
  readonly name: string;
  /** Of its files, relative to its root, and sorted. */
  readonly paths: readonly string[];
  readonly read: (path: string) => string;
}

const SKIPPED_FOLDER = /^(?:\..*|node_modules|old)$/;
const RAW_URL =
  /^https:\/\/(?:raw\.githubusercontent\.com(?:\/[^/]+){2}|github\.com(?:\/[^/]+){2}\/raw)\/(?:refs\/heads\/)?[^/]+\//;

export function openCheckout(folder: string): Checkout {
  const pathsIn = (path: string): readonly string[] =>
    readdirSync(join(folder, path), { withFileTypes: true }).flatMap((entry) => {
      if (entry.isFile()) return [posix.join(path, entry.name)];
      return entry.isDirectory() && !SKIPPED_FOLDER.test(entry.name)
        ? pathsIn(posix.join(path, entry.name))
        : [];
    });
  return {
    name: basename(resolve(folder)),
    paths: pathsIn('').toSorted(),
    read: (path) => readFileSync(join(folder, path), 'utf8'),
  };
}

function sharedLength(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length += 1;
  return length;
}

/** Sorts the paths that start like `near` first, and of those the shallower ones. */
export const byDistanceFrom =
  (near: string) =>
  (a: string, b: string): number =>
    sharedLength(b, near) - sharedLength(a, near) || a.split('/').length - b.split('/').length;

/** An exercise's `start` folder has gaps for the reader to fill, and its `done` folder has the solution. */
export function solved({ paths }: Checkout, path: string): string {
  const solution = path.replace(/(?<=^|\/)start(?=\/|$)/, 'done');
  return paths.some((one) => one === solution || one.startsWith(`${solution}/`)) ? solution : path;
}

/** The file or folder that ends with `written` and is nearest to `near`. */
export function findPath(checkout: Checkout, written: string, near: string): string | undefined {
  const { name, paths } = checkout;
  if (written.includes('://')) return paths.find((path) => path === written.replace(RAW_URL, ''));
  const end = `/${posix.normalize(written).replaceAll(/^(?:~\/|\.\.\/|\/)+|\/$/g, '')}`;
  const find = (suffix: string) =>
    paths
      .flatMap((path) => {
        const index = `/${name}/${path}/`.lastIndexOf(`${suffix}/`);
        return index < 0 ? [] : `/${name}/${path}`.slice(name.length + 2, index + suffix.length);
      })
      .toSorted(byDistanceFrom(near))[0];
  // A file that the reader creates exists only in the solution.
  const found = find(end) ?? find(end.replace('/start/', '/done/'));
  return found === undefined ? undefined : solved(checkout, found);
}
