/**
 * What earlier runs on this machine have left for later ones: which inputs passed, and how long each file took.
 * It is outside the checkout, so that a fresh clone finds it. Errors are ignored: without it, all tests run.
 */
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Tally } from './tally.ts';

/** Also limits how long an upgrade of the browser or a shell can go untested. */
const RECORD_LIFETIME_IN_MS = 7 * 24 * 60 * 60 * 1000;
const RECORD_NAME = /^[0-9a-f]{64}$/;

export const cacheFolder = (): string =>
  process.env['TEST_CACHE_DIR'] ||
  join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'kube-orrery/tests');

function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

const readJson = (path: string): unknown => attempt((): unknown => JSON.parse(readFileSync(path, 'utf8')));

function writeJson(path: string, value: unknown): void {
  attempt(() => {
    mkdirSync(dirname(path), { recursive: true });
    // Renaming is atomic, so a run in another checkout never reads half a file.
    writeFileSync(`${path}.${process.pid}`, JSON.stringify(value));
    renameSync(`${path}.${process.pid}`, path);
  });
}

const isExpired = (path: string): boolean =>
  Date.now() - (attempt(() => statSync(path).mtimeMs) ?? 0) > RECORD_LIFETIME_IN_MS;

/** How many tests passed with the inputs that have this hash, if there is a record. */
export function recordedPasses(cache: string, hash: string): number | undefined {
  const path = join(cache, 'passed', hash);
  const count = isExpired(path) ? undefined : readJson(path);
  return typeof count === 'number' && Number.isInteger(count) && count > 0 ? count : undefined;
}

export const recordPasses = (cache: string, hash: string, count: number): void =>
  writeJson(join(cache, 'passed', hash), count);

export function pruneRecords(cache: string): void {
  const folder = join(cache, 'passed');
  for (const name of attempt(() => readdirSync(folder)) ?? [])
    if (RECORD_NAME.test(name) && isExpired(join(folder, name))) attempt(() => rmSync(join(folder, name)));
}

/** Test file → the seconds that its last run took. */
export function recordedDurations(cache: string): ReadonlyMap<string, number> {
  const entries: [string, unknown][] = Object.entries(readJson(join(cache, 'durations.json')) ?? {});
  return new Map(entries.filter((entry): entry is [string, number] => typeof entry[1] === 'number'));
}

export function recordDurations(cache: string, timings: NonNullable<Tally['timings']>): void {
  const latest = timings.map(({ file, seconds }) => [file, seconds] as const);
  writeJson(join(cache, 'durations.json'), Object.fromEntries([...recordedDurations(cache), ...latest]));
}
