/** Reads an npm package's files without installing it or its dependencies. Only its declarations are needed. */
import { execSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';

export interface PinnedPackage {
  /** `NAME@VERSION`. */
  readonly spec: string;
  /** As printed by `npm view NAME@VERSION dist.integrity`. */
  readonly integrity: string;
}

const CACHE = join(import.meta.dirname, '../../node_modules/.cache/api-descriptions');
const BLOCK_IN_BYTES = 512;

const integrityOf = (path: string): string =>
  `sha512-${createHash('sha512').update(readFileSync(path)).digest('base64')}`;

/** npm does the download, so that the user's registry, proxy and cache apply. */
function download({ spec, integrity }: PinnedPackage, path: string): void {
  const folder = mkdtempSync(`${path}-`);
  try {
    // The flags override what a calling `npm pack` or `npm publish --dry-run` passes down in the environment.
    execSync(`npm pack ${spec} --prefer-offline --dry-run=false --pack-destination=.`, {
      cwd: folder,
      stdio: 'pipe',
    });
    const archive = join(folder, readdirSync(folder)[0] ?? '');
    if (integrityOf(archive) !== integrity) throw new Error(`${spec} does not match its pinned checksum.`);
    renameSync(archive, path);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The regular files of a ustar archive, by their path below its top folder. */
function filesOf(tar: Buffer): ReadonlyMap<string, Buffer> {
  const files = new Map<string, Buffer>();
  for (let at = 0; at < tar.length && tar[at] !== 0;) {
    const header = tar.subarray(at, at + BLOCK_IN_BYTES);
    const field = (start: number, length: number): string =>
      header.toString('utf8', start, start + length).split('\0', 1)[0] ?? '';
    const [name, size, type, prefix] = [field(0, 100), field(124, 12), field(156, 1), field(345, 155)];
    const sizeInBytes = Number.parseInt(size, 8);
    const path = prefix === '' ? name : `${prefix}/${name}`;
    at += BLOCK_IN_BYTES;
    if (type === '0') files.set(path.slice(path.indexOf('/') + 1), tar.subarray(at, at + sizeInBytes));
    at += Math.ceil(sizeInBytes / BLOCK_IN_BYTES) * BLOCK_IN_BYTES;
  }
  return files;
}

/** Downloads the package unless an intact copy is cached. */
export function readPackage(pinned: PinnedPackage, cache = CACHE): ReadonlyMap<string, Buffer> {
  mkdirSync(cache, { recursive: true });
  const path = join(cache, `${pinned.spec.replaceAll('/', '-')}.tgz`);
  if (!existsSync(path) || integrityOf(path) !== pinned.integrity) download(pinned, path);
  return filesOf(gunzipSync(readFileSync(path)));
}
