/** `npm run pins` rewrites the pins and the transcripts, by running the tests that compare them. */
import { spawnSync } from 'node:child_process';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { exitWithUsage, parseCommandLine } from '../../src/host/node/command-line.ts';
import { expectedPins, storedPins } from './pin-names.ts';

const ROOT = join(import.meta.dirname, '../..');

const COMMAND = {
  name: 'npm run pins --',
  operands: '[name]...',
  description:
    'Rewrite the pins in tests/pins and the transcripts, and delete the pins that nothing uses. With names, such as ' +
    '"canary" or "replays/", rewrite only those whose path contains one. Read the diff before you commit it.',
  flags: [],
} as const;

/** The test file that writes each folder of pins. The first match counts. */
const WRITERS: readonly (readonly [pins: RegExp, file: string])[] = [
  [/^lessons\//, 'lessons-'],
  [/^dials\//, 'dials'],
  [/^pod-paths\//, 'pod-story'],
  [/^architecture\//, 'architecture'],
  [/^live\//, 'live'],
  [/\/helm-release$/, 'helm'],
  [/^/, 'replays'],
];

const filesIn = (folder: string): readonly string[] =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map(
    (name) => `${folder}/${name.replaceAll('\\', '/')}`,
  );

/** The tests outside this folder that have vitest's file snapshots, and the paths of those. */
const SNAPSHOTS: Readonly<Record<string, readonly string[]>> = {
  'tests/integration/cluster/transcripts.test.ts': filesIn('tests/integration/cluster/transcripts'),
  'src/ui/narration/story/transcripts.integration.test.ts': filesIn('src/ui/narration/story/transcripts'),
  'tests/audit/commands-': filesIn('tests/audit/captions'),
  'src/app/first-page/first-pose.integration.test.ts': ['src/app/first-page/first-pose.json'],
};

/** A test's title has the name of its pin. */
const titleOf = (pin: string): string =>
  /^forms\/(?:usage|autoscaler)$/.test(pin)
    ? 'replays/autoscale'
    : pin.replace(/^(?:transcripts|forms)\//, 'replays/');

function runVitest(files: readonly string[], ...flags: readonly string[]): void {
  // Without file names, vitest would run every file.
  if (files.length === 0) return;
  const vitest = join(ROOT, 'node_modules/vitest/vitest.mjs');
  const { status } = spawnSync(process.execPath, [vitest, 'run', ...new Set(files), ...flags], {
    cwd: ROOT,
    stdio: 'inherit',
    env: { ...process.env, UPDATE_PINS: '1' },
  });
  if (status !== 0) process.exitCode = 1;
}

const { positionals: names } = parseCommandLine(COMMAND);
const isChosen = (path: string): boolean => names.length === 0 || names.some((name) => path.includes(name));

const expected = expectedPins();
const orphans = storedPins().filter((pin) => !expected.includes(pin));
const known = [...expected, ...orphans, ...Object.values(SNAPSHOTS).flat()];
const unknown = names.find((name) => !known.some((path) => path.includes(name)));
if (unknown !== undefined) exitWithUsage(COMMAND, `No pin or transcript has "${unknown}" in its path.`);

for (const pin of orphans.filter(isChosen)) {
  rmSync(join(import.meta.dirname, `${pin}.txt`));
  console.log(`Deleted ${pin}.`);
}
const chosen = expected.filter(isChosen);
runVitest(
  chosen.map((pin) => `tests/pins/${WRITERS.find(([pins]) => pins.test(pin))?.[1]}`),
  ...(names.length > 0 ? [`--testNamePattern=(?:${chosen.map(titleOf).join('|')}) `] : []),
);
runVitest(
  Object.entries(SNAPSHOTS).flatMap(([file, paths]) => (paths.some(isChosen) ? file : [])),
  '--update',
);
