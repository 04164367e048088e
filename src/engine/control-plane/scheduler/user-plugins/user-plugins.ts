/** Runs a scheduling cycle with the user's plugins after the default ones. This is the folder's lazily loaded entry. */
import { memoizeByIdentity } from '../../../../base/collections/memo.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { type CodeError, extensionOf, formatCodeError } from '../../../../protocol/addons/extensions.ts';
import {
  filterErrorPrefix,
  type PluginFailure,
  type PluginPoint,
  type PluginRun,
  reasonForFalse,
} from '../../../../protocol/addons/scheduler-plugins.ts';
import {
  type CycleInput,
  type DecisionRecord,
  numFeasibleNodesToFind,
  schedulePod,
} from '../../../../scheduling/framework/cycle.ts';
import {
  type FilterPlugin,
  MAX_NODE_SCORE,
  type Rejection,
  type ScorePlugin,
} from '../../../../scheduling/framework/framework.ts';
import type { NodeInfo } from '../../../../scheduling/framework/node-info.ts';
import { callPlugin, type CallResult, codeError, readExports, type Returned } from './call.ts';
import { wrongType } from './return-values.ts';
import type { PluginEnvironment } from '../../../../scheduling/framework/user-plugin-record.ts';

const LOGS_MAX = 40;

interface Plugin extends Omit<PluginRun, 'logs' | 'failure'> {
  /** Set if the module cannot be used. Every attempt then fails at Filter. */
  readonly broken?: CodeError;
}

const pluginsIn = memoizeByIdentity((configMap: KubeObject): readonly Plugin[] => {
  const extension = extensionOf(configMap);
  if (extension?.kind !== 'plugin') return [];
  const { name, source } = extension;
  const exports = readExports(source);
  return [
    {
      name,
      source,
      ...('message' in exports ? { points: ['filter'], weight: 1, broken: exports } : exports),
    },
  ];
});

/** An error with the message that upstream's framework makes of it. */
interface Failed extends PluginFailure {
  readonly plugin: string;
  readonly message: string;
}

/** What one scheduling attempt collects while the framework calls the plugins. */
interface Attempt {
  readonly input: CycleInput;
  readonly env: PluginEnvironment;
  readonly logs: Map<string, CallResult['logs']>;
  /** An error at Filter goes through the framework as a rejection, and is found again by its list of reasons. */
  readonly filterErrors: Map<Rejection['reasons'], Failed>;
  readonly delaysInUs: Record<string, number>;
  scoreError?: Failed;
}

type Answer = Returned | Failed;

function failed({ name }: Plugin, point: PluginPoint, node: string, error: CodeError): Failed {
  const text = formatCodeError(name, error);
  const message =
    point === 'filter'
      ? filterErrorPrefix(name) + text
      : `running Score plugins: plugin "${name}" failed with: ${text}`;
  return { plugin: name, point, node, error, message };
}

/** One answer for each node. The nodes after an exception share its error. */
function ask(attempt: Attempt, plugin: Plugin, point: PluginPoint, nodes: readonly NodeInfo[]): Answer[] {
  const { name, source, broken } = plugin;
  if (broken !== undefined) return nodes.map(() => failed(plugin, point, '', broken));
  const { values, logs, error, delayInUs } = callPlugin(source, point, attempt.input.pod, nodes, attempt.env);
  attempt.delaysInUs[point] = (attempt.delaysInUs[point] ?? 0) + delayInUs;
  attempt.logs.set(name, [...(attempt.logs.get(name) ?? []), ...logs].slice(0, LOGS_MAX));
  const culprit = error?.kind === 'exception' ? (nodes[values.length]?.name ?? '') : '';
  return nodes.map((node, i) => {
    const value = values[i];
    if (value === undefined) return failed(plugin, point, culprit, error as CodeError);
    const problem = wrongType(point, value);
    return problem === undefined ? value : failed(plugin, point, node.name, codeError(problem));
  });
}

/** `earlier` are the filters before this one. A plugin is only called for the nodes that pass them. */
function filterOf(attempt: Attempt, plugin: Plugin, earlier: readonly FilterPlugin[]): FilterPlugin {
  const { name } = plugin;
  const { nodes } = attempt.input.snapshot;
  const answers = new Map<NodeInfo, Answer>();
  let hasFailed: Answer | undefined;
  // The framework asks for one node at a time, so the nodes that it will ask for next are predicted.
  const batchFrom = (start: number): readonly NodeInfo[] => {
    const filters = earlier.map(({ prepare }) => prepare(attempt.input.pod, attempt.input.snapshot));
    const passes = (node: NodeInfo) =>
      filters.every(
        (one) =>
          one === null || ('check' in one && (one.only?.includes(node.name) ?? true) && !one.check(node)),
      );
    const batch = [nodes[start] as NodeInfo];
    for (
      let i = 1;
      i < nodes.length && batch.length < numFeasibleNodesToFind(nodes.length, attempt.input.profile);
      i += 1
    ) {
      const node = nodes[(start + i) % nodes.length] as NodeInfo;
      if (!answers.has(node) && passes(node)) batch.push(node);
    }
    return batch;
  };
  const answerFor = (node: NodeInfo): Answer => {
    const known = answers.get(node) ?? hasFailed;
    if (known !== undefined) return known;
    // A node outside the snapshot is a trial, with nominated Pods added or victims removed.
    const place = nodes.indexOf(node);
    const batch = place < 0 ? [node] : batchFrom(place);
    ask(attempt, plugin, 'filter', batch).forEach((answer, i) => answers.set(batch[i] as NodeInfo, answer));
    return answers.get(node) as Answer;
  };
  const check = (node: NodeInfo): Rejection | null => {
    const answer = answerFor(node);
    if ('error' in answer) {
      const reasons = [answer.message];
      attempt.filterErrors.set(reasons, answer);
      if (nodes.includes(node)) hasFailed = answer;
      return { resolvable: false, reasons, own: { error: answer.error.message } };
    }
    if (answer.type === 'string') return { resolvable: true, reasons: [answer.text] };
    return answer.text === 'true'
      ? null
      : { resolvable: true, reasons: [reasonForFalse(name)], own: { isUnexplained: true } };
  };
  return { name, prepare: () => ({ check }), mayHelp: () => true };
}

/** Models the range check in RunScorePlugins. */
function outOfRange({ name }: Plugin, node: string, score: number): Failed {
  const text = `plugin "${name}" returns an invalid score ${score}, it should in the range of [0, ${MAX_NODE_SCORE}] after normalizing`;
  const error = codeError(
    `score returned ${score}, but must return a whole number from 0 to ${MAX_NODE_SCORE}`,
  );
  return {
    plugin: name,
    point: 'score',
    node,
    error,
    message: `applying score defaultWeights on Score plugins: ${text}`,
  };
}

function scorerOf(attempt: Attempt, plugin: Plugin): ScorePlugin {
  const prepare: ScorePlugin['prepare'] = (_pod, _snapshot, feasible) => {
    if (attempt.filterErrors.size > 0 || attempt.scoreError !== undefined) return null;
    const scores = new Map<NodeInfo, number>();
    ask(attempt, plugin, 'score', feasible).forEach((answer, i) => {
      const node = feasible[i] as NodeInfo;
      const score = 'error' in answer ? 0 : Number(answer.text);
      if ('error' in answer) attempt.scoreError ??= answer;
      else if (score < 0 || score > MAX_NODE_SCORE)
        attempt.scoreError ??= outOfRange(plugin, node.name, score);
      scores.set(node, score);
    });
    return { score: (node) => scores.get(node) ?? 0 };
  };
  return { name: plugin.name, weight: plugin.weight, prepare };
}

/** An error ends the attempt where it happens: no node is chosen, and preemption does not run. */
function withError(record: DecisionRecord, attempt: Attempt): readonly [DecisionRecord, Failed?] {
  const errorOf = (refusal: Rejection | null) =>
    refusal ? attempt.filterErrors.get(refusal.reasons) : undefined;
  const at = record.refusals.findIndex(errorOf);
  const error = errorOf(record.refusals[at] ?? null) ?? attempt.scoreError;
  if (error === undefined) {
    const inTrial = [...(record.preemption?.rejected.values() ?? [])].map(errorOf).find(Boolean);
    const isReported = inTrial !== undefined && record.preemption?.chosen === null;
    return [
      isReported ? { ...record, message: `${record.fitError} preemption: ${inTrial.message}` } : record,
    ];
  }
  const count = at < 0 ? record.looked.length : at + 1;
  const feasible = record.feasible.filter((position) => position < count);
  const ended = {
    ...record,
    looked: record.looked.slice(0, count),
    refusals: record.refusals.slice(0, count),
    feasible,
    columns: [],
    totals: feasible.map(() => 0),
    tied: [],
    chosen: '',
    rejectors: [],
    fitError: '',
    message: error.message,
    preemption: null,
  };
  return [ended, error];
}

/** `schedulePod` with the plugins of `env`. */
export function scheduleWithPlugins(input: CycleInput, env: PluginEnvironment): DecisionRecord {
  const plugins = [...env.configMaps.values()].flatMap(pluginsIn);
  const attempt: Attempt = { input, env, logs: new Map(), filterErrors: new Map(), delaysInUs: {} };
  const [filters, scorers] = [[...input.profile.filters], [...input.profile.scorers]];
  for (const plugin of plugins) {
    if (plugin.points.includes('filter')) filters.push(filterOf(attempt, plugin, [...filters]));
    if (plugin.points.includes('score')) scorers.push(scorerOf(attempt, plugin));
  }
  const [record, error] = withError(
    schedulePod({ ...input, profile: { ...input.profile, filters, scorers } }),
    attempt,
  );
  const runs = plugins.map(({ name, source, points, weight }) => ({
    name,
    source,
    points,
    weight,
    logs: attempt.logs.get(name) ?? [],
    ...(error?.plugin === name && { failure: { point: error.point, node: error.node, error: error.error } }),
  }));
  const defaultWinners = schedulePod({ ...input, draw: () => 0 }).tied;
  return {
    ...record,
    user: {
      env,
      runs,
      defaultWinners,
      delaysInUs: attempt.delaysInUs,
      ...(error && { failedAt: error.point }),
    },
  };
}
