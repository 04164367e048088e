/** What one picture of a fault in the control plane shows. */
import type { PartId } from '../../../protocol/ids.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';

/** From the top of the picture to its bottom. */
export const TIERS = ['etcd', 'apiserver', 'controllers', 'scheduler'] as const;
/** Their replicas elect a leader through a Lease. */
export const ELECTED = ['controllers', 'scheduler'] as const;

export type Tier = (typeof TIERS)[number];
export type Elected = (typeof ELECTED)[number];

/** A message. The load balancer is added to its way where it is drawn. */
export interface Flow {
  /** Parts, and last maybe the ID of a record. */
  readonly stops: readonly string[];
  readonly verb: string;
  /** Its place in the step's sequence. Without one, it is routine. */
  readonly turn?: number;
  readonly fate?: 'lost' | 'late' | undefined;
  /** Keeps it apart from another flow on the same link. */
  readonly side?: -1 | 1 | undefined;
  /** It only adds to another flow, so a small canvas leaves it out. */
  readonly isSecond?: boolean;
}

export interface LeaseRecord {
  readonly id: string;
  readonly tier: Elected;
  /** A new process counts the Lease's duration from its own start. */
  readonly seenUs?: number | undefined;
}

/** An object that nobody has really created, and what would become of it. */
export interface TrialRecord {
  readonly id: string;
  readonly kind: string;
  readonly note: Note;
  /** The names of what it needs from its component. */
  readonly slots?: readonly string[];
}

/** One activity over time: how it was before the action, how long it waited, and how it went on. */
export interface Lane {
  readonly name: string;
  readonly before: string;
  readonly wait: string;
  /** Without it, the wait lasts until a repair. */
  readonly end?: { readonly afterInUs: number; readonly text: string; readonly isBad?: boolean };
}

export type Gauge = 'cause' | 'latency' | 'messages' | 'clocks' | 'disk';

export interface PlaneView {
  /** These show their replicas. The others fold, and name only those that have a fault. */
  readonly open: readonly Tier[];
  readonly flows?: readonly Flow[];
  /** A connection that has been given up. */
  readonly former?: readonly [PartId, PartId];
  /** The connections are those from before the action. */
  readonly isOnset?: boolean;
  /** They are drawn while etcd is folded. */
  readonly records?: readonly (LeaseRecord | TrialRecord)[];
  /** Whether each member of etcd has the step's entry. */
  readonly entries?: ReadonlyMap<PartId, Note>;
  /** They replace what these replicas do. */
  readonly duties?: ReadonlyMap<PartId, Note>;
  readonly hasTimers?: boolean;
  /** The nodes open beside the control plane, whose outage they survive. */
  readonly isOutage?: boolean;
  readonly lanes?: readonly Lane[];
  readonly gauge?: Gauge | undefined;
}

const SOON_IN_US = 50_000;

/** Rounded once, so that every caption and lane has the same digits for one wait. */
export function timingOf(us: number): { readonly after: number; readonly isSoon: number } {
  const step = us < 3 * SECOND_IN_US ? SECOND_IN_US / 10 : SECOND_IN_US;
  return { after: Math.round(us / step) * step, isSoon: Number(us < SOON_IN_US) };
}
