/** Runs the generator of the prepared files for a built page. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, constants, setPriority } from 'node:os';
import { join } from 'node:path';
import { NODE_FLAGS } from '../../check/node-flags.ts';

const ROOT = join(import.meta.dirname, '../../..');
/** Each process loads and warms up the engine, so more would gain little. */
const PROCESSES_MAX = 4;
/** Written last. It is empty, or lists the only lessons that were prepared. */
const COMPLETE = '_complete.txt';

/** Vite's modes. In `prepared-later`, the page looks for files that `prepare` has yet to write. */
export type BuildMode = 'production' | 'prepared' | 'prepared-later';

/** Undefined if the page does not look for prepared files. */
export function preparedFolderIn(dist: string): string | undefined {
  const assets = join(dist, 'assets');
  const name = existsSync(assets) && readdirSync(assets).find((one) => /^prepared-[\da-f]+$/.test(one));
  return name ? join(assets, name) : undefined;
}

async function generate(args: readonly string[], isBackground: boolean): Promise<void> {
  const script = join(ROOT, 'scripts/build/prepared/generate.ts');
  // tsx compiles only the components. The engine runs faster without it.
  const child = spawn(process.execPath, ['--import', 'tsx', ...NODE_FLAGS, script, ...args], {
    cwd: ROOT,
    env: { ...process.env, TSX_TSCONFIG_PATH: join(ROOT, 'src/ui/tsconfig.json') },
    stdio: ['ignore', 2, 2],
  });
  if (isBackground && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
  const [code] = (await once(child, 'exit')) as [number | null];
  if (code !== 0) throw new Error('The lessons could not be prepared.');
}

/** Whether the folder has the files of these lessons. The empty list stands for all of them. */
export function isPrepared(folder: string, lessons: string): boolean {
  const path = join(folder, COMPLETE);
  return existsSync(path) && ['', lessons].includes(readFileSync(path, 'utf8'));
}

/**
 * Does nothing if the files are there. In the background it takes one core, at low priority.
 * `PREPARED_LESSONS=a,b` leaves the other lessons for the page to simulate.
 */
export async function prepare(dist: string, { isBackground = false } = {}): Promise<void> {
  const folder = preparedFolderIn(dist);
  const lessons = process.env['PREPARED_LESSONS'] ?? '';
  if (folder === undefined || isPrepared(folder, lessons)) return;
  const count = isBackground ? 1 : Math.min(PROCESSES_MAX, availableParallelism());
  await Promise.all(
    Array.from({ length: count }, (_, i) => generate([folder, `${i}`, `${count}`, lessons], isBackground)),
  );
  writeFileSync(join(folder, COMPLETE), lessons);
}
