import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';
import { beforeAll, describe, expect, test } from 'vitest';
import { type Loader, lazyModulesOf } from '../../src/engine/world/lazy-modules.ts';
import { PRESET_SETTINGS } from '../../src/engine/world/preset-settings.ts';
import type * as FirstCode from '../../src/host/testing/worker-core-entry.ts';
import { RELEASE_MANIFESTS } from '../../src/protocol/addons/release-manifests.ts';
import type { Action, SessionStep } from '../../src/protocol/action.ts';
import type { Command } from '../../src/protocol/command.ts';
import { ADD_ONS } from '../../src/protocol/presets.ts';
import type { Update } from '../../src/protocol/update.ts';
import { lazyModulesPlugin } from './lazy-modules-plugin.ts';

const ROOT = join(import.meta.dirname, '../..');
const OUT = join(ROOT, 'node_modules/.cache/code-later');
const BUILT = join(OUT, 'built');
/** Longer than any world takes until all that it begins with runs. */
const BEGINNING_IN_US = 40_000_000;

const ADD_ON_PRESETS = ADD_ONS.filter((name) => !(name in PRESET_SETTINGS)).map((name) => `standard+${name}`);

type Engine = typeof FirstCode;

beforeAll(async () => {
  await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    plugins: [lazyModulesPlugin()],
    build: {
      ssr: join(ROOT, 'src/host/testing/worker-core-entry.ts'),
      outDir: BUILT,
      target: 'node26',
      rolldownOptions: { output: { entryFileNames: 'engine.mjs', chunkFileNames: '[name]-[hash].mjs' } },
    },
    ssr: { noExternal: true },
  });
}, 120_000);

/** An engine that has loaded nothing yet: files of its own are modules of their own. */
function freshEngine(name: string): Promise<Engine> {
  cpSync(BUILT, join(OUT, name), { recursive: true });
  return import(/* @vite-ignore */ pathToFileURL(join(OUT, name, 'engine.mjs')).href) as Promise<Engine>;
}

const started = new Map<Engine, readonly Loader[]>();

/** Reuses an engine if it has loaded nothing but what this preset loads first, since a fresh one takes seconds. */
async function engineFor(preset: string): Promise<Engine> {
  const first = lazyModulesOf(preset, 'first');
  const reusable = [...started].find(([, loaded]) => loaded.every((loader) => first.includes(loader)));
  const engine = reusable?.[0] ?? (await freshEngine(preset));
  started.set(engine, first);
  return engine;
}

test.each([
  'standard',
  'ha',
  'cloud',
  ...ADD_ON_PRESETS,
  'ingress',
  'ipvs',
  'nftables',
  'kubeadm',
  'federation',
  'standard+runtimes',
])('a world "%s" begins with the code that is loaded first', async (preset) => {
  const engine = await engineFor(preset);
  await engine.loadLazyModules(preset, 'first');
  const timeline = engine.createTimeline(engine.createWorld(preset, 1));
  timeline.run(BEGINNING_IN_US);
  expect(timeline.frontierUs).toBe(BEGINNING_IN_US);
});

test('the first bundle has neither the shell nor docker', () => {
  const files = new Set(['engine.mjs']);
  let code = '';
  for (const file of files) {
    const text = readFileSync(join(BUILT, file), 'utf8');
    for (const [, imported = ''] of text.matchAll(/^import [^(]*?"\.\/([^"]+)";$/gm)) files.add(imported);
    code += text;
  }
  const messages = {
    runtime: 'failed to pull and unpack image',
    shell: 'a nested interactive shell',
    docker: 'the Dockerfile cannot be empty',
  };
  expect(Object.entries(messages).flatMap(([name, text]) => (code.includes(text) ? name : []))).toEqual([
    'runtime',
  ]);
});

test('what an add-on installs is not loaded for a world without it', async () => {
  const engine = await freshEngine('without');
  await engine.loadLazyModules('standard', 'soon');
  for (const preset of ADD_ON_PRESETS)
    expect(() => engine.createWorld(preset, 1)).toThrow('is needed and not loaded yet');
  await engine.loadLazyModules('ha+dns+ingress+metrics', 'first');
  expect(engine.createWorld('ha+dns+ingress+metrics', 1).objects.length).toBeGreaterThan(0);
});

/** Gives commands to an engine as the page's worker does; answers what it told, and in which kind of command it asked for which code. */
async function play(engine: Engine, commands: readonly Command[]) {
  const told: Update[] = [];
  const missed: string[] = [];
  const host = new engine.SessionHost((update) => told.push(update));
  await new Promise<void>((done, fail) => {
    const inbox = new engine.Inbox((command) => {
      try {
        host.handle(command);
      } catch (error) {
        if (!(error instanceof engine.NotLoadedError)) return fail(error);
        missed.push(`${command.kind} ${error.message.split(' ')[0]}`);
        throw error;
      }
      if (command === commands.at(-1)) done();
    }, engine.loadLazyModules);
    for (const command of commands) inbox.take(command);
  });
  // A step that is rolled back begins again, and its view states and faults are sent again.
  const once = told.filter((update, i) => update.kind !== 'step-begun' || told[i - 1]?.kind !== 'step-begun');
  return {
    told: once.map((update) =>
      update.kind === 'trace' ? { ...update, viewStatePieces: [], viewStates: [], faults: [] } : update,
    ),
    missed,
  };
}

describe('code that nobody has loaded', () => {
  const SECOND = 1_000_000;
  const END_IN_US = 18 * SECOND;
  const act = (second: number, action: Action, playedTo = second): SessionStep => ({
    kind: 'act',
    atUs: second * SECOND,
    playedToUs: playedTo * SECOND,
    action,
  });
  const typed = (second: number, line: string, playedTo?: number) =>
    act(second, { kind: 'kubectl', session: 't1', line }, playedTo);
  const install = (addOn: string) =>
    `kubectl apply -f ${RELEASE_MANIFESTS.find((one) => one.addOn === addOn)?.url}`;
  const start = (steps: readonly SessionStep[], untilUs: number): Command => ({
    kind: 'start',
    id: 1,
    untilUs,
    record: { version: 2, seed: 1, preset: 'standard', steps },
  });
  const hash: Command = { kind: 'state-hash', id: 1, atUs: END_IN_US };
  const STEPS = [
    typed(4, 'kubectl create deployment web --image=nginx:1.27'),
    // No line names the image.
    typed(5, 'export A=prom/alert'),
    typed(6, 'kubectl set image deployment/web nginx=${A}manager'),
    // In the shown past: it opens a branch.
    typed(7, install('metrics'), 8),
    act(7, { kind: 'fault', fault: { kind: 'crash', part: 'etcd-3' } }),
  ];
  const LAST = typed(8, install('dns'));

  test('is fetched in the middle of a preview', async () => {
    const line =
      'kubectl run second --image=registry.k8s.io/kube-scheduler:v1.36.3; sleep 15; kubectl logs second';
    const action = { kind: 'kubectl', session: 't1', line } as const;
    const { told, missed } = await play(await freshEngine('preview'), [
      start([], 4 * SECOND),
      { kind: 'preview', id: 2, atUs: 4 * SECOND, action, forInUs: 16 * SECOND },
    ]);
    expect(missed).toEqual(['preview kubeScheduler', 'preview createSchedulerInContainer']);
    expect(JSON.stringify(told.at(-1))).toContain('Starting Kubernetes Scheduler');
  });

  test('is fetched in the middle of an act, a trial, a run or a kept session, and the session is the same as with it', async () => {
    const commands: readonly Command[] = [
      start([], 4 * SECOND),
      ...STEPS.map((step) => ({ ...step, id: 1 })),
      { kind: 'run', id: 1, untilUs: 8 * SECOND, eventsMax: 20_000 },
      { kind: 'fault-impact', id: 1, atUs: 7.5 * SECOND },
      { ...LAST, id: 1 },
      { kind: 'run', id: 1, untilUs: END_IN_US, eventsMax: 20_000 },
      hash,
    ];
    const engine = await freshEngine('acts');
    const without = await play(engine, commands);
    expect(without.missed).toEqual([
      'act metricsAddOnObjects',
      'fault-impact createAlertmanagerInContainer',
      'fault-impact createMetricsServerInContainer',
      'act clusterDnsObjects',
      'run createCorednsInContainer',
    ]);
    const withAll = await play(engine, commands);
    expect(withAll.missed).toEqual([]);
    expect(JSON.stringify(without.told) === JSON.stringify(withAll.told), 'the same is told').toBe(true);

    const kept = await play(await freshEngine('kept'), [start([...STEPS, LAST], END_IN_US), hash]);
    expect(kept.missed).toHaveLength(5);
    expect(kept.told.map(({ kind }) => kind)).toEqual([
      'started',
      'step-begun',
      'branches',
      'trace',
      'state-hash',
    ]);
    expect(kept.told.at(-1)).toEqual(withAll.told.at(-1));
  });
});
