import { execSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { type PinnedPackage, readPackage } from './descriptions-archive.ts';

const folder = mkdtempSync(join(tmpdir(), 'orrery-archive-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Longer than the name field of a tar header. */
const LONG_PATH = `${'group'.repeat(20)}/Pod.d.ts`;

/** A local tarball takes the place of the registry. */
function packSample(): PinnedPackage {
  const source = join(folder, 'source');
  mkdirSync(join(source, LONG_PATH, '..'), { recursive: true });
  writeFileSync(join(source, 'package.json'), '{ "name": "sample", "version": "1.0.0" }');
  writeFileSync(join(source, LONG_PATH), 'export interface IPod {}');
  const output = execSync('npm pack --json', { cwd: source, encoding: 'utf8' });
  const [{ filename, integrity }] = Object.values(JSON.parse(output) as object) as [
    { filename: string; integrity: string },
  ];
  return { spec: join(source, filename), integrity };
}

const SAMPLE = packSample();

test('a package is downloaded even during a dry run, and then read from the cache', () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const cache = join(folder, 'cache');
  vi.stubEnv('npm_config_dry_run', 'true');
  expect(readPackage(SAMPLE, cache).get(LONG_PATH)?.toString()).toBe('export interface IPod {}');
  // npm can no longer be found.
  vi.stubEnv('PATH', '');
  expect([...readPackage(SAMPLE, cache).keys()].sort()).toEqual([LONG_PATH, 'package.json']);
});

test('a package with another checksum is refused and not cached', () => {
  const cache = join(folder, 'refused');
  expect(() => readPackage({ ...SAMPLE, integrity: 'sha512-other' }, cache)).toThrow('pinned checksum');
  expect(readdirSync(cache)).toEqual([]);
});
