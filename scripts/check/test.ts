/** Runs test stages and prints a summary: `npm test`, `npm run check`, `test:rest` and `test:full`. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { exitWithUsage, parseCommandLine } from '../../src/host/node/command-line.ts';
import { messageOf } from './conformance.ts';
import { leftOutOf, selectStages, type Stage, STAGE_GROUPS, WANTS_EVERY_LESSON } from './stages.ts';
import { summaryOf } from './summary.ts';
import { failureOf, sumOf, type Tally } from './tally.ts';
import { parseShard, type TestPlan } from './test-plan.ts';

const NAMES = STAGE_GROUPS.flat().map(({ name }) => name);
const COMMAND = {
  name: 'npm test --',
  operands: '[stage]...',
  description: `Run the quick tests, or all tests of the named stages: ${NAMES.join(', ')}.`,
  flags: [
    { name: 'quick', description: 'Run only the quick tests, also of the named stages.' },
    { name: 'rest', description: 'Run what CI adds to the quick tests, as "npm run test:rest" does.' },
    { name: 'slow', description: 'With --rest, also run the slow test files.' },
    { name: 'full', description: 'Include the long runs, as "npm run test:full" does.' },
    {
      name: 'no-cache',
      description: 'With --rest, also run the tests that have passed with the same inputs.',
    },
    { name: 'shard', value: 'I/N', default: '1/1', description: 'Run only the Ith of N parts.' },
  ],
} as const;

const { values, positionals } = parseCommandLine(COMMAND);
const unknown = positionals.find((name) => !NAMES.includes(name));
if (unknown !== undefined)
  exitWithUsage(COMMAND, `There is no stage "${unknown}". The stages are ${NAMES.join(', ')}.`);
const scopes = (['quick', 'rest', 'full'] as const).filter((flag) => values[flag]);
if (scopes.length > 1) exitWithUsage(COMMAND, 'Use only one of --quick, --rest and --full.');

const plan: TestPlan = {
  scope: scopes[0] ?? (positionals.length > 0 || WANTS_EVERY_LESSON ? 'standard' : 'quick'),
  shard:
    parseShard(values.shard) ??
    exitWithUsage(COMMAND, `--shard needs a part such as 2/8, not "${values.shard}".`),
  usesCache: values.rest && !values['no-cache'],
  omitsSlow: values.rest && !values.slow,
};
const groups = selectStages(plan, positionals);
if (groups.length === 0) exitWithUsage(COMMAND, 'These stages cannot be split. They run in the first shard.');

const secondsSince = (startedAtMs: number): number => Math.round((Date.now() - startedAtMs) / 1000);

async function runStage({ name, run, isBackground }: Stage): Promise<Tally & { readonly line: string }> {
  const startedAtMs = Date.now();
  const tally = await run(plan).catch((error: unknown) => failureOf(`${name}: ${messageOf(error)}`));
  const mark = tally.failed > 0 ? '✗' : tally.passed > 0 ? '✓' : '-';
  const { unchanged = 0 } = tally;
  const note = `${isBackground === true ? ', in the background' : ''}${unchanged > 0 ? `, ${unchanged} skipped` : ''}`;
  return { ...tally, line: `${mark} ${name.padEnd(11)} ${secondsSince(startedAtMs)} s${note}` };
}

mkdirSync(join(import.meta.dirname, '../../node_modules/.cache'), { recursive: true });
const startedAtMs = Date.now();
const started = [];
for (const group of groups) {
  const runs = group.map(runStage);
  started.push(...runs);
  // oxlint-disable-next-line no-await-in-loop -- each group needs all cores
  await Promise.all(runs.filter((_, i) => group[i]?.isBackground !== true));
}

const results = await Promise.all(started);
const total = sumOf(results);
console.log(
  [
    '',
    ...results.map(({ line }) => line),
    `  total       ${secondsSince(startedAtMs)} s`,
    ...summaryOf(total, positionals.length > 0 ? [] : leftOutOf(plan)),
  ].join('\n'),
);
process.exitCode = total.failed === 0 ? 0 : 1;
