import type { LogsAnswer, LogsQuery } from '../../../../protocol/addons/logs.ts';
import type { QueryAdapter } from '../../../widgets/server-query/query-runner.ts';
import { type QueryResults, useServerQuery } from '../../../widgets/server-query/use-server-query.ts';
import type { TimeWindow } from '../../../widgets/time-chart/use-time-window.ts';

export type LogResults = QueryResults<LogsAnswer>;

export interface LogSearch {
  readonly query: string;
  readonly language: LogsQuery['language'];
}

const ELASTICSEARCH: QueryAdapter<LogsQuery, LogsAnswer> = {
  commandOf: (question) => ({ kind: 'ask-logs', question }),
  answerIn: (update) => (update.kind === 'logs' ? update.answer : undefined),
};

/** What Elasticsearch has at the playhead of a stretch of time. */
export function useLogs(
  { query, language }: LogSearch,
  { startUs, widthUs, stepInUs }: TimeWindow,
): LogResults {
  const about = [language, query, startUs, widthUs].join('\n');
  const question = { query, language, fromUs: startUs, toUs: startUs + widthUs, barInUs: stepInUs };
  return useServerQuery(ELASTICSEARCH, about, question);
}
