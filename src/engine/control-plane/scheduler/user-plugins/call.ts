/** Calls one function of a user's plugin for a list of nodes, in one sandbox call. */
import * as v from 'valibot';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { CodeError } from '../../../../protocol/addons/extensions.ts';
import {
  type PluginExports,
  pluginExportsOf,
  type PluginPoint,
  type PluginRun,
} from '../../../../protocol/addons/scheduler-plugins.ts';
import { runInSandbox } from '../../../sandbox/sandbox.ts';
import type { NodeInfo } from '../../../../scheduling/framework/node-info.ts';
import type { PodInfo, Resource } from '../../../../scheduling/framework/pod-info.ts';
import type { PluginEnvironment } from '../../../../scheduling/framework/user-plugin-record.ts';

const OBJECT_FIELDS = ['metadata', 'spec', 'status'] as const;

/**
 * Parsing is most of a call's cost, so the large fields are left out until the code reads one. The call is then
 * repeated with that field. `pods` stands for the Pods in `node.pods`.
 */
const LAZY_FIELDS = [
  'node.pods',
  ...['node', 'pods', 'pod'].flatMap((owner) => OBJECT_FIELDS.map((field) => `${owner}.${field}`)),
];

const DRIVER = `(exports, { point, pod, nodes, missing, catches }, sandbox) => {
  const trapsOf = (owner) => Object.fromEntries(missing.filter((need) => need.startsWith(owner)).map((need) =>
    [need.slice(owner.length), { enumerable: true, get: () => sandbox.finish({ need }) }]));
  const [ofNode, ofPods] = [trapsOf('node.'), trapsOf('pods.')];
  for (const node of nodes) {
    for (const other of node.pods ?? []) Object.defineProperties(other, ofPods);
    Object.defineProperties(node, ofNode);
  }
  Object.defineProperties(pod, trapsOf('pod.'));
  let logs = 0;
  const { log } = console;
  for (const name in console) console[name] = (...values) => { logs += 1; log(...values); };
  const answers = [];
  for (const node of nodes) {
    let value;
    if (!catches) value = exports[point](pod, node);
    else try { value = exports[point](pod, node); } catch { break; }
    const type = value === null ? 'null' : value instanceof Promise ? 'promise' : typeof value;
    answers.push([type, ['number', 'string', 'boolean'].includes(type) ? String(value).slice(0, 200) : '', logs]);
  }
  return answers;
}`;

const Answers = v.array(v.tuple([v.string(), v.pipe(v.string(), v.maxLength(200)), v.number()]));
const Need = v.object({ need: v.string() });

/** A return value. JSON has no `undefined` or `NaN`, so it travels as its type and its text. */
export interface Returned {
  readonly type: string;
  readonly text: string;
}

export interface CallResult {
  /** In the order of the nodes. With an error, it ends before the node that failed. */
  readonly values: readonly Returned[];
  readonly logs: PluginRun['logs'];
  readonly error?: CodeError;
  /** Simulated time that slow code takes. */
  readonly delayInUs: number;
}

export const codeError = (message: string): CodeError => ({ kind: 'exception', message, line: 0, column: 0 });

const amountsOf = ({ milliCpu, memory, ephemeralStorage, scalars }: Resource) => ({
  cpu: milliCpu,
  memory,
  'ephemeral-storage': ephemeralStorage,
  ...scalars,
});

function inputOf(
  pod: PodInfo,
  nodes: readonly NodeInfo[],
  missing: readonly string[],
  env: PluginEnvironment,
) {
  const fieldsOf = (owner: string, object: KubeObject | null) => {
    const fields: Record<string, unknown> = {};
    for (const field of OBJECT_FIELDS) {
      if (missing.includes(`${owner}.${field}`)) continue;
      fields[field] =
        field === 'metadata' ? { ...object?.metadata, managedFields: undefined } : (object?.[field] ?? {});
    }
    return fields;
  };
  const podOf = (owner: string, { requests }: PodInfo, object: KubeObject) => {
    const { name, namespace, labels = {} } = object.metadata;
    return { name, namespace, labels, requests: amountsOf(requests), ...fieldsOf(owner, object) };
  };
  // The cache keeps an older copy of a Pod for as long as no default plugin could tell the difference.
  const residentOf = (info: PodInfo, nodeName: string) => {
    const latest = env.pods.get(info.key) ?? info.pod;
    const isAssumed = !latest.spec.nodeName;
    return podOf('pods', info, isAssumed ? { ...latest, spec: { ...latest.spec, nodeName } } : latest);
  };
  return {
    pod: podOf('pod', pod, pod.pod),
    nodes: nodes.map(({ name, node, requested, allocatable, allowedPods, pods }) => ({
      name,
      requested: { ...amountsOf(requested), pods: pods.length },
      allocatable: { ...amountsOf(allocatable), pods: allowedPods },
      labels: node?.metadata.labels ?? {},
      ...fieldsOf('node', node),
      ...(missing.includes('node.pods') ? {} : { pods: pods.map((other) => residentOf(other, name)) }),
    })),
  };
}

export function callPlugin(
  source: string,
  point: PluginPoint,
  pod: PodInfo,
  nodes: readonly NodeInfo[],
  env: PluginEnvironment,
): CallResult {
  let missing = LAZY_FIELDS.filter((field) => !source.includes(field));
  let delayInUs = 0;
  const run = (catches: boolean) => {
    const input = { point, missing, catches, ...inputOf(pod, nodes, missing, env) };
    const result = runInSandbox({ source, driver: DRIVER, input, nowInMs: env.nowInMs, seed: env.seed });
    delayInUs += result.delayInUs;
    return result;
  };
  let result = run(false);
  while (result.error === undefined && v.is(Need, result.value) && missing.includes(result.value.need)) {
    const { need } = result.value;
    missing = missing.filter((field) => field !== need);
    result = run(false);
  }
  // An exception takes the answers with it. A second call, which catches it, shows how far the first one came.
  const partial = result.error?.kind === 'exception' ? run(true) : result;
  const value = partial.error === undefined ? partial.value : undefined;
  const answers = v.is(Answers, value) ? value.slice(0, nodes.length) : [];
  const error =
    result.error ??
    (answers.length < nodes.length
      ? codeError('the code broke a built-in that the scheduler needs')
      : undefined);
  // Lines that the module prints while it loads come before the driver starts to count.
  const early = error === undefined ? Math.max(0, result.logs.length - (answers.at(-1)?.[2] ?? 0)) : 0;
  const nodeAt = (i: number) => {
    const at = answers.findIndex(([, , logs]) => i - early < logs);
    return i < early || (at < 0 && error?.kind !== 'exception')
      ? ''
      : (nodes[at < 0 ? answers.length : at]?.name ?? '');
  };
  return {
    values: answers.map(([type, text]) => ({ type, text })),
    logs: result.logs.map((log, i) => ({ ...log, point, node: nodeAt(i) })),
    delayInUs,
    ...(error && { error }),
  };
}

const LIST_EXPORTS = `(exports) => ({
  functions: Object.keys(exports).filter((name) => typeof exports[name] === 'function'),
  weight: exports.weight,
})`;

const Exports = v.object({ functions: v.array(v.string()), weight: v.optional(v.unknown()) });

/** The ConfigMap can be edited with kubectl, so the scheduler does not rely on the checks of `orrery load`. */
export function readExports(source: string): PluginExports | CodeError {
  const result = runInSandbox({ source, driver: LIST_EXPORTS, input: null, nowInMs: 0, seed: 0 });
  if (result.error !== undefined) return result.error;
  const { functions, weight } = v.is(Exports, result.value) ? result.value : { functions: [] };
  const exports = pluginExportsOf(functions, weight);
  return typeof exports === 'string' ? codeError(exports) : exports;
}
