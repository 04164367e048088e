/** Writes one share of the prepared files: `generate.ts FOLDER INDEX COUNT [LESSON,...]`. prepare.ts starts it. */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { posterFileOf, runFileOf, runsFileOf, worldFileOf } from '../../../src/app/prepared/file-names.ts';
import { loadCatalog } from '../../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import { loadStepPictures } from '../../screens/load-step-pictures.ts';
import { preparedFolder } from './build-info.ts';
import type { ComputedRun } from './entrances.ts';
import { runFileFor, worldFileFor, worldFiles } from './run-files.ts';

/** The worker would not wait for a larger download at 10 Mbit/s. */
const RUN_MAX_IN_BYTES = 4_000_000;

const [folder = '', index, count, lessons = ''] = process.argv.slice(2);
const parent = process.ppid;

/** A server may be reading the folder, and must never find half a file. */
function write(name: string, content: Uint8Array | string): void {
  const path = join(folder, name);
  writeFileSync(`${path}.${process.pid}`, content);
  renameSync(`${path}.${process.pid}`, path);
}

/** Which objects a boot shares depends on what its process ran before, so all processes use the first one's file. */
function shareWorld(preset: string): void {
  const name = worldFileOf(preset);
  const path = join(folder, name);
  const packed = existsSync(path) ? undefined : gzipSync(worldFileFor(preset));
  // Another process may have written it during the boot.
  if (packed !== undefined && !existsSync(path)) write(name, packed);
  worldFiles.set(preset, gunzipSync(readFileSync(path)));
}

/** Returns whether it has written the run. */
function writeRun({ run, untilUs }: ComputedRun): boolean {
  const file = runFileFor(run, untilUs);
  const packed = file && gzipSync(file);
  if (packed === undefined || packed.length > RUN_MAX_IN_BYTES) return false;
  write(runFileOf(run.name), packed);
  return true;
}

function writePosters(entrance: string, { poster }: ComputedRun): void {
  for (const locale of ['en', 'zh-CN'] as const) {
    const drawn = poster?.(translatorFor(locale));
    if (drawn !== undefined) write(posterFileOf(entrance, locale), posterJson(drawn));
  }
}

await Promise.all([loadStepPictures(), loadCatalog('zh-CN')]);
const { builtInEntrances } = await import('./entrances.ts');
const { posterJson } = await import('./posters.ts');
if (basename(folder) !== basename(preparedFolder()))
  throw new Error('The sources have changed since the build.');
const entrances = builtInEntrances(lessons === '' ? undefined : lessons.split(','));
const own = entrances.filter((_, i) => i % Number(count) === Number(index));
for (const { name, preset, compute } of own) {
  // The server that asked for the files has been stopped.
  if (process.ppid !== parent) process.exit(1);
  if (!worldFiles.has(preset)) shareWorld(preset);
  // oxlint-disable-next-line no-await-in-loop -- one simulation at a time
  const computed = await compute();
  for (const one of computed) writePosters(name, one);
  write(runsFileOf(name), JSON.stringify(computed.filter(writeRun).map(({ run }) => run)));
}
