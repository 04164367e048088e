/** What a page draws of the server: answers to expressions, targets, rules and alerts, with virtual times and no more of each than a person can look at. */
import type {
  MetricsAnswer,
  MetricsQuery,
  MetricsResult,
  MetricsRule,
  MetricsTarget,
} from '../../../../../protocol/addons/metrics.ts';
import { recordOf } from '../labels.ts';
import { printExpression } from '../promql/print.ts';
import { timingOf } from '../scrape/target.ts';
import { queryAt, queryOver, type RuleView, rulesOf, targetsOf, type TargetView } from './queries.ts';
import type { PrometheusState } from './types.ts';

const SERIES_MAX = 40;
const VALUES_MAX = 200;
const TARGETS_MAX = 200;

/** Virtual microseconds and milliseconds since 1970. */
interface Clock {
  readonly msOf: (us: number) => number;
  readonly usOf: (ms: number) => number;
}

const clockOf = (epochSeconds: number): Clock => ({
  msOf: (us) => epochSeconds * 1000 + Math.floor(us / 1000),
  usOf: (ms) => (ms - epochSeconds * 1000) * 1000,
});

function resultOf(
  state: PrometheusState,
  query: string,
  { atUs, fromUs, stepInUs }: MetricsQuery,
  { msOf, usOf }: Clock,
): MetricsResult {
  const stepInMs = Math.max(1, Math.round(stepInUs / 1000));
  // Steps lie on whole multiples, so that points stay where they are while time goes on.
  const startMs = Math.ceil(msOf(fromUs) / stepInMs) * stepInMs;
  const graph = queryOver(state, query, { startMs, endMs: msOf(atUs), stepInMs });
  if ('error' in graph) return { error: graph.error };
  const now = queryAt(state, query, msOf(atUs));
  if ('error' in now) return { error: now.error };
  const series = graph.type === 'matrix' ? graph.result : [];
  const values =
    now.type === 'vector' ? now.result : now.type === 'scalar' ? [{ metric: [], value: now.value }] : [];
  return {
    series: series.slice(0, SERIES_MAX).map((one) => ({
      labels: recordOf(one.metric),
      timesUs: Array.from(one.times, usOf),
      values: [...one.values],
    })),
    seriesCount: series.length,
    values: values.slice(0, VALUES_MAX).map(({ metric, value }) => ({ labels: recordOf(metric), value })),
    valueCount: values.length,
    warnings: [...now.warnings, ...now.infos],
  };
}

const targetOf = (
  { job, labels, target, health, error, scrapedAtMs }: TargetView,
  { usOf }: Clock,
): MetricsTarget => ({
  job,
  labels: recordOf(labels),
  url: target.url,
  health,
  error,
  scrapedAtUs: scrapedAtMs === 0 ? -1 : usOf(scrapedAtMs),
  intervalInUs: timingOf(target).intervalInMs * 1000,
});

const ruleOf = (
  { rule, group, state, alerts, error, evaluatedAtMs, intervalInMs }: RuleView,
  defaultIntervalInMs: number,
  { usOf }: Clock,
): MetricsRule => ({
  kind: rule.kind,
  name: rule.name,
  group,
  expression: printExpression(rule.expr),
  state,
  holdInUs: rule.kind === 'alerting' ? rule.holdInMs * 1000 : 0,
  intervalInUs: (intervalInMs ?? defaultIntervalInMs) * 1000,
  evaluatedAtUs: evaluatedAtMs === 0 ? -1 : usOf(evaluatedAtMs),
  error,
  alerts: alerts.map((alert) => ({
    state: alert.state,
    labels: recordOf(alert.labels),
    annotations: alert.annotations,
    activeAtUs: usOf(alert.activeAtMs),
    firedAtUs: alert.firedAtMs === undefined ? -1 : usOf(alert.firedAtMs),
  })),
});

export function metricsPanelViewOf(
  state: PrometheusState,
  question: MetricsQuery,
  epochSeconds: number,
): Omit<MetricsAnswer, 'notices'> {
  const clock = clockOf(epochSeconds);
  const all = targetsOf(state);
  const isDown = ({ health }: TargetView) => health === 'down';
  const targets = [...all.filter(isDown), ...all.filter((target) => !isDown(target))];
  return {
    atUs: question.atUs,
    results: question.queries.map((query) => resultOf(state, query, question, clock)),
    targets: targets.slice(0, TARGETS_MAX).map((target) => targetOf(target, clock)),
    targetCount: targets.length,
    rules: rulesOf(state).map((rule) => ruleOf(rule, state.config.evaluationIntervalInMs, clock)),
    jobs: state.jobs.map(({ name, discoveries }) => ({ name, roles: discoveries.map(({ role }) => role) })),
  };
}
