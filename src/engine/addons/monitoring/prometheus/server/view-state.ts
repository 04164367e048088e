/** The server's view state: how many targets are up, the state of its rules, and its alerts. */
import type { PrometheusDetail } from '../../../../../protocol/addons/metrics.ts';
import type { ViewState, ViewStateRow } from '../../../../../protocol/view-state.ts';
import { labelsText, recordOf, valueOf } from '../labels.ts';
import { printExpression } from '../promql/print.ts';
import { alertsOf, rulesOf, type RuleView } from './queries.ts';
import type { PrometheusOptions, PrometheusState } from './types.ts';

const ROWS_MAX = 12;

/** `kubernetes-pods` → `11 / 12`. */
function jobsOf({ jobs, targets }: PrometheusState): PrometheusDetail['jobs'] {
  const counts = new Map(jobs.map(({ name }) => [name, { up: 0, all: 0 }]));
  for (const { target, health } of targets.values()) {
    const count = counts.get(target.config.jobName);
    if (count === undefined) continue;
    count.all += 1;
    if (health === 'up') count.up += 1;
  }
  return [...counts]
    .slice(0, ROWS_MAX)
    .map(([name, { up, all }]) => ({ name, upCount: up, targetCount: all }));
}

function alertRows(state: PrometheusState): readonly ViewStateRow[] {
  return alertsOf(state)
    .slice(0, ROWS_MAX)
    .map((alert) => ({
      name: valueOf(alert.labels, 'alertname'),
      value: `${alert.state} ${labelsText(alert.labels)}`,
    }));
}

const alertingRulesOf = (rules: readonly RuleView[]): PrometheusDetail['rules'] =>
  rules.slice(0, ROWS_MAX).flatMap(({ rule, alerts }) =>
    rule.kind === 'alerting'
      ? {
          name: rule.name,
          expression: printExpression(rule.expr),
          holdInUs: rule.holdInMs * 1000,
          alerts: alerts.slice(0, ROWS_MAX).map(({ state, labels }) => ({ state, labels: recordOf(labels) })),
        }
      : [],
  );

const countersOf = ({ targets }: PrometheusState): PrometheusDetail['counters'] =>
  Object.fromEntries(
    [...targets.values()]
      .flatMap(({ target, counter }) =>
        counter ? [[`pods/default/${valueOf(target.labels, 'pod')}`, counter] as const] : [],
      )
      .slice(0, ROWS_MAX),
  );

export function prometheusViewState(
  { id, kind, place }: PrometheusOptions,
  state: PrometheusState,
): ViewState {
  const { phase, failure, targets, reloadError } = state;
  const alerts = alertsOf(state);
  const rules = rulesOf(state);
  const firing = alerts.filter((alert) => alert.state === 'firing').length;
  const up = [...targets.values()].filter(({ health }) => health === 'up').length;
  const problem = failure || reloadError;
  const jobs = jobsOf(state);
  return {
    id,
    kind,
    title: 'Prometheus',
    place: place.machine,
    status: phase === 'ended' ? 'failed' : reloadError === '' ? 'ready' : 'warning',
    waitingFor: null,
    badges: [],
    gauges: [],
    rows: [
      { name: 'prometheusTargets', value: `${up} / ${targets.size}` },
      { name: 'prometheusRules', value: String(rules.length) },
      { name: 'prometheusAlerts', value: `${firing} / ${alerts.length}` },
      { name: 'prometheusSeries', value: String(state.store.directory.size) },
      ...(problem === '' ? [] : [{ name: 'prometheusProblem', value: problem }]),
      ...jobs.map(({ name, upCount, targetCount }) => ({ name, value: `${upCount} / ${targetCount}` })),
      ...alertRows(state),
    ],
    charts: [],
    timers: [],
    detail: {
      kind: 'prometheus',
      upCount: up,
      targetCount: targets.size,
      jobs,
      counters: countersOf(state),
      rules: alertingRulesOf(rules),
    },
  };
}
