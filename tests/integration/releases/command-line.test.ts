/** What `sim` and `diagnose` printed at commits b75ab29a and f1f124c66. A later release may add to it, but not change it. */
import { readdirSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { IS_FULL_RUN } from '../../../src/base/testing/test-size.ts';
import type { Timeline } from '../../../src/engine/world/world.ts';
import { runDiagnose } from '../../../src/host/node/diagnose-command.ts';
import { reportOn } from '../../../src/host/node/diagnose-scenario.ts';
import { runScenarioFile } from '../../../src/host/node/run-scenario.ts';
import { simulate } from '../../../src/host/node/simulate.ts';
import type { TraceEvent } from '../../../src/protocol/trace.ts';
import { type Release, releasedData, releasedPath } from './released-data.ts';
import { outcomeOf, type ScenarioOutcome } from './scenario-outcome.ts';

/** `sample` names the scenarios that every run plays. Some of the others take several seconds each. */
const RELEASES: readonly { readonly commit: Release; readonly sample: readonly string[] }[] = [
  { commit: 'b75ab29a', sample: ['deployment', 'member-cut', 'node-off', 'scheduler-stopped'] },
  { commit: 'f1f124c66', sample: ['own-images'] },
];

interface Output {
  readonly exits: readonly {
    readonly command: 'sim' | 'diagnose';
    readonly file: string;
    readonly exitCode: number;
    readonly stderr: string;
  }[];
  /** One line of each kind from `sim first-pod.yaml --format jsonl`. */
  readonly events: readonly Readonly<Record<string, unknown>>[];
}

interface Report {
  readonly file: string;
  readonly flags: readonly string[];
  readonly report: unknown;
}

/** Runs a command in this process, which saves loading the engine again. */
async function run(command: 'sim' | 'diagnose', ...args: readonly string[]) {
  const output = { stdout: '', stderr: '' };
  const writeTo = (stream: keyof typeof output) => (text: unknown) => {
    output[stream] += String(text);
    return true;
  };
  const spies = [
    vi.spyOn(process.stdout, 'write').mockImplementation(writeTo('stdout')),
    vi.spyOn(process.stdout, 'on').mockReturnThis(),
    vi.spyOn(process.stderr, 'write').mockImplementation(writeTo('stderr')),
    vi.spyOn(console, 'error').mockImplementation((line) => writeTo('stderr')(`${String(line)}\n`)),
  ];
  try {
    if (command === 'sim') simulate(args, command);
    else await runDiagnose(args, command);
    return { ...output, exitCode: process.exitCode ?? 0 };
  } finally {
    for (const spy of spies) spy.mockRestore();
    process.exitCode = undefined;
  }
}

describe.each(RELEASES)('a scenario file of $commit', ({ commit, sample }) => {
  const pathOf = (name: string): string => releasedPath(commit, name);
  const released = releasedData(commit, 'command-line') as Output;
  const names = readdirSync(pathOf('scenarios'))
    .flatMap((name) => /^(.*)\.yaml$/.exec(name)?.[1] ?? [])
    .filter((name) => IS_FULL_RUN || sample.includes(name));

  test.each(names)('%s has the same output, objects and root causes, and no warning', (name) => {
    const warn = vi.spyOn(console, 'error');
    onTestFinished(() => warn.mockRestore());
    const old = releasedData(commit, `scenarios/${name}`) as ScenarioOutcome & {
      readonly diagnosis: readonly string[];
    };

    // A long run drops its oldest events, so they are collected on the way.
    const logs: TraceEvent[] = [];
    let seen = 0;
    const collect = ({ simulator: { trace } }: Timeline): void => {
      logs.push(...trace.events(seen).filter(({ kind }) => kind === 'log'));
      seen = trace.size;
    };
    const flags = { seed: '42', until: undefined };
    const { world, timeline } = runScenarioFile(pathOf(`scenarios/${name}.yaml`), flags, collect);
    collect(timeline);
    const objects = new Map<string, unknown>(world.objects);
    for (const { key, object } of timeline.simulator.trace.objectWrites()) objects.set(key, object);
    const outcome = outcomeOf(
      logs,
      [...objects].flatMap(([key, object]) => (object === null ? [] : { key, object })),
    );

    expect(outcome).toEqual({ terminal: old.terminal, objects: old.objects });
    const rootCauses = old.diagnosis.filter((line) => line.startsWith('Root cause:'));
    expect(reportOn(world, timeline).split('\n')).toEqual(expect.arrayContaining(rootCauses));
    expect(warn).not.toHaveBeenCalled();
  });

  test.each(released.exits)(
    '$command $file exits with $exitCode',
    async ({ command, file, exitCode, stderr }) => {
      const result = await run(command, pathOf(file));
      // The file, the line and the severity. The wording may improve.
      const place = /^.*?: (?:error|warning):/.exec(stderr)?.[0] ?? stderr;
      expect(result.stderr).toContain(pathOf(place));
      expect(result.exitCode).toBe(exitCode);
    },
  );

  test('sim --format jsonl keeps the fields of each kind of event, and ends with the hash', async () => {
    const { stdout, ...rest } = await run('sim', pathOf('scenarios/first-pod.yaml'), '--format', 'jsonl');
    expect(rest).toEqual({ stderr: '', exitCode: 0 });
    const lines = stdout.trimEnd().split('\n');
    expect(lines.pop()).toMatch(/^hash [0-9a-f]{16}$/);
    const events = lines.map((line) => JSON.parse(line) as Readonly<Record<string, unknown>>);
    const fieldsOf = (event: object = {}) =>
      Object.entries(event).map(([name, value]) => `${name}: ${typeof value}`);
    for (const old of released.events) {
      const event = events.find(({ kind }) => kind === old['kind']);
      expect(fieldsOf(event)).toEqual(expect.arrayContaining(fieldsOf(old)));
    }
  });
});

/** The lists of a report to which a later release may add entries. */
const FINDINGS: ReadonlySet<string> = new Set(['notes', 'otherProblems', 'evidence', 'remedies']);

/** Matches a value that has everything in the released one, and perhaps more fields and findings. */
function including(released: unknown, field = ''): unknown {
  if (Array.isArray(released)) {
    const items = released.map((item) => including(item));
    return FINDINGS.has(field) ? expect.arrayContaining(items) : items;
  }
  if (typeof released !== 'object' || released === null) return released;
  return expect.objectContaining(
    Object.fromEntries(Object.entries(released).map(([name, value]) => [name, including(value, name)])),
  );
}

const REPORTS = RELEASES.flatMap(({ commit }) =>
  (releasedData(commit, 'diagnose') as readonly Report[]).map((report) => ({ commit, ...report })),
);

test.each(REPORTS)(
  'diagnose of $commit: $file $flags --format json keeps its fields and findings',
  async (old) => {
    const { stdout, ...rest } = await run(
      'diagnose',
      releasedPath(old.commit, old.file),
      ...old.flags,
      '--format',
      'json',
    );
    expect(rest).toEqual({ stderr: '', exitCode: 0 });
    expect(JSON.parse(stdout)).toEqual(including(old.report));
  },
);
