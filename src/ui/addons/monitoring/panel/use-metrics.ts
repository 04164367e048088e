import type { MetricsAnswer, MetricsQuery } from '../../../../protocol/addons/metrics.ts';
import type { QueryAdapter } from '../../../widgets/server-query/query-runner.ts';
import { type QueryResults, useServerQuery } from '../../../widgets/server-query/use-server-query.ts';

export type MetricsQueryResults = QueryResults<MetricsAnswer>;

const PROMETHEUS: QueryAdapter<MetricsQuery, MetricsAnswer> = {
  commandOf: (question) => ({ kind: 'ask-prometheus', question }),
  answerIn: (update) => (update.kind === 'metrics' ? update.answer : undefined),
};

/** What Prometheus knows at the playhead, or at `fixedUs`. */
export function useMetrics(
  queries: readonly string[],
  fromUs: number,
  stepInUs: number,
): MetricsQueryResults {
  const about = [stepInUs, ...queries].join('\n');
  return useServerQuery(PROMETHEUS, about, { fromUs, stepInUs, queries });
}
