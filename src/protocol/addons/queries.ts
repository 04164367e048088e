/** Queries that the page sends to a server of an add-on, and their answers. */
import type { LogsAnswer, LogsQuery } from './logs.ts';
import type { MetricsAnswer, MetricsQuery } from './metrics.ts';

/** `question.atUs` is the instant of the current branch at which the server is queried. */
export type AddOnQuery =
  | { readonly kind: 'ask-prometheus'; readonly question: MetricsQuery }
  | { readonly kind: 'ask-logs'; readonly question: LogsQuery };

/** `answer` is null if the server is not running at that instant. */
export type AddOnAnswer =
  | { readonly kind: 'metrics'; readonly answer: MetricsAnswer | null }
  | { readonly kind: 'logs'; readonly answer: LogsAnswer | null };
