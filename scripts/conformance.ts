/**
 * Lets real kubectl and raw requests judge the model: plays the recorded stories and HTTP cases of a real cluster against `npm run serve`. Needs the recordings
 * (ORACLE_DIR, else ../shared/oracle). Run: `npm run conformance`, `npm run conformance -- --only deploy-basic,watch --diff`.
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { parseCommandLine } from '../src/host/node/command-line.ts';
import { findKubectl } from './kubectl.ts';

const ROOT = join(import.meta.dirname, '..');
const ORACLE = process.env['ORACLE_DIR'] ?? join(ROOT, '../shared/oracle');
const CACHE = join(ROOT, 'node_modules/.cache/conformance');
/** Shares that were reached, in percent; raised as they rise, never lowered. */
const REACHED = join(import.meta.dirname, 'conformance-reached.json');

/** Stories of parts that the model does not have yet; they are played, and left out of the shares. */
const NOT_COUNTED: readonly (string | undefined)[] = [];

interface Row {
  readonly story?: string;
  readonly what?: 'step' | 'object' | 'event' | 'request';
  readonly equal: boolean;
}

type Shares = Readonly<Record<'steps' | 'objects' | 'events' | 'http', number>>;

/** Whether there are recordings to judge by. */
export function hasOracle(): boolean {
  return existsSync(join(ORACLE, 'judge.mjs'));
}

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
      target: 'node20',
      rolldownOptions: { output: { entryFileNames: 'serve.js' } },
    },
  });
  return `node "${join(CACHE, 'serve.js')}" --control`;
}

function idsIn(folder: string): readonly string[] {
  return readdirSync(join(ORACLE, folder)).flatMap((name) =>
    name.endsWith('.json') ? [name.slice(0, -5)] : [],
  );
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
  return new Promise((resolve, reject) => {
    const child = spawn(
      process.execPath,
      [join(ORACLE, script), ...words, '--only', ids.join(','), '--report', file],
      { stdio: 'inherit' },
    );
    child.on('error', reject);
    child.on('close', (code) => {
      if (code === 0) resolve(JSON.parse(readFileSync(file, 'utf8')) as readonly Row[]);
      else reject(new Error(`${script} ended with ${code}`));
    });
  });
}

function percent(rows: readonly Row[]): number {
  return rows.length === 0
    ? 100
    : Math.floor((1000 * rows.filter((row) => row.equal).length) / rows.length) / 10;
}

/** Plays everything, or what `only` names, on as many cores as there are judges; says what share came out as in the real cluster. */
export async function conformance(only: readonly string[], diff: boolean): Promise<Shares> {
  mkdirSync(CACHE, { recursive: true });
  const cluster = await bundleServer();
  const words = ['--cluster', cluster, ...(diff ? ['--diff'] : [])];
  const wanted = (ids: readonly string[]) =>
    only.length === 0 ? ids : ids.filter((id) => only.includes(id));
  const [stories, cases] = await Promise.all([
    judge('judge.mjs', [...words, '--kubectl', findKubectl()], wanted(idsIn('stories')), 'stories.json'),
    judge('judge-http.mjs', words, wanted(idsIn('http')), 'http.json'),
  ]);
  const counted = stories.filter((row) => !NOT_COUNTED.includes(row.story));
  const share = (what: Row['what']) => percent(counted.filter((row) => row.what === what));
  return { steps: share('step'), objects: share('object'), events: share('event'), http: percent(cases) };
}

/** What fell below the shares reached before, as sentences. */
export function fallen(shares: Shares): readonly string[] {
  const reached = JSON.parse(readFileSync(REACHED, 'utf8')) as Shares;
  return (Object.keys(reached) as (keyof Shares)[]).flatMap((name) =>
    shares[name] < reached[name] ? [`${name}: ${shares[name]} %, was ${reached[name]} %`] : [],
  );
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
  if (!hasOracle()) throw new Error(`There are no recordings in ${ORACLE}; name their folder in ORACLE_DIR.`);
  const only = values.only?.split(',') ?? [];
  const shares = await conformance(only, values.diff);
  console.log(
    `steps ${shares.steps} %, objects ${shares.objects} %, events ${shares.events} %, HTTP cases ${shares.http} %`,
  );
  const below = only.length === 0 ? fallen(shares) : [];
  for (const line of below) console.log(`below what was reached: ${line}`);
  process.exitCode = below.length === 0 ? 0 : 1;
}

if (process.argv[1] === import.meta.filename) await main();
