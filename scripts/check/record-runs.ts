/** Builds a release's checkout with a random user, and prints its runs as JSON lines. See docs/develop/releasing.md. */
import { cpSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, type Plugin } from 'vite';
import { exitWithUsage, parseCommandLine } from '../../src/host/node/command-line.ts';
import type { RecordedRun } from './recorded-runs/recorded-run.ts';

const PLUGINS = {
  'lesson-files.ts': 'lessonPlugin',
  'lab-files.ts': 'labPlugin',
  'release-plugin.ts': 'releasePlugin',
};

const importFile = <T>(path: string): Promise<T> => import(pathToFileURL(path).href) as Promise<T>;

/** The release's own plugins, which give the build its fingerprint. */
function pluginsOf(checkout: string): Promise<Plugin[]> {
  return Promise.all(
    Object.entries(PLUGINS).map(async ([file, name]) => {
      const module = await importFile<Record<string, unknown>>(join(checkout, 'scripts/build', file));
      const plugin = module[name] as Plugin | (() => Plugin);
      return typeof plugin === 'function' ? plugin() : plugin;
    }),
  );
}

const COMMAND = {
  name: 'npm run record-runs --',
  description: 'Plays random runs on the build of a release, and prints what it saved and showed.',
  operands: 'CHECKOUT',
  flags: [
    { name: 'from', value: 'SEED', default: '1', description: 'The first seed.' },
    { name: 'runs', value: 'N', default: '200', description: 'Number of runs to record.' },
  ],
} as const;

const { values, positionals } = parseCommandLine(COMMAND);
if (positionals[0] === undefined) exitWithUsage(COMMAND, 'name the checkout of a release.');
const checkout = resolve(positionals[0]);
// At the depth of its source, so that its imports reach the release's files.
const folder = join(checkout, '.cache/check/recorded-runs');
rmSync(folder, { recursive: true, force: true });
cpSync(join(import.meta.dirname, 'recorded-runs'), folder, { recursive: true });
await build({
  root: checkout,
  configFile: false,
  publicDir: false,
  logLevel: 'error',
  plugins: await pluginsOf(checkout),
  build: { ssr: join(folder, 'record-run.ts'), outDir: join(folder, 'dist') },
});
const { recordRun } = await importFile<{ recordRun: (seed: number) => Promise<RecordedRun> }>(
  join(folder, 'dist/record-run.js'),
);
for (let i = 0; i < Number(values.runs); i += 1)
  console.log(JSON.stringify(await recordRun(Number(values.from) + i)));
