/** The runs whose hashes are compared: a scenario for each seed, and three ways to go through it, as commands for the engine. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseScenario, type Scenario } from '../../src/engine/world/scenario-file/scenario.ts';
import type { JournalEntry } from '../../src/protocol/action.ts';
import type { Command } from '../../src/protocol/command.ts';

const FOLDER = join(import.meta.dirname, '../../src/engine/world/scenarios');
const LONG_IN_US = 50_000_000;
/** No round number, so that a step ends in the middle of whatever goes on. */
const STRIDE_IN_US = 777_777;
const EVENTS_MAX = 20_000;

export interface Run extends Scenario {
  readonly name: string;
  readonly seed: number;
}

/** Every scenario once, then the short ones in turn: the long ones would take most of the time. */
export function runsOf(count: number): readonly Run[] {
  const all = readdirSync(FOLDER)
    .filter((name) => name.endsWith('.yaml'))
    .sort()
    .map((name) => ({ name, ...parseScenario(readFileSync(join(FOLDER, name), 'utf8')) }));
  const short = all.filter(({ untilUs }) => untilUs < LONG_IN_US);
  return Array.from({ length: count }, (_, i) => ({
    ...(all[i] ?? (short[i % short.length] as (typeof all)[number])),
    seed: i + 1,
  }));
}

/** Where the hashes of a run are taken. */
export const instantsOf = ({ untilUs }: Run): readonly number[] =>
  [0.31, 0.67, 1].map((share) => Math.floor(untilUs * share));

const start = ({ seed, preset }: Run, journal: readonly JournalEntry[], untilUs: number): Command => ({
  kind: 'start',
  id: 1,
  record: { version: 1, seed, preset, journal },
  untilUs,
});
const runTo = (untilUs: number, eventsMax = EVENTS_MAX): Command => ({
  kind: 'run',
  id: 2,
  untilUs,
  eventsMax,
});
const hashAt = (atUs: number): Command => ({ kind: 'state-hash', id: 3, atUs });

function strides(fromUs: number, toUs: number): readonly Command[] {
  const length = Math.ceil((toUs - fromUs) / STRIDE_IN_US);
  return Array.from({ length }, (_, i) => runTo(fromUs + (i + 1) * STRIDE_IN_US));
}

export const PATTERNS = {
  /** As a link is opened. */
  'at once': (run) => [start(run, run.steps, run.untilUs), ...instantsOf(run).map(hashAt)],
  /** As a person plays: the engine is a little ahead at each act, and has to take that back. */
  played: (run) => [
    start(run, [], 0),
    ...run.steps.flatMap(({ atUs, action }, i): readonly Command[] => [
      ...strides(run.steps[i - 1]?.atUs ?? 0, atUs),
      { kind: 'act', id: 4, atUs, playedToUs: atUs, action },
      runTo(run.untilUs, 7),
    ]),
    ...strides(run.steps.at(-1)?.atUs ?? 0, run.untilUs),
    ...instantsOf(run).map(hashAt),
  ],
  /** The last act is undone and done again, and the instants are visited backwards. */
  rewound: (run) => [
    start(run, run.steps, run.untilUs),
    { kind: 'undo', id: 5 },
    { kind: 'redo', id: 6 },
    ...strides(run.steps.at(-1)?.atUs ?? 0, run.untilUs),
    ...instantsOf(run).toReversed().map(hashAt),
  ],
} as const satisfies Readonly<Record<string, (run: Run) => readonly Command[]>>;

export type Pattern = keyof typeof PATTERNS;
