/** Runs the workload without faults: it copies one reconciled object, changes it, and deletes it again. */
import { isObject, type JsonObject, keyOf, type KubeObject, objectKey } from '../../kube/json/value.ts';
import { formatCodeError } from '../../protocol/addons/extensions.ts';
import { type OwnedCounts, type Samples, TEST_SESSION } from '../../protocol/addons/fault-test.ts';
import type { Text } from '../../protocol/text.ts';
import type { HiddenBranch } from '../grader/hidden-branch.ts';
import type { Objects } from '../grader/object-conditions.ts';
import { quoted } from '../grader/verdict.ts';
import { differencesOf } from './differences.ts';
import { controllerIn, ObservedRun, type Subject, type Write } from './observed-run.ts';
import {
  ownedBy,
  ownedCountsOf,
  replacementProblem,
  type SettledStep,
  type WorkloadStep,
} from './owned-objects.ts';
import { samplesIn } from './samples.ts';

const COMMAND_TIMEOUT_IN_US = 10_000_000;
/** The second run starts this much later, which changes its times and random numbers. */
const SHIFT_IN_US = 1_000_007;
const REPLICAS_MAX = 2;
const SAMPLES_TRIED_MAX = 5;
const SAMPLES_LISTED_MAX = 50;

export interface Workload extends Subject {
  /** `websites.example.com/fault-test/blog`. */
  readonly objectKey: string;
  readonly manifest: KubeObject;
  /** What existed before the test, and is never compared. */
  readonly before: Objects;
}

/** A write of the controller, at which a fault can strike, and the state once its step has settled. */
export interface FaultPoint {
  readonly write: Write;
  readonly expected: Objects;
  /** Forked on first use. */
  branch?: HiddenBranch;
}

export interface Baseline {
  readonly workload: Workload;
  readonly run: ObservedRun;
  readonly points: readonly FaultPoint[];
  /** Fields that differ even between two runs without faults, such as a random password. */
  readonly ignored: ReadonlySet<string>;
  readonly counts: OwnedCounts | undefined;
}

/** kubectl's arguments for an object's key. */
export function argumentsFor(key: string): string {
  const [resource, first, second] = key.split('/');
  return second === undefined ? `${resource} ${first}` : `${resource} ${second} -n ${first}`;
}

/** The copy, and the new objects of the kinds that the controller wrote: in its namespace, or written by name. */
export function resultsIn(
  objects: Objects,
  workload: Workload,
  writes: readonly Write[],
): readonly KubeObject[] {
  const kinds = new Set(writes.map(({ call }) => call.kind));
  const keys = new Set(writes.map(({ call }) => call.key));
  const isResult = (object: KubeObject) =>
    kinds.has(object.kind) && (object.metadata.namespace === workload.namespace || keys.has(keyOf(object)));
  return [...objects].flatMap(([key, object]) =>
    key === workload.objectKey || (isResult(object) && !workload.before.has(key)) ? [object] : [],
  );
}

/** Merge patches that change one field and change it back: `replicas`, or else a number, boolean or string. */
function changesOf(manifest: KubeObject): readonly { readonly patch: JsonObject; readonly label: Text }[] {
  const part = 'spec' in manifest ? 'spec' : 'data';
  const content = (manifest as unknown as JsonObject)[part];
  const fields = Object.entries(isObject(content) ? content : {});
  const ofType = (type: string) => fields.filter(([, value]) => typeof value === type);
  const [field] = [
    ...ofType('number').filter(([name]) => name === 'replicas'),
    ...['number', 'boolean', 'string'].flatMap(ofType),
  ];
  if (field === undefined) return [];
  const [name, value] = field;
  const changed =
    typeof value === 'number' ? value + 1 : typeof value === 'boolean' ? !value : `${String(value)}2`;
  return [changed, value].map((one) => ({
    patch: { [part]: { [name]: one } },
    label: { code: one === value ? 'restored' : 'changed', params: { name, value: quoted(String(one)) } },
  }));
}

function copyOf(sample: KubeObject, namespace: string): KubeObject {
  const {
    metadata,
    status: _,
    ...rest
  } = sample as KubeObject & { status?: unknown; spec?: { replicas?: number } };
  const { name, labels } = metadata;
  const replicas = rest.spec?.replicas;
  const copy =
    typeof replicas === 'number'
      ? { ...rest, spec: { ...rest.spec, replicas: Math.min(replicas, REPLICAS_MAX) } }
      : rest;
  return {
    ...copy,
    metadata: metadata.namespace ? { name, namespace, labels } : { name: namespace, labels },
  };
}

function prepare(branch: HiddenBranch, name: string, resource: string, sample: KubeObject): Workload | Text {
  const objects = branch.objects();
  let namespace: string = TEST_SESSION;
  for (let n = 2; objects.has(`namespaces/${namespace}`); n += 1) namespace = `${TEST_SESSION}-${n}`;
  const line = `kubectl create namespace ${namespace}`;
  const { exitCode, output } = branch.run(
    { kind: 'kubectl', session: TEST_SESSION, line },
    COMMAND_TIMEOUT_IN_US,
  );
  if (exitCode !== 0) return { code: 'command', params: { output: quoted(output) } };
  branch.wait(SHIFT_IN_US);
  const manifest = copyOf(sample, namespace);
  const key = objectKey(manifest.metadata.namespace, manifest.metadata.name ?? '');
  return {
    controller: name,
    namespace,
    key,
    objectKey: `${resource}/${key}`,
    manifest,
    before: branch.objects(),
  };
}

type Entries = readonly (readonly [key: string, object: KubeObject])[];

/** The copy's Pods, or else whatever it owns. */
function deletableIn(run: ObservedRun, workload: Workload): Entries {
  const owned = [...ownedBy(run.branch.objects(), workload.objectKey)];
  const pods = owned.filter(([, { kind }]) => kind === 'Pod');
  return pods.length > 0 ? pods : owned;
}

function* deleteFirst(run: ObservedRun, [first]: Entries): Generator<WorkloadStep> {
  if (first === undefined) return;
  const [key, deleted] = first;
  run.kubectl(`delete ${argumentsFor(key)} --wait=false`);
  yield { label: { code: 'deleted' }, deleted };
}

/** Starts each step in turn. The deletion comes before the changes, whose leftovers could hide a missing object. */
function* stepsOf(run: ObservedRun, workload: Workload): Generator<WorkloadStep> {
  const target = argumentsFor(workload.objectKey);
  run.kubectl('create -f copy.json', { 'copy.json': JSON.stringify(workload.manifest) });
  yield { label: { code: 'created' } };
  const owned = deletableIn(run, workload);
  yield* deleteFirst(run, owned);
  for (const { patch, label } of changesOf(workload.manifest)) {
    run.kubectl(
      `patch ${target} --type=merge -p '${JSON.stringify(patch).replaceAll(`'`, String.raw`\u0027`)}'`,
    );
    yield { label };
    // Code that can replace its only Pod may still fail to fill a gap among several.
    const grown = deletableIn(run, workload);
    if (
      label.code === 'changed' &&
      owned.length < 2 &&
      grown.length > owned.length &&
      grown[0]?.[1].kind === 'Pod'
    )
      yield* deleteFirst(run, grown);
  }
  run.kubectl(`delete ${target} --wait=false`);
  yield {};
}

interface StepState extends SettledStep {
  readonly objects: Objects;
  readonly writeCount: number;
}

/** The state after each step, and how many writes there had been. */
function play(run: ObservedRun, workload: Workload): readonly StepState[] | Text {
  const states: StepState[] = [];
  for (const step of stepsOf(run, workload)) {
    const isSettled = run.settle(() => false);
    const objects = run.branch.objects();
    states.push({
      ...step,
      objects,
      owned: ownedBy(objects, workload.objectKey),
      writeCount: run.writes.length,
    });
    const error = run.last?.error && quoted(formatCodeError(workload.controller, run.last.error));
    const problem = replacementProblem(states, error);
    if (problem !== undefined) return problem;
    if (error !== undefined) return { code: 'fails', params: { error } };
    if (!isSettled) return { code: 'restless' };
    if (run.last === undefined) return { code: 'not-created', params: { kind: workload.manifest.kind } };
  }
  return states;
}

function baselineWith(start: HiddenBranch, workload: Workload | Text): Baseline | Text {
  if ('code' in workload) return workload;
  const run = new ObservedRun(start.fork(), workload);
  const states = play(run, workload);
  if ('code' in states) return states;
  if (!run.writes.some(({ call }) => call.outcome === 'ok'))
    return { code: 'no-writes', params: { kind: workload.manifest.kind } };
  start.wait(SHIFT_IN_US);
  const second = new ObservedRun(start, workload);
  const again = play(second, workload);
  if ('code' in again) return again;
  const writes = [...run.writes, ...second.writes];
  const differences = states.flatMap(({ objects }, i) =>
    differencesOf(
      resultsIn(objects, workload, writes),
      resultsIn(again[i]?.objects ?? new Map(), workload, writes),
      writes,
    ),
  );
  const count = differences.find(({ key }) => key === undefined);
  if (count !== undefined) return { code: 'unstable', params: { kind: count.kind } };
  const points = run.writes.flatMap((write, i) => {
    const expected = states.find(({ writeCount }) => i < writeCount)?.objects;
    return expected !== undefined && write.call.outcome === 'ok' ? [{ write, expected }] : [];
  });
  return {
    workload,
    run,
    points,
    ignored: new Set(differences.map(({ id }) => id)),
    counts: ownedCountsOf(states),
  };
}

function reconciledBy(branch: HiddenBranch, name: string): { kind: string; resource: string } | Text {
  const controller = controllerIn(branch, name);
  const [cache] = controller?.caches ?? [];
  if (controller?.id.includes(':')) return { code: 'federation' };
  if (cache?.error?.reason === 'NoKindMatch') return { code: 'no-object', params: { kind: cache.kind } };
  return controller?.phase === 'running' && cache !== undefined ? cache : { code: 'not-running' };
}

/** Copies `wanted`, or else the first object for which the controller writes. A text says why it cannot be tested. */
export function baselineOf(
  from: HiddenBranch,
  name: string,
  wanted?: string,
): { readonly baseline: Baseline | Text; readonly samples?: Samples } {
  const cache = reconciledBy(from, name);
  if ('code' in cache) return { baseline: cache };
  const all = samplesIn(from.objects(), cache.resource);
  const keys = all.slice(0, SAMPLES_LISTED_MAX).map(keyOf);
  const chosen = all.find((one) => keyOf(one) === wanted);
  let first: ReturnType<typeof baselineOf> | undefined;
  for (const sample of chosen ? [chosen] : all.slice(0, SAMPLES_TRIED_MAX)) {
    const start = from.fork();
    const baseline = baselineWith(start, prepare(start, name, cache.resource, sample));
    const result = { baseline, samples: { kind: cache.kind, chosen: keyOf(sample), keys } };
    if (!('code' in baseline) || !['no-writes', 'not-created'].includes(baseline.code)) return result;
    first ??= result;
  }
  return first ?? { baseline: { code: 'no-object', params: { kind: cache.kind } } };
}
