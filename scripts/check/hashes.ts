/**
 * Shows that the same seed and acts give the same hashes of state and trace everywhere: the engine's sources in Node against its built worker in Chromium, Firefox
 * and WebKit, which each go through a run in another way. Run: `npm run hashes`, or `npm run hashes -- --in firefox,webkit --seeds 20`.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { parseCommandLine } from '../../src/host/node/command-line.ts';
import { SessionHost } from '../../src/host/worker/session-host.ts';
import type { Command } from '../../src/protocol/command.ts';
import type { Update } from '../../src/protocol/update.ts';
import { ALL_BROWSERS, type BrowserKind, browsersNamed } from '../browser/browser-kinds.ts';
import type { DrivenBrowser } from '../browser/driven-browser.ts';
import { instantsOf, type Pattern, PATTERNS, type Run, runsOf } from './hash-runs.ts';
import { buildEngine } from '../build/offline-build.ts';

const PATIENCE_IN_MS = 600_000;
/** The updates that say how a run came out. */
const TELLING: readonly Update['kind'][] = ['state-hash', 'refused', 'broken'];

/** Stands before the engine: to copy the whole trace to the page would take longer than to compute it. */
const QUIET = `{ const post = postMessage.bind(self); self.postMessage = (update) => ${JSON.stringify(TELLING)}.includes(update.kind) && post(update); }\n`;

/** A page with nothing but the engine's worker: browsers load none from a file, so it is made of a text. */
const pageOf = (engine: string): string => `<!doctype html><meta charset="utf-8"><script>
const program = new Blob([${JSON.stringify(QUIET + engine).replaceAll('<', String.raw`\u003c`)}], { type: 'text/javascript' });
const worker = new Worker(URL.createObjectURL(program));
window.heard = [];
worker.onmessage = ({ data }) => heard.push(data);
worker.onerror = ({ message }) => heard.push({ kind: 'broken', message });
window.give = (commands) => { window.heard = []; for (const command of JSON.parse(commands)) worker.postMessage(command); };
</script>`;

/** One line an instant, in the order of time. Throws if the run did not come to its end. */
function linesOf(run: Run, heard: readonly Update[]): readonly string[] {
  const failure = heard.find((update) => update.kind === 'broken' || update.kind === 'refused');
  if (failure !== undefined) throw new Error(`${run.name}, seed ${run.seed}: ${JSON.stringify(failure)}`);
  const hashes = heard.filter((update) => update.kind === 'state-hash');
  return instantsOf(run).map((atUs) => {
    const found = hashes.find((hash) => hash.atUs === atUs);
    if (found === undefined) throw new Error(`${run.name}, seed ${run.seed}: no hash at ${atUs} µs`);
    return `at ${atUs} µs state ${found.stateHash} trace ${found.traceHash}`;
  });
}

function inNode(run: Run, pattern: Pattern): readonly string[] {
  const heard: Update[] = [];
  const host = new SessionHost((update) => {
    if (TELLING.includes(update.kind)) heard.push(update);
  });
  for (const command of PATTERNS[pattern](run)) host.handle(command);
  return linesOf(run, heard);
}

/** What the body returns in the page as soon as that is anything. */
async function waitFor(browser: DrivenBrowser, body: string): Promise<unknown> {
  const untilMs = Date.now() + PATIENCE_IN_MS;
  while (Date.now() < untilMs) {
    // oxlint-disable-next-line no-await-in-loop -- that is what waiting is
    const found = await sleep(100).then(() => browser.run(body));
    if (found) return found;
  }
  throw new Error(`The page did not answer within ${PATIENCE_IN_MS / 1000} s.`);
}

async function inBrowser(browser: DrivenBrowser, run: Run, commands: readonly Command[]) {
  await browser.run(`window.give(${JSON.stringify(JSON.stringify(commands))});`);
  const isOver = `heard.length >= ${instantsOf(run).length} || heard.some(({ kind }) => kind !== 'state-hash')`;
  const heard = await waitFor(
    browser,
    `const { heard } = window; return (${isOver}) && JSON.stringify(heard);`,
  );
  return linesOf(run, JSON.parse(String(heard)) as Update[]);
}

type Wanted = readonly (readonly [Run, readonly string[]])[];

/** Tells every run that comes out otherwise than in Node; answers how many they are. `turn` says which pattern comes first. */
async function compare(kind: BrowserKind, turn: number, address: string, wanted: Wanted): Promise<number> {
  const patterns = Object.keys(PATTERNS) as Pattern[];
  const beganAtMs = Date.now();
  const browser = await kind.launch();
  let differing = 0;
  try {
    await browser.open(address);
    const agent = await waitFor(browser, 'return window.give && navigator.userAgent;');
    for (const [run, lines] of wanted) {
      const pattern = patterns[(run.seed + turn) % patterns.length] as Pattern;
      // oxlint-disable-next-line no-await-in-loop -- the worker holds one world
      const found = await inBrowser(browser, run, PATTERNS[pattern](run));
      const first = lines.findIndex((line, i) => line !== found[i]);
      if (first < 0) continue;
      differing += 1;
      const isPattern = inNode(run, pattern).join() === found.join();
      const blame = isPattern ? 'the pattern: Node comes to the same by it' : 'the browser or the build';
      console.log(`${run.name}, seed ${run.seed}, ${pattern}: differs by ${blame}`);
      console.log(`  ${'Node'.padEnd(9)}${lines[first]}\n  ${kind.title.padEnd(9)}${found[first]}`);
    }
    const alike = `${wanted.length - differing} of ${wanted.length} seeds as in Node`;
    console.log(`${kind.title}: ${alike} (${secondsSince(beganAtMs)} s; ${String(agent)})`);
    return differing;
  } finally {
    await browser.close();
  }
}

const secondsSince = (beganAtMs: number): number => Math.round((Date.now() - beganAtMs) / 1000);

async function main(): Promise<void> {
  const { values } = parseCommandLine({
    name: 'npm run hashes --',
    description:
      'Check that the simulation is deterministic: compare state and trace hashes between Node and browsers.',
    flags: [
      {
        name: 'in',
        value: 'BROWSERS',
        default: ALL_BROWSERS,
        description: 'Comma-separated list of browsers.',
      },
      { name: 'seeds', value: 'N', default: '100', description: 'Number of seeds to run.' },
    ],
  });
  if (!/^[1-9]\d{0,4}$/.test(values.seeds)) throw new Error('--seeds takes a number from 1 to 99999.');
  const browsers = browsersNamed(values.in);
  const page = pageOf(await buildEngine());
  const beganAtMs = Date.now();
  const wanted: Wanted = runsOf(Number(values.seeds)).map((run) => [run, inNode(run, 'at once')]);
  const different = new Set(wanted.map(([, lines]) => lines.at(-1))).size;
  console.log(
    `Node ${process.version}: ${wanted.length} seeds, ${different} different ends (${secondsSince(beganAtMs)} s)`,
  );
  const folder = mkdtempSync(join(tmpdir(), 'kube-orrery-'));
  try {
    const file = join(folder, 'engine.html');
    writeFileSync(file, page);
    // oxlint-disable-next-line no-await-in-loop -- one browser at a time
    for (const [turn, kind] of browsers.entries())
      if ((await compare(kind, turn, pathToFileURL(file).href, wanted)) > 0) process.exitCode = 1;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

await main();
