import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import { ENCODINGS } from '../../base/testing/encodings.ts';
import { testSize } from '../../base/testing/test-size.ts';
import { createWorld } from '../../engine/world/world.ts';
import { Cluster } from './cluster.ts';
import { FileError } from './command-line.ts';
import { runScenarioFile } from './run-scenario.ts';
import { ScenarioFile } from './scenario-file.ts';

const folder = mkdtempSync(join(tmpdir(), 'orrery-scenario-'));
const FILE = join(folder, 'my.yaml');
const warnings = vi.spyOn(console, 'error').mockImplementation(() => {});
beforeEach(() => void warnings.mockClear());
afterAll(() => {
  warnings.mockRestore();
  rmSync(folder, { recursive: true });
});

function run(content: string | Uint8Array, until?: string) {
  writeFileSync(FILE, content);
  return runScenarioFile(FILE, { seed: '42', until }).timeline;
}

test('every encoding gives the same run', () => {
  const text =
    'until: 2s\r\nsteps:\r\n  - at: 1s\r\n    kubectl: kubectl create configmap a --from-literal=b=节点\r\n';
  const runs = ENCODINGS.map(([, encode]) => run(encode(text)));
  expect(runs[0]?.journal).toMatchObject([{ action: { line: expect.stringMatching(/b=节点$/) as string } }]);
  expect(new Set(runs.map(({ simulator }) => simulator.trace.hashText())).size).toBe(1);
});

test('a pasted command and manifest keep only the no-break spaces in their quoted values', () => {
  const manifest = 'apiVersion:·v1\rkind:·ConfigMap\rmetadata:\r··name:·a\rdata:\r··b:·"x·y"\r';
  const steps = [
    { at: '4s', kubectl: 'kubectl·apply·-f·a.yaml', files: { 'a.yaml': manifest } },
    { at: '5s', kubectl: `kubectl·get·cm·a·-o·'jsonpath=[·{.data.b}]'` },
  ];
  const { trace } = run(JSON.stringify({ until: '6s', steps }).replaceAll('·', '\u00a0')).simulator;
  const output = trace.events(0).flatMap((e) => (e.kind === 'log' && e.part === 'kubectl' ? [e.text] : []));
  expect(output).toContain('[\u00a0x\u00a0y]');
});

test('a step after the end is a warning, and the rest runs', () => {
  const { journal } = run('until: 1s\nsteps:\n  - { at: 2s, heal: all }\n  - { at: 1s, heal: all }\n');
  expect(journal).toHaveLength(1);
  expect(warnings.mock.calls).toEqual([
    [expect.stringContaining(`${FILE}:3: warning: the step at 2s never runs`)],
  ]);
});

test('a file that cannot be read is named', () => {
  expect(() => new ScenarioFile(join(folder, 'no.yaml'))).toThrow(/^cannot read .*no\.yaml: no such file/);
});

test('a process that never started ends sim, and serve skips its step', () => {
  const text = 'steps:\n  - { at: 1s, fault: { kind: stop, part: process/x } }\n  - { at: 2s, heal: all }\n';
  expect(() => run(text)).toThrow(`${FILE}:2: error: there is no part "process/x" at 1s`);
  const cluster = new Cluster({ preset: 'standard', seed: 1, speed: 1, scenario: new ScenarioFile(FILE) });
  onTestFinished(() => cluster.close());
  expect(cluster.timeline.journal).toEqual([{ atUs: 2_000_000, action: { kind: 'heal-all' } }]);
  expect(warnings.mock.calls).toEqual([[expect.stringContaining(`${FILE}:2: warning: step skipped`)]]);
});

test('an exception in the engine is reported with the latest step, without its internal message', () => {
  const timeline = run('until: 0\nsteps:\n  - { at: 1s, heal: all }\n');
  const fail = () => {
    if (timeline.journal.length === 0) return;
    vi.spyOn(timeline, 'run').mockImplementation(() => {
      throw new TypeError('x is not a function');
    });
  };
  expect(() => new ScenarioFile(FILE).run(timeline, 2_000_000, fail)).toThrow(
    /my\.yaml:3: error: the simulation failed at 1s(?!.*not a function)/,
  );
});

test('the shipped scenarios pass the check without a warning', () => {
  const shipped = join(import.meta.dirname, '../../engine/world/scenarios');
  for (const name of readdirSync(shipped)) {
    const scenario = new ScenarioFile(join(shipped, name));
    scenario.check(createWorld(scenario.preset, 1), scenario.untilUs);
  }
  expect(warnings).not.toHaveBeenCalled();
});

test('a formerly documented example runs, except for its click on a missing dashboard', () => {
  const { journal } = run(`preset: ha+dns
until: 40s
steps:
  - { at: 4s, kubectl: kubectl run web --image=nginx:1.27 }
  - { at: 14s, fault: { kind: cut, from: kernel/node-2, to: kernel/node-1 } }
  - { at: 20s, heal: all }
  - { at: 25s, add-machine: node-4 }
  - { at: 22s, dashboard: list pods }
`);
  expect(journal.map(({ action }) => action.kind)).toEqual(['kubectl', 'fault', 'heal-all', 'add-machine']);
  expect(warnings.mock.calls).toEqual([[expect.stringContaining(`${FILE}:8: warning: step skipped`)]]);
});

const VALID = `preset: standard
until: 2s
steps:
  - at: 100ms
    add-machine: node-4
  - at: 200ms
    kubectl: kubectl apply -f a.yaml
    session: t2
    files: { a.yaml: "kind: Pod" }
  - at: 300ms
    fault: { kind: delay, from: kubelet/node-4, to: "*", delay: 20ms }
  - at: 400ms
    fault: { kind: clock-skew, machine: node-2, offset: -5m }
  - at: 500ms
    fault: { kind: slow, part: kubelet/node-2, factor: 8 }
  - at: 600ms
    fault: { kind: power-off, machine: node-1 }
  - at: 700ms
    traffic: { url: "http://192.0.2.10:30080/", perSecond: 10, headers: [[Host, shop]] }
  - at: 800ms
    remove-machine: node-4
  - at: 900ms
    heal: 1
  - at: 1s
    heal: all
`;
const VALUES =
  `|null|true|0|-1|0.5|1e300|.nan|[]|[[]]|{}|""|"*"|*a|&a [*a]|!!set {}|!!binary YQ==|constructor|__proto__
|node-1|node-2|node-4|cp-1|etcd-1|kubectl|clients|process/x|all|crash|cut|disk-full|dashboard|<<|ha`.split(
    /\n?\|/,
  );

test('a damaged scenario either runs or fails with its file, line and cause', () => {
  const outcomes = new Set<string>();
  for (let seed = 1; seed <= testSize('SCENARIO_SEEDS', 120, 1000); seed += 1) {
    const random = new WordStream(new Int32Array(streamSeed(seed, 'scenario')), 0);
    const pick = <T>(items: readonly T[]) => items[Math.floor(random.next() * items.length)] as T;
    const change = (text: string, pattern: RegExp, to: (found: string) => string) => {
      const { 0: found, index } = pick([...text.matchAll(pattern)]);
      return text.slice(0, index) + to(found) + text.slice(index + found.length);
    };
    const mutations = [
      (text: string) => change(text, /[\w./-]+/g, () => pick(VALUES)),
      (text: string) => change(text, /(?<=: )[\w./-]+/g, () => pick(VALUES)),
      (text: string) => change(text, /node-\d/g, () => pick(['node-1', 'node-2', 'node-4', 'cp-1'])),
      (text: string) => change(text, /(?<=:) .*/g, () => ` ${pick(VALUES)}`),
      (text: string) => change(text, /.*\n/g, (line) => pick(['', line + line, ` ${line}`, `---\n${line}`])),
      (text: string) => change(text, /[^]/g, () => pick(['', '\t', '\r', '\u00a0', '\0', '"', ':', '#'])),
    ];
    const text = Array.from({ length: pick([1, 1, 2, 3]) }).reduce<string>((t) => pick(mutations)(t), VALID);
    try {
      run(text, '1500ms');
      outcomes.add('ran');
    } catch (error) {
      const why = `seed ${seed}: ${String(error)}\n${text}`;
      expect(error, why).toBeInstanceOf(FileError);
      const { message, cause } = error as FileError;
      expect(cause, why).toBeUndefined();
      for (const line of message.split('\n')) expect(line, why).toMatch(/my\.yaml:[1-9]\d*: error: \S/);
      expect(message, why).not.toMatch(/assertion|undefined|\[object|not a function|Cannot read/);
      outcomes.add('refused');
    }
  }
  expect(outcomes).toEqual(new Set(['ran', 'refused']));
});
