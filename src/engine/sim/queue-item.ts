import type { Due } from '../../base/collections/heap.ts';
import type { Action } from '../../protocol/action.ts';
import type { EventId, PartId, Wire } from '../../protocol/ids.ts';
import type { Label } from './part.ts';

/** A message on its way. Parts are named by their index in the roster. */
export interface DeliverItem extends Due {
  readonly kind: 'deliver';
  readonly from: number;
  readonly to: number;
  readonly wire: Wire;
  readonly verb: string;
  readonly body: unknown;
  readonly role: 'request' | 'answer' | 'event';
  readonly exchange: EventId;
  readonly hop: EventId;
  readonly background: boolean;
  /** What gets lost stays lost. All else is on a TCP connection that sends it again by itself. */
  readonly mayBeLost: boolean;
  /**
   * `reset` and `refused` are what TCP says when nobody is there; `stray` was on its way to a process that has ended since, on a connection
   * that ended with it; `message` is all else.
   */
  readonly what: 'message' | 'reset' | 'refused' | 'stray';
}

/** A message that is about to leave. In the queue its sender is still working on it, and its label is a text: what waits there is plain data. */
export interface DepartItem
  extends Due,
    Pick<DeliverItem, 'from' | 'wire' | 'verb' | 'body' | 'role' | 'exchange' | 'background' | 'mayBeLost'> {
  readonly kind: 'depart';
  readonly incarnation: number;
  /** Whom it is addressed to: that may be a balancer. */
  readonly address: number;
  readonly label: Label;
  readonly subject: string;
  readonly cause: EventId;
}

export interface TimerItem extends Due {
  readonly kind: 'timer';
  readonly part: number;
  readonly name: string;
  readonly data: unknown;
  readonly cause: EventId;
  readonly background: boolean;
  readonly periodic: boolean;
  /** It waits for an idle moment, at most until then. */
  readonly waitsUntilUs?: number;
}

export interface ActionItem extends Due {
  readonly kind: 'action';
  readonly action: Action;
}

export interface StartItem extends Due {
  readonly kind: 'start';
  readonly part: number;
  readonly cause: EventId;
  readonly launch?: unknown;
  /** For an automatic restart: the run of the service that failed. */
  readonly afterRun?: number;
}

export interface RebootItem extends Due {
  readonly kind: 'reboot';
  readonly machine: string;
  readonly cause: EventId;
}

/** The two ends of a cut connection notice (a health check went unanswered) and give it up. */
export interface GiveUpItem extends Due {
  readonly kind: 'give-up';
  readonly a: number;
  readonly b: number;
  readonly fault: number;
  /** The event in which the person made the fault. */
  readonly cause: EventId;
}

/** Who was asked to end and is still there is ended. */
export interface KillItem extends Due {
  readonly kind: 'kill';
  readonly part: number;
  readonly incarnation: number;
  readonly cause: EventId;
  /** It is only asked to end now. */
  readonly isAsked?: true;
}

/** A process is over by itself. */
export interface ExitItem extends Due {
  readonly kind: 'exit';
  readonly part: number;
  readonly incarnation: number;
  readonly exitCode: number;
  readonly result: unknown;
  readonly cause: EventId;
}

/** The keeper of a process is to learn that it has ended. */
export interface EndedItem extends Due {
  readonly kind: 'ended';
  readonly part: number;
  readonly process: PartId;
  readonly exitCode: number;
  readonly result: unknown;
  readonly cause: EventId;
}

export type QueueItem = { readonly isIsolated?: true } & (
  | DeliverItem
  | DepartItem
  | TimerItem
  | ActionItem
  | StartItem
  | RebootItem
  | GiveUpItem
  | KillItem
  | ExitItem
  | EndedItem
);
