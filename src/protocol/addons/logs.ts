/** What the page asks of the Elasticsearch that runs in the world, and what comes back. Times are virtual, as everywhere. */
import type { ElasticsearchHealth, LogAgentDetail, LogstashDetail } from '../view-state.ts';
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

/** A line that a container printed. */
export interface PrintedLine {
  /** `NAMESPACE/NAME` */
  readonly pod: string;
  readonly container: string;
  readonly atUs: number;
  readonly text: string;
}

/** Asks where a line is in the log pipeline at `atUs`. */
export interface LogLineQuery {
  readonly atUs: number;
  readonly node: string;
  readonly line: PrintedLine;
}

export interface PrintedLineOnNode {
  /** The container's log files, oldest first. */
  readonly files: readonly {
    readonly path: string;
    readonly sizeInBytes: number;
    readonly hasLine: boolean;
  }[];
  /** The line in the CRI log format; null if no uncompressed file has it. */
  readonly text: string | null;
}

export interface StoredLogLine {
  readonly index: string;
  readonly shard: number;
  /** False until the shard's next refresh. */
  readonly isSearchable: boolean;
  readonly copies: readonly {
    readonly member: string;
    readonly isPrimary: boolean;
    readonly state: 'UNASSIGNED' | 'INITIALIZING' | 'STARTED';
    readonly hasLine: boolean;
  }[];
}

/** `onNode`, `filebeat` and `logstash` are null while that stage is not running. */
export interface LogLineAnswer {
  readonly atUs: number;
  readonly onNode: PrintedLineOnNode | null;
  readonly filebeat: (LogAgentDetail & { readonly hasLine: boolean }) | null;
  readonly logstash: (LogstashDetail & { readonly hasLine: boolean }) | null;
  /** Running Elasticsearch members. */
  readonly memberCount: number;
  /** Every shard has a copy that could be searched for the line. */
  readonly isComplete: boolean;
  readonly stored: StoredLogLine | null;
  /** The event's fields at the furthest stage that has it. */
  readonly fields: LogLine['fields'];
}
