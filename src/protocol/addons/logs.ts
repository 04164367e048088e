/** What the page asks of the Elasticsearch that runs in the world, and what comes back. Times are virtual, as everywhere. */
import type { ElasticsearchHealth } from '../view-state.ts';
import type { Text } from '../text.ts';

export interface LogsQuery {
  /** What is known at this instant. */
  readonly atUs: number;
  readonly query: string;
  readonly language: 'kql' | 'lucene';
  /** Lines with times in this stretch; its end does not belong to it. */
  readonly fromUs: number;
  readonly toUs: number;
  /** How much time a bar of the histogram stands for. */
  readonly barInUs: number;
}

export interface LogLine {
  readonly index: string;
  readonly id: string;
  readonly atUs: number;
  readonly message: string;
  /** Every field by its whole name, in the order of the document. */
  readonly fields: readonly (readonly [name: string, value: string])[];
}

export interface LogField {
  readonly name: string;
  /** `keyword`, `text`, `date` … */
  readonly type: string;
  /** Lines of the sample that have it. */
  readonly count: number;
  /** Its most frequent values there. */
  readonly top: readonly { readonly value: string; readonly count: number }[];
}

export interface LogsAnswer {
  readonly atUs: number;
  /** What is wrong with the query, and where, counted from 0. */
  readonly problem: { readonly text: Text; readonly at: number } | null;
  /** How many lines fit. */
  readonly total: number;
  /** Counts, the first bar at `fromUs`. */
  readonly bars: readonly number[];
  /** The newest first; of very many the others are only counted. */
  readonly lines: readonly LogLine[];
  /** Of the newest lines; `sampled` says of how many. */
  readonly fields: readonly LogField[];
  readonly sampled: number;
  readonly health: ElasticsearchHealth;
  readonly members: number;
  /** Indices of which nobody has all documents now. */
  readonly missing: readonly string[];
  /** All documents in the cluster, whatever their time. */
  readonly documents: number;
}
