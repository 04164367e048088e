import type { AppendList } from '../../../../../base/collections/append-list.ts';
import type { JsonObject } from '../../../../../kube/json/value.ts';
import type { PartId, PartKind } from '../../../../../protocol/ids.ts';
import type { WebClient } from '../../../../os/net/web-client.ts';
import type { ServerConfig } from '../../../../wires/program.ts';
import type { Event } from '../event.ts';
import type { ServerSettings } from './settings-file.ts';

export interface LogstashOptions {
  readonly id: PartId;
  readonly kind: PartKind;
  readonly place: ServerConfig;
}

/** A window of events that is not yet whole in the queue: its sender waits for the acknowledgement. */
export interface Incoming {
  readonly socket: string;
  readonly exchange: number;
  readonly port: number;
  readonly events: readonly JsonObject[];
  /** So many are in the queue. */
  readonly taken: number;
}

/** Events on their way to one Elasticsearch, each with the index that it is for. */
export interface Bulk {
  /** Position of the output. */
  readonly output: number;
  readonly documents: readonly { readonly index: string; readonly id: string; readonly event: Event }[];
}

/** It takes a batch through the filters and sees to it that everyone gets it, before it takes another. */
export interface Worker {
  readonly phase: 'idle' | 'filtering' | 'sending' | 'resting';
  /** Since when it does that. */
  readonly sinceUs: number;
  /** Events of its batch. */
  readonly events: readonly Event[];
  /** What is still to be sent, the first one now. */
  readonly bulks: readonly Bulk[];
  /** Tries of the first one that have failed. */
  readonly failures: number;
}

export interface Counts {
  readonly in: number;
  /** Dropped by a filter; refused by Elasticsearch for good. */
  readonly dropped: number;
  readonly refused: number;
  readonly out: number;
  /** Events that were sent once more. */
  readonly retried: number;
}

export interface LogstashState {
  readonly phase: 'running' | 'ending' | 'ended';
  /** Why it does not run, or why it goes on with an older configuration. */
  readonly failure: string;
  readonly settings: ServerSettings;
  readonly files: Readonly<Record<string, string>>;
  /** The configuration in force. */
  readonly pipeline: string;
  readonly incoming: readonly Incoming[];
  readonly queue: AppendList<Event>;
  readonly workers: readonly Worker[];
  readonly web: WebClient;
  readonly counts: Counts;
  /** Numbers lines of its log. */
  readonly nextLine: number;
}
