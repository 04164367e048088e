import type { EventId, PartId } from './ids.ts';

/** As an end of a link: every part that the other end talks to. For a node's kernel these are all other nodes and people outside. */
export const ANYONE: PartId = '*';

/** What a fault of a link lies on: the way between two parts in both directions, or in one only. One of the ends may be `ANYONE`. */
export type FaultLink =
  { readonly a: PartId; readonly b: PartId } | { readonly from: PartId; readonly to: PartId };

/** A fault as data: goes through the kernel like any message and is part of the trace and of the hash. */
export type Fault =
  /** The part ends in good order (SIGTERM) or at once (crash); what it held in memory is gone. */
  | { readonly kind: 'stop' | 'crash'; readonly part: PartId }
  /** The part ends in good order and is started again at once. Ends by itself. */
  | { readonly kind: 'restart'; readonly part: PartId }
  /** The part takes no messages but loses nothing; they wait until it is healed. */
  | { readonly kind: 'pause'; readonly part: PartId }
  /** Everything the part does takes `factor` times as long (an etcd member: its disk too). */
  | { readonly kind: 'slow'; readonly part: PartId; readonly factor: number }
  /**
   * The machine has no power: all that runs on it is gone at once, containers too, and nobody is told. Who talks to it hears nothing and waits for
   * time-outs of its own. Healed, everything on it starts again.
   */
  | { readonly kind: 'power-off'; readonly machine: string }
  /** Something fills the machine's disk, and takes whatever room is made on it. */
  | { readonly kind: 'disk-full'; readonly machine: string }
  /** The machine's clock is set ahead, or back by a negative offset; healed, it is set right at once. Timers and time-outs go by a monotonic clock, which stays. */
  | { readonly kind: 'clock-skew'; readonly machine: string; readonly offsetInSeconds: number }
  /** Nothing passes. */
  | ({ readonly kind: 'cut' } & FaultLink)
  /** Cuts a part off from every other part it talks to. */
  | { readonly kind: 'isolate'; readonly part: PartId }
  /** Each message takes this much longer. */
  | ({ readonly kind: 'delay'; readonly delayInUs: number } & FaultLink)
  /** This share of the messages is lost (0.3 = three in ten). */
  | ({ readonly kind: 'loss'; readonly share: number } & FaultLink)
  /** One message in flight: is lost, arrives later, arrives twice. Ends by itself. */
  | {
      readonly kind: 'drop-message' | 'duplicate-message';
      readonly hop: EventId;
      readonly aim?: MessageTarget;
    }
  | {
      readonly kind: 'delay-message';
      readonly hop: EventId;
      readonly delayInUs: number;
      readonly aim?: MessageTarget;
    };

/** A clock is wrong by whole seconds, and by a day at most. */
export const SKEW_MAX_IN_SECONDS = 86_400;

/** Whether a fault lies on the link between two parts, on one of its directions at least. */
export function isOnLink(fault: Fault, one: PartId, other: PartId): boolean {
  const ends = endsOfFault(fault);
  if (ends === null) return false;
  const joins = (a: PartId, b: PartId) =>
    (ends.a === a || ends.a === ANYONE) && (ends.b === b || ends.b === ANYONE);
  return joins(one, other) || joins(other, one);
}

/** Which message was meant, in words that hold when another release numbers its events otherwise: the `nth` (from 0) such on its way at that instant. */
export interface MessageTarget {
  readonly from: PartId;
  readonly to: PartId;
  readonly verb: string;
  readonly subject: string;
  readonly nth: number;
}

export type FaultKind = Fault['kind'];

/** The two ends of a fault on a link, the sender first where it lies on one direction only. */
export interface FaultEnds {
  readonly a: PartId;
  readonly b: PartId;
  readonly isOneWay: boolean;
}

/** Null for a fault that lies on no link. */
export function endsOfFault(fault: Fault): FaultEnds | null {
  if ('from' in fault) return { a: fault.from, b: fault.to, isOneWay: true };
  return 'a' in fault ? { a: fault.a, b: fault.b, isOneWay: false } : null;
}

/** A fault that is on, as the tray shows it. */
export interface ActiveFault {
  readonly id: number;
  readonly fault: Fault;
  readonly sinceUs: number;
  /** Messages it has taken so far. */
  readonly lost: number;
}

/** What a fault does to the world, computed from the model: for the blast card. */
export interface FaultImpactRow {
  readonly effect: 'works' | 'stopped' | 'will-happen';
  readonly code: string;
  readonly params: Readonly<Record<string, string | number>>;
}

/** The part or machine that a fault is about, or `links` for a fault between two parts. */
export const faultTargetOf = (fault: Fault): string =>
  'part' in fault ? fault.part : 'machine' in fault ? fault.machine : 'links';
