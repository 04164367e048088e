/**
 * Replays recordings of a real cluster against `npm run serve`: stories with real kubectl, and raw HTTP cases.
 * Run: `npm run conformance`, or `npm run conformance -- --only deploy-basic,watch --diff`.
 * It uses tests/conformance unless ORACLE_DIR names another set.
 */
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build } from 'vite';
import { parse } from 'yaml';
import { parseCommandLine } from '../../src/host/node/command-line.ts';
import {
  conformanceProblems,
  fileOf,
  keyOf,
  type KnownDifferences,
  newDifferences,
  type Row,
} from './known-differences.ts';
import { findKubectl } from './kubectl.ts';
import { V8_FLAGS } from './node-flags.ts';
import { requirePosix } from './posix-programs.ts';
import type { Tally } from './tally.ts';
import { itemsOf, splitShard } from './test-plan.ts';
import { workerCount } from './worker-count.ts';

const ROOT = join(import.meta.dirname, '../..');
const BUNDLED_SET = join(ROOT, 'tests/conformance');
const CACHE = join(ROOT, 'node_modules/.cache/conformance');

export const readKnownDifferences = (): KnownDifferences =>
  parse(readFileSync(join(BUNDLED_SET, 'known-differences.yaml'), 'utf8')) as KnownDifferences;

/** The path of a kubectl that starts on this machine. */
export function workingKubectl(find: () => string = findKubectl): string {
  try {
    const path = find();
    const { error, status, stderr } = spawnSync(path, ['version', '--client'], { encoding: 'utf8' });
    if (status !== 0) throw new Error(`${path} does not start: ${error?.message ?? stderr.trim()}`);
    return path;
  } catch (cause) {
    throw new Error(
      `Conformance did NOT run: real kubectl is not available (${messageOf(cause)}). ` +
        'Set KUBECTL to the path of kubectl v1.36.',
      { cause },
    );
  }
}

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** The server as one file of plain JavaScript: it starts once a story. */
async function bundleServer(): Promise<string> {
  await build({
    root: ROOT,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    ssr: { noExternal: true },
    build: {
      ssr: 'src/host/node/serve-main.ts',
      outDir: CACHE,
      target: 'node26',
      rolldownOptions: { output: { entryFileNames: 'serve.js' } },
    },
  });
  return `node ${V8_FLAGS.join(' ')} "${join(CACHE, 'serve.js')}" --control`;
}

function idsIn(folder: string): readonly string[] {
  return readdirSync(folder).flatMap((name) => (name.endsWith('.json') ? [name.slice(0, -5)] : []));
}

/** Runs one judge over some ids and reads its report. */
function judge(
  script: string,
  words: readonly string[],
  ids: readonly string[],
  report: string,
): Promise<readonly Row[]> {
  if (ids.length === 0) return Promise.resolve([]);
  const file = join(CACHE, report);
  return new Promise((done, reject) => {
    const child = spawn(process.execPath, [script, ...words, '--only', ids.join(','), '--report', file], {
      stdio: 'inherit',
    });
    child.on('error', reject);
    child.on('close', (code) => {
      if (code === 0) done(JSON.parse(readFileSync(file, 'utf8')) as readonly Row[]);
      else reject(new Error(`${script} ended with ${code}`));
    });
  });
}

function percent(rows: readonly Row[]): number {
  return rows.length === 0
    ? 100
    : Math.floor((1000 * rows.filter((row) => row.equal).length) / rows.length) / 10;
}

/** Replays a set, or the files that `only` names, and returns each comparison with its recording. */
export async function conformance(
  only: readonly string[],
  diff: boolean,
  set = BUNDLED_SET,
): Promise<readonly Row[]> {
  if (!existsSync(join(set, 'judge.mjs')))
    throw new Error(`There is no conformance set in ${set}. Unset ORACLE_DIR to use tests/conformance.`);
  const wanted = (folder: string) =>
    idsIn(join(set, folder)).filter((id) => only.length === 0 || only.includes(id));
  const storyIds = wanted('stories');
  const caseIds = wanted('http');
  const unknown = only.filter((id) => !storyIds.includes(id) && !caseIds.includes(id));
  if (unknown.length > 0) throw new Error(`${set} has no story or HTTP file named ${unknown.join(', ')}.`);
  requirePosix('Conformance', 'bash and process groups');
  const kubectl = storyIds.length === 0 ? [] : ['--kubectl', workingKubectl()];
  mkdirSync(CACHE, { recursive: true });
  const words = ['--cluster', await bundleServer(), ...(diff ? ['--diff'] : [])];
  const lanes = splitShard({ index: 1, count: 1 }, workerCount()).map(async (lane) => [
    ...(await judge(
      join(set, 'judge.mjs'),
      [...words, ...kubectl],
      itemsOf(storyIds, lane),
      `stories-${lane.index}.json`,
    )),
    ...(await judge(join(set, 'judge-http.mjs'), words, itemsOf(caseIds, lane), `http-${lane.index}.json`)),
  ]);
  const rows = (await Promise.all(lanes)).flat();
  const share = (what: Row['what']): number => percent(rows.filter((row) => row.what === what));
  const http = percent(rows.filter((row) => row.story === undefined));
  console.log(
    `steps ${share('step')} %, objects ${share('object')} %, events ${share('event')} %, HTTP cases ${http} %`,
  );
  return rows;
}

/** Counts each file of the bundled set as a test, and prints the differences that are not known. */
export function conformanceTally(rows: readonly Row[]): Tally {
  const known = readKnownDifferences();
  for (const row of newDifferences(rows, known))
    console.log(`\n### ${keyOf(row)}\n--- real\n${row.theirs}\n--- ours\n${row.ours}`);
  const failures = conformanceProblems(rows, known);
  const failed = new Set(failures.map(fileOf)).size;
  return { passed: new Set(rows.map(keyOf).map(fileOf)).size - failed, failed, failures };
}

async function main(): Promise<void> {
  const { values } = parseCommandLine({
    name: 'npm run conformance --',
    description:
      'Run kubectl commands and HTTP requests against the simulator and compare the results with recordings ' +
      'of a real cluster. Set KUBECTL to choose the kubectl binary.',
    flags: [
      { name: 'only', value: 'IDS', description: 'Run only these cases, such as deploy-basic,watch.' },
      { name: 'diff', description: 'Show how each result differs from its recording.' },
    ],
  });
  const set = resolve(process.env['ORACLE_DIR'] || BUNDLED_SET);
  const only = values.only?.split(',') ?? [];
  const rows = await conformance(only, values.diff, set);
  if (set !== BUNDLED_SET) return console.log(`The list of known differences does not apply to ${set}.`);
  const { failures = [] } = conformanceTally(rows);
  for (const line of failures) console.log(`FAILED ${line}`);
  process.exitCode = failures.length === 0 ? 0 : 1;
}

if (process.argv[1] === import.meta.filename) {
  await main().catch((error: unknown) => {
    console.error(messageOf(error));
    process.exitCode = 2;
  });
}
