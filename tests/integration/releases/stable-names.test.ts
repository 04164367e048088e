/** A feature that starts from a timer with `addedIn` changes no generated name. */
import { describe, expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../src/base/hashing/random-stream.ts';
import { call } from '../../../src/engine/node/kubelet/cri-calls.ts';
import { podEvent } from '../../../src/engine/node/kubelet/events.ts';
import type { Env, KubeletConfig, KubeletState } from '../../../src/engine/node/kubelet/types.ts';
import type { Context, Part } from '../../../src/engine/sim/part.ts';
import { createTimeline, createWorld, type Timeline } from '../../../src/engine/world/world.ts';
import { runScenarioFile } from '../../../src/host/node/run-scenario.ts';
import { releasedData, releasedPath } from './released-data.ts';

const SECOND_IN_US = 1_000_000;
const SEEDS = [1, 2, 3];

const LINES = [
  'kubectl create deployment web --image=nginx:1.27 --replicas=3',
  'kubectl create deployment shop --image=acme/shop:1.2 --replicas=2',
  'kubectl scale deployment web --replicas=5',
  'kubectl rollout restart deployment shop',
  'kubectl create job report --image=busybox:1.36 -- date',
  'kubectl delete pod -l app=web --wait=false',
];

interface Feature {
  readonly part: string;
  readonly run: (state: never, context: Context) => unknown;
}

const onKubelet = (run: (state: KubeletState, env: Env) => KubeletState): Feature => ({
  part: 'kubelet/node-1',
  run: (state, context) => run(state, { context, config: KUBELET }),
});

const KUBELET = { node: 'node-1', runtime: 'containerd/node-1' } as KubeletConfig;

const FEATURES: Readonly<Record<string, Feature>> = {
  'an Event': onKubelet((state, env) => {
    const [worker] = state.pods.values();
    return worker ? podEvent(state, worker, 'Warning', 'Notice', 'A new notice', env) : state;
  }),
  'a probe': onKubelet((state, env) => {
    const [worker] = state.pods.values();
    const container = worker?.containers[0]?.live?.id;
    if (container === undefined) return state;
    const target = { by: 'exec', command: ['true'] } as const;
    const probe = { method: 'Probe', container, target, timeoutInSeconds: 1, follow: false } as const;
    return call(state, probe, { for: 'remove' }, env);
  }),
  'a draw in kube-apiserver': {
    part: 'kube-apiserver/cp-1',
    run: (state, { random }) => {
      random.next();
      return state;
    },
  },
};

/** Runs the feature every seven seconds. */
function withFeature(part: Part, feature: Feature, addedIn: string | undefined, onRun: () => void): Part {
  const arm = (context: Context) =>
    context.timer({ name: 'feature', afterInUs: 7 * SECOND_IN_US, ...(addedIn && { addedIn }) });
  return {
    ...part,
    start: (disk, context, launch) => {
      arm(context);
      return part.start(disk, context, launch);
    },
    handle: (state, delivery, context) => {
      if (delivery.kind !== 'timer' || delivery.name !== 'feature')
        return part.handle(state, delivery, context);
      arm(context);
      onRun();
      return feature.run(state as never, context);
    },
  };
}

function podKeysOf({ simulator }: Timeline): readonly string[] {
  const keys = simulator.trace.objectWrites().map(({ key }) => key);
  return [...new Set(keys.filter((key) => key.startsWith('pods/')))];
}

function podsOf(seed: number, change = (part: Part): Part => part, release?: string): readonly string[] {
  const world = createWorld('standard', seed);
  const timeline = createTimeline({
    ...world,
    config: { ...world.config, parts: world.config.parts.map(change) },
  });
  const random = new WordStream(Int32Array.from(streamSeed(seed, 'times')), 0);
  let us = 12 * SECOND_IN_US;
  for (const line of LINES) {
    timeline.act(us, { kind: 'kubectl', session: 't1', line, ...(release && { release }) });
    us += random.between(3 * SECOND_IN_US, 9 * SECOND_IN_US);
  }
  timeline.run(us);
  return podKeysOf(timeline);
}

const BEFORE = new Map(SEEDS.map((seed) => [seed, podsOf(seed)]));

describe.each(Object.entries(FEATURES))('adding %s', (_name, feature) => {
  function run(seed: number, addedIn: string | undefined, release?: string) {
    let count = 0;
    const change = (part: Part) =>
      part.id === feature.part ? withFeature(part, feature, addedIn, () => (count += 1)) : part;
    return { pods: podsOf(seed, change, release), count };
  }

  test.each(SEEDS)('changes no Pod name with seed %i', (seed) => {
    const { pods, count } = run(seed, '9.0.0');
    expect(pods).toEqual(BEFORE.get(seed));
    expect(pods.length).toBeGreaterThanOrEqual(15);
    expect(count).toBeGreaterThanOrEqual(4);
  });

  test('would change them without `addedIn`', () => {
    expect(SEEDS.map((seed) => run(seed, undefined).pods)).not.toEqual([...BEFORE.values()]);
  });

  test('stops once the actions of an earlier release are replayed', () => {
    // The timer is set at 0 and 7 s, before the first action.
    expect(run(1, '9.0.0', '0.4.0').count).toBe(2);
  });
});

test('a scenario of f1f124c66 keeps its Pod names, although it now causes FailedMount Events', () => {
  const file = releasedPath('f1f124c66', 'failed-remount.yaml');
  const { timeline } = runScenarioFile(file, { seed: '42', until: undefined });
  const objects = timeline.simulator.trace.objectWrites().map(({ object }) => object);
  expect(objects).toContainEqual(expect.objectContaining({ reason: 'FailedMount' }));
  expect(podKeysOf(timeline)).toEqual(releasedData('f1f124c66', 'failed-remount'));
});
