/** What a page or the HTTP interface asks of the server's state: pure functions, nothing is changed. */
import type { Labels } from '../labels.ts';
import { instantQuery, type QueryResult, rangeQuery } from '../promql/evaluate.ts';
import type { Alert, AlertState } from '../rules/alerting.ts';
import { stateOfRule } from '../rules/group.ts';
import type { Rule } from '../rules/rule-file.ts';
import { publicLabels } from '../scrape/target.ts';
import type { Matcher } from '../store/matcher.ts';
import { findSeries, select } from '../store/store.ts';
import type { ActiveTarget, PrometheusState } from './types.ts';

type WithStore = Pick<PrometheusState, 'store'>;

const sourceOf =
  ({ store }: WithStore) =>
  (matchers: readonly Matcher[], fromMs: number, toMs: number) =>
    select(store, matchers, fromMs, toMs);

/** An expression at one time; times are milliseconds since 1970. */
export function queryAt(state: WithStore, query: string, atMs: number): QueryResult {
  return instantQuery(sourceOf(state), query, atMs);
}

/** An expression for a graph. */
export function queryOver(
  state: WithStore,
  query: string,
  span: { readonly startMs: number; readonly endMs: number; readonly stepInMs: number },
): QueryResult {
  return rangeQuery(sourceOf(state), query, span);
}

export interface TargetView extends Omit<ActiveTarget, 'memory'> {
  readonly job: string;
  readonly labels: Labels;
}

/** Targets that are scraped, by job. */
export function targetsOf({ targets }: Pick<PrometheusState, 'targets'>): readonly TargetView[] {
  return Array.from(targets.values(), ({ memory: _memory, ...active }) => ({
    ...active,
    job: active.target.config.jobName,
    labels: publicLabels(active.target),
  }));
}

export interface RuleView {
  readonly file: string;
  readonly group: string;
  readonly rule: Rule;
  readonly state: AlertState;
  readonly alerts: readonly Alert[];
  readonly error: string;
  readonly evaluatedAtMs: number;
  /** Undefined if the group uses the global `evaluation_interval`. */
  readonly intervalInMs: number | undefined;
}

const isShown = ({ state }: Alert) => state !== 'inactive';

export function rulesOf({ groups }: Pick<PrometheusState, 'groups'>): readonly RuleView[] {
  return [...groups.values()].flatMap(({ file, state, evaluatedAtMs }) =>
    state.group.rules.map((rule, i): RuleView => {
      const status = state.rules[i];
      return {
        file,
        group: state.group.name,
        rule,
        state: status === undefined ? 'inactive' : stateOfRule(status),
        alerts: [...(status?.alerts.values() ?? [])].filter(isShown),
        error: status?.error ?? '',
        evaluatedAtMs,
        intervalInMs: state.group.intervalInMs,
      };
    }),
  );
}

/** All that are pending or firing. */
export function alertsOf(state: Pick<PrometheusState, 'groups'>): readonly Alert[] {
  return rulesOf(state).flatMap(({ alerts }) => alerts);
}

/** Label sets of the series that all matchers let through. */
export function seriesOf({ store }: WithStore, matchers: readonly Matcher[]): readonly Labels[] {
  return findSeries(store, matchers).map((number) => store.directory.labelsOf(number));
}

/** Names of labels, and what one of them has for values: for completion in an editor. */
export const labelNamesOf = ({ store }: WithStore): readonly string[] => store.directory.names().toSorted();
export const labelValuesOf = ({ store }: WithStore, name: string): readonly string[] =>
  store.directory.values(name).toSorted();
