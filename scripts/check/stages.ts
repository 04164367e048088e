/** The stages of a test run. Each prints as it goes. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { findBrowser } from '../browser/browser.ts';
import { ALL_BROWSERS, browserProblems } from '../browser/browser-kinds.ts';
import { lessonFolders } from '../build/lesson-files.ts';
import { writeDerivedFiles } from '../generate/on-install.ts';
import { conformance, conformanceTally } from './conformance.ts';
import type { Unit } from './input-hash.ts';
import { NODE_FLAGS } from './node-flags.ts';
import { type Passes, runChanged, type UnitResults } from './run-changed.ts';
import { SLOW_TESTS } from './slow-tests.ts';
import { type Outcome, runStep, runSteps, type Step } from './steps.ts';
import {
  browsersTally,
  failureOf,
  labsTally,
  playwrightTally,
  sumOf,
  type Tally,
  type VitestReport,
  vitestTally,
} from './tally.ts';
import { cacheFolder, recordDurations } from './test-cache.ts';
import { endToEndFiles, testFiles } from './test-files.ts';
import { filesToRun, formatShard, itemsOf, type Scope, splitShard, type TestPlan } from './test-plan.ts';
import { workerCount } from './worker-count.ts';

const ROOT = join(import.meta.dirname, '../..');
const CACHE = join(ROOT, 'node_modules/.cache');
/** A copy, because finding the browser sets a variable. */
const ENV_AT_START = { ...process.env };

/**
 * The compiler and the linter's type checker are Go programs. Their threads repeat each other's work, which only
 * pays if vitest leaves them cores.
 */
const HAS_FEW_CORES = workerCount() <= 2;
const GO_ENV = { GOGC: '400', GOMEMLIMIT: '3GiB', ...(HAS_FEW_CORES && { GOMAXPROCS: '1' }) };

const STATIC_STEPS: readonly (Step & { readonly inCi: Scope })[] = [
  { name: 'imports', command: ['tsx', 'scripts/check/architecture.ts'], inCi: 'quick' },
  { name: 'format', command: ['biome', 'format'], inCi: 'quick' },
  // The linter computes the types anyway, so it reports type errors at no extra cost.
  {
    name: 'lint, types',
    command: ['oxlint', '--type-aware', '--type-check', '--deny-warnings'],
    env: GO_ENV,
    inCi: 'quick',
  },
  // Only the compiler checks the project references and the declarations.
  {
    name: 'projects',
    command: ['tsc', '-b', ...(HAS_FEW_CORES ? ['--singleThreaded'] : [])],
    env: GO_ENV,
    inCi: 'rest',
  },
  { name: 'unused', command: ['knip', '--no-progress'], inCi: 'rest' },
  // Each figure boots a cluster.
  {
    name: 'figures',
    command: ['tsx', '--tsconfig', 'src/ui/tsconfig.json', 'scripts/generate/figures.ts', '--check'],
    inCi: 'rest',
  },
];

/** Prints one line for a step, after its output if it failed. */
function print({ name, passed, seconds, output }: Outcome): void {
  if (!passed && output !== '') console.log(output.trimEnd());
  console.log(`${passed ? '✓' : '✗'} ${name.padEnd(11)} ${seconds.toFixed(1)} s`);
}

/** Runs the steps, and counts each as one test. */
async function runAndCount(steps: readonly Step[], width = 1): Promise<Tally> {
  const failures = (await runSteps(steps, width, print)).flatMap(({ name, passed }) => (passed ? [] : name));
  return { passed: steps.length - failures.length, failed: failures.length, failures };
}

const runStatic = ({ scope }: TestPlan): Promise<Tally> =>
  runAndCount(STATIC_STEPS.filter(({ inCi }) => inCi === scope || scope === 'standard' || scope === 'full'));

/** A runner that fails without a failed test, for example by crashing, counts as one failure. */
const withExitStatus = (tally: Tally, { name, passed }: Outcome): Tally =>
  passed || tally.failed > 0 ? tally : sumOf([tally, failureOf(name)]);

/** Runs a test runner that writes a JSON report to `path`. */
async function runAndRead<R>(step: Step, path: string, read: (report: R) => Tally): Promise<Tally> {
  rmSync(path, { force: true });
  const outcome = await runStep(step);
  print(outcome);
  if (!existsSync(path)) return failureOf(`${step.name} wrote no report`);
  return withExitStatus(read(JSON.parse(readFileSync(path, 'utf8')) as R), outcome);
}

/** Runs the units, or with the cache only those that have not passed with their present inputs. */
function runUnits(
  { usesCache }: TestPlan,
  units: readonly Unit[],
  run: (names: readonly string[]) => Promise<UnitResults>,
): Promise<Tally> {
  if (!usesCache) return run(units.map(({ name }) => name)).then(({ tally }) => tally);
  // Generated files are inputs too, so they must be up to date before they are hashed.
  writeDerivedFiles();
  return runChanged({ root: ROOT, cache: cacheFolder(), env: ENV_AT_START }, units, run);
}

/** What each stage runs and uses, besides the runner itself. */
export const STAGE_ENTRIES = {
  conformance: ['src/host/node/serve-main.ts', 'tests/conformance'],
  labs: ['scripts/check/labs.ts'],
  e2e: ['.'],
  browsers: ['.'],
} as const;

/** Makes a stage one unit, which is skipped or run as a whole. */
const asUnit =
  (stage: keyof typeof STAGE_ENTRIES, run: Stage['run']): Stage['run'] =>
  (plan) => {
    // A pass without the slow files says nothing about them.
    const isPartial = stage === 'e2e' && plan.omitsSlow;
    const name = `${stage} ${formatShard(plan.shard)}${isPartial ? ' without slow files' : ''}`;
    return runUnits(plan, [{ name, entries: STAGE_ENTRIES[stage] }], async () => {
      const tally = await run(plan);
      const isClean = tally.failed === 0 && (tally.skipped ?? []).length === 0;
      return { tally, passes: isClean ? { [name]: tally.passed } : {} };
    });
  };

async function runVitestFiles(scope: Scope, selection: readonly string[]): Promise<UnitResults> {
  const path = join(CACHE, `vitest-${scope}.json`);
  const passesPath = join(CACHE, `vitest-${scope}-passes.json`);
  const reporters = ['default', 'json', './scripts/check/passes-reporter.ts'].map(
    (name) => `--reporter=${name}`,
  );
  const step: Step = {
    name: 'vitest',
    command: ['vitest', 'run', ...reporters, `--outputFile.json=${path}`, ...selection],
    env: { TEST_SCOPE: scope, TEST_PASSES_FILE: passesPath, ...(scope === 'full' && { TEST_FULL: '1' }) },
  };
  rmSync(passesPath, { force: true });
  const tally = await runAndRead(step, path, (report: VitestReport) => vitestTally(report, ROOT));
  if (scope !== 'full') recordDurations(cacheFolder(), tally.timings ?? []);
  const passes = existsSync(passesPath) ? (JSON.parse(readFileSync(passesPath, 'utf8')) as Passes) : {};
  return { tally, passes };
}

async function runVitest(plan: TestPlan): Promise<Tally> {
  const { scope, shard } = plan;
  if (scope !== 'rest')
    return (await runVitestFiles(scope, shard.count > 1 ? [`--shard=${formatShard(shard)}`] : [])).tally;
  // Sharded before anything is skipped, so that machines with different caches agree on the shards.
  const units = itemsOf(filesToRun(testFiles(scope), plan), shard).map((name) => ({ name, entries: [name] }));
  // Without file names, vitest would run every file.
  if (units.length === 0) return { passed: 0, failed: 0 };
  return runUnits(plan, units, (files) => runVitestFiles(scope, files));
}

/** Adds the browser tests tagged `@full`, which play every lesson. */
export const WANTS_EVERY_LESSON = process.env['LESSONS_OF_DAY'] === 'all';

/** The lessons that CI's browser tests use most. Preparing all the others would add minutes to the build. */
const LESSONS_IN_CI = [
  'canary',
  'first-pod',
  'how-the-scheduler-chooses',
  'it-comes-back',
  'node-unplugged',
  'which-pods-are-mine',
];

async function runEndToEnd(plan: TestPlan): Promise<Tally> {
  const { scope, shard } = plan;
  console.log(`End-to-end tests in ${findBrowser()}`);
  const mode = scope === 'quick' ? 'production' : 'prepared';
  const env = { PREPARED_LESSONS: scope === 'rest' ? LESSONS_IN_CI.join(',') : '' };
  const built = await runAndCount([{ name: 'build', command: ['vite', 'build', '--mode', mode], env }]);
  if (built.failed > 0) return built;
  const filter = {
    quick: ['--grep=@quick'],
    rest: ['--grep-invert=@full'],
    standard: WANTS_EVERY_LESSON ? [] : ['--grep-invert=@full'],
    full: [],
  }[scope];
  const selection = [...filter, `--shard=${formatShard(shard)}`];
  console.log(`npx playwright test ${selection.join(' ')}`);
  const files = filesToRun(endToEndFiles(), plan);
  const path = join(CACHE, `playwright-${scope}.json`);
  const step: Step = {
    name: `e2e ${scope}`,
    command: [
      'playwright',
      'test',
      '--reporter=list,json',
      `--output=test-results/${scope}`,
      ...selection,
      ...files,
    ],
    env: { ...env, PLAYWRIGHT_JSON_OUTPUT_NAME: path },
    loud: true,
  };
  return sumOf([built, await runAndRead(step, path, playwrightTally)]);
}

const runConformance = asUnit('conformance', () => conformance([], false).then(conformanceTally));

/** `npm run lessons`, split into batches so that every core has work until the end. The dials have a test of their own. */
function runLessons({ shard }: TestPlan): Promise<Tally> {
  const folders = lessonFolders().map((folder) => relative(ROOT, folder));
  const batches = splitShard(shard, 2 * workerCount())
    .filter(({ index }) => index <= folders.length)
    .map(
      (batch): Step => ({
        name: `lessons ${formatShard(batch)}`,
        command: [
          'node',
          ...NODE_FLAGS,
          'scripts/check/lessons.ts',
          '--skip-dials',
          ...itemsOf(folders, batch),
        ],
        loud: true,
      }),
    );
  return runAndCount(batches, workerCount());
}

/** `npm run labs`, with one test for each lab. */
async function runLabs({ scope, shard }: TestPlan): Promise<Tally> {
  const seeds = scope === 'full' ? '20' : '1';
  const steps = splitShard(shard, workerCount()).map(
    (part): Step => ({
      name: `labs ${formatShard(part)}`,
      command: [
        'node',
        ...NODE_FLAGS,
        'scripts/check/labs.ts',
        '--seeds',
        seeds,
        '--shard',
        formatShard(part),
      ],
      isLowPriority: true,
    }),
  );
  const outcomes = await runSteps(steps, steps.length, print);
  return sumOf(outcomes.map((outcome) => withExitStatus(labsTally(outcome.output), outcome)));
}

/** Runs a step in those of the browsers that are installed, and says how to install the others. */
async function runInBrowsers(
  names: readonly string[],
  stepFor: (list: string) => Step,
  run = (step: Step): Promise<Tally> => runAndCount([step]),
): Promise<Tally> {
  const installed = names.filter((name) => browserProblems(name).length === 0);
  const step = stepFor(installed.join(','));
  const skipped = names
    .filter((name) => !installed.includes(name))
    .flatMap((name) => [`SKIPPED ${step.name} in ${name}.`, ...browserProblems(name)]);
  return { ...(installed.length === 0 ? sumOf([]) : await run(step)), skipped };
}

const runHashes = (): Promise<Tally> =>
  runInBrowsers(ALL_BROWSERS.split(','), (list) => ({
    name: 'hashes',
    command: ['tsx', 'scripts/check/hashes.ts', '--in', list, '--seeds', '30'],
    loud: true,
  }));

// The end-to-end tests cover Chromium.
const runMainJob = ({ scope }: TestPlan): Promise<Tally> =>
  runInBrowsers(
    ['firefox', 'webkit'],
    (list) => ({
      name: 'browsers',
      command: ['tsx', 'scripts/check/browsers.ts', '--in', list, ...(scope === 'full' ? ['--all'] : [])],
    }),
    async (step) => {
      const outcome = await runStep(step);
      print(outcome);
      return withExitStatus(browsersTally(outcome.output), outcome);
    },
  );

// The end-to-end tests cover the zip in Chromium.
const runOfflineZip = (): Promise<Tally> =>
  runInBrowsers(['firefox', 'webkit'], (list) => ({
    name: 'offline',
    command: ['tsx', 'scripts/build/offline.ts', '--out', join(CACHE, 'offline.zip'), '--try', list],
    loud: true,
  }));

/** A sample of the main views. Each state costs about 25 s of processor time, and there are over a hundred. */
const SCREEN_STATES = [
  'first-page',
  'decision-scene',
  'lesson-question',
  'playground-problem',
  'objects-diagnosis',
  'hands-on-pending',
  'etcd-members',
  'labs-index',
];

const runScreens = (): Promise<Tally> =>
  runAndCount([
    {
      name: 'screens',
      command: ['tsx', 'scripts/screens/screens.ts', '--quick', '--size', '1280', ...SCREEN_STATES],
      loud: true,
    },
  ]);

export interface Stage {
  readonly name: string;
  readonly run: (plan: TestPlan) => Promise<Tally>;
  /** The runs of CI that include it. */
  readonly inCi: readonly Scope[];
  /** Otherwise it runs whole, in the first shard. */
  readonly isSharded?: boolean;
  /** Later groups do not wait for it. It uses the time in which they wait for a browser or their last file. */
  readonly isBackground?: boolean;
}

/** Groups run one after another. The stages of a group run side by side, since each leaves a core idle at times. */
export const STAGE_GROUPS: readonly (readonly Stage[])[] = [
  // Real kubectl runs in real time, so the labs get only the processor time that it leaves.
  [
    { name: 'conformance', run: runConformance, inCi: ['rest'] },
    { name: 'labs', run: asUnit('labs', runLabs), inCi: ['rest'], isSharded: true, isBackground: true },
  ],
  [
    { name: 'static', run: runStatic, inCi: ['quick', 'rest'] },
    { name: 'vitest', run: runVitest, inCi: ['quick', 'rest'], isSharded: true },
  ],
  [{ name: 'e2e', run: asUnit('e2e', runEndToEnd), inCi: ['rest'], isSharded: true }],
  [{ name: 'browsers', run: asUnit('browsers', runMainJob), inCi: ['rest'] }],
  [{ name: 'lessons', run: runLessons, inCi: [], isSharded: true }],
  [
    { name: 'hashes', run: runHashes, inCi: [] },
    { name: 'offline', run: runOfflineZip, inCi: [] },
  ],
  [{ name: 'screens', run: runScreens, inCi: [] }],
];

/** The groups of stages to run: those named, or else those of the scope. */
export function selectStages(
  { scope, shard }: TestPlan,
  names: readonly string[],
): readonly (readonly Stage[])[] {
  const isInScope = ({ inCi }: Stage): boolean =>
    scope === 'full' || (scope === 'standard' ? inCi.length > 0 : inCi.includes(scope));
  return STAGE_GROUPS.map((group) =>
    group
      .filter((stage) => (names.length > 0 ? names.includes(stage.name) : isInScope(stage)))
      .filter(({ isSharded = false }) => isSharded || shard.index === 1),
  ).filter((group) => group.length > 0);
}

/** What a run of the whole scope has not tested, and the commands that test it. */
export function leftOutOf({ scope, omitsSlow }: TestPlan): readonly string[] {
  if (scope === 'full') return [];
  const rest = `  npm run test:rest   ${testFiles('rest').length} integration test files, the browser tests, conformance, the labs and unused code`;
  return [
    'Left out:',
    ...{
      quick: [rest],
      rest: ['  npm test            lint, types, formatting and the quick tests'],
      standard: [],
    }[scope],
    ...(omitsSlow
      ? [`  --slow              the ${SLOW_TESTS.size} test files in scripts/check/slow-tests.ts`]
      : []),
    '  npm run test:full   more seeds, the browser tests tagged @full, lessons at every speed, more in Firefox and WebKit',
  ];
}
