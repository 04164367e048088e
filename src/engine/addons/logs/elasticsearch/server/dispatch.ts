/** The working context in which a member handles one delivery. */
import type { Context } from '../../../../sim/part.ts';
import type { TransportResponse, TransportRequest } from './messages.ts';
import type { ElasticState, Options, ReplyTo, Continuation } from './types.ts';

/**
 * One delivery being handled. What a member says to itself lies in the inbox until the step is done, so that asking itself is as asking another one.
 */
export class Dispatch {
  state: ElasticState;
  readonly options: Options;
  readonly context: Context;
  readonly inbox: (
    | { readonly ask: TransportRequest; readonly replyTo: ReplyTo }
    | { readonly answer: TransportResponse; readonly then: Continuation }
  )[] = [];

  constructor(options: Options, state: ElasticState, context: Context) {
    this.options = options;
    this.state = state;
    this.context = context;
  }

  set(change: Partial<ElasticState>): void {
    this.state = { ...this.state, ...change };
  }

  get name(): string {
    return this.options.settings.name;
  }

  get nowMs(): number {
    return this.context.epochSeconds * 1000 + Math.floor(this.context.nowUs / 1000);
  }

  /** Letters and figures that nobody else draws. */
  newId(length = 22): string {
    const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-';
    return Array.from({ length }, () => letters[Math.floor(this.context.random.next() * 64)]).join('');
  }
}
