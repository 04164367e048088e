/** What one step of a fault's story shows. */
import type { App } from '../../../kube/relations/app.ts';
import { type Caption, fact, phrasing, type Variables } from '../../../protocol/cited-text.ts';
import { allOf, type Cited, type Evidence, observed } from '../../../protocol/evidence.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { machineChangeOf } from '../../cluster-model/objects/machines.ts';
import type { Direction } from '../../narration/direction.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import type { Outage } from '../parts/health.ts';
import type { Named } from './texts.ts';
import type { Uids } from './versions.ts';

/** From the top of the picture to its bottom. */
export const TIERS = ['etcd', 'apiserver', 'controllers', 'scheduler'] as const;
/** Their replicas elect a leader through a Lease. */
export const ELECTED = ['controllers', 'scheduler'] as const;

export type Tier = (typeof TIERS)[number];
export type Elected = (typeof ELECTED)[number];

/** The stops of a flow that are neither parts, records nor Pods. */
export const USERS = 'caller';
export const SERVICE = 'service';
export const NETWORK = 'network';
/** On its node, a Pod that nobody has really created. */
export const NEW_POD = 'new-pod';

/** A message. The load balancer is added to its way where it is drawn. */
export interface Flow extends Cited {
  /** Parts, or the IDs of records, Pods and the stops above. */
  readonly stops: readonly string[];
  readonly verb: string;
  /** Its place in the step's sequence. Without one, it is routine. */
  readonly turn?: number;
  readonly fate?: 'lost' | 'late' | 'confirmed' | undefined;
  /** It only adds to another flow, so a small canvas leaves it out. */
  readonly isSecond?: boolean;
}

export interface LeaseRecord {
  readonly id: string;
  readonly tier: Elected;
  /** A new process counts the Lease's duration from its own start. */
  readonly seenUs?: number | undefined;
}

export const leaseRecord = (tier: Elected, seenUs?: number): LeaseRecord => ({
  id: `record:lease:${tier}`,
  tier,
  seenUs,
});

/** An object that nobody has really created, and what would become of it. */
export interface TrialRecord extends Cited {
  readonly id: string;
  readonly kind: string;
  readonly note: Note;
}

/** One activity over time: how it was before the action, how long it waited, and how it went on. */
export interface Lane {
  readonly name: string;
  readonly before: string;
  readonly wait: string;
  /** Without it, the wait lasts until a repair. */
  readonly end?: Cited & { readonly afterInUs: number; readonly text: string; readonly isBad?: boolean };
}

/** Time that counts toward a limit. */
export interface Wait extends Cited {
  /** Names the limit. */
  readonly label: string;
  readonly inUs: number;
  /** What happens at its end. */
  readonly result: string;
  /** By default, all of it. */
  readonly passedInUs?: number;
}

/** An amount under the fault, beside the usual one. */
export interface Meter extends Cited {
  readonly title: string;
  /** Instead of "usual" and "now". */
  readonly names?: { readonly usual: string; readonly now: string };
  readonly usual: readonly [amount: number, text: string];
  readonly now: readonly [amount: number, text: string];
  readonly max?: number;
  /** The names of the equal parts that `now` consists of. */
  readonly parts?: readonly string[];
}

/** `cause` is the first of a view's meters, and `latency` the last. */
export type Gauge = 'cause' | 'latency' | 'messages' | 'clocks' | 'disk';

/** The kubelet's two lists, by the keys of their Pods. */
export interface Lists {
  readonly desired: readonly string[];
  readonly running: readonly string[];
  /** When it made them. It may have acted on them by the step's instant. */
  readonly atUs: number;
}

export const areEqual = ({ desired, running }: Lists): boolean =>
  desired.length === running.length && desired.every((key) => running.includes(key));

/** The Service through which a client reaches the app. */
export interface ServedBy {
  /** The key of its EndpointSlice. */
  readonly key: string;
  readonly name: string;
  /** Users outside the cluster can reach it. */
  readonly isExternal: boolean;
}

export interface View {
  /** Its Pods stand out, and the footer counts them unless it has another gauge. */
  readonly app?: App | undefined;
  /** It is drawn from the story's first step to its last. */
  readonly service?: ServedBy | undefined;
  /** The Pods that the step is about. They are drawn large on their nodes. */
  readonly featured?: { readonly keys: readonly string[]; readonly tag?: string };
  /** They show their replicas, from the story's first step to its last. */
  readonly open?: readonly Tier[];
  readonly flows?: readonly Flow[];
  /** The label of the fault's link, if the trace does not have it. */
  readonly linkNote?: Note | undefined;
  /** A connection that has been given up. */
  readonly former?: readonly [PartId, PartId];
  /** In etcd: the keys of objects, and records that are no single object. */
  readonly records?: readonly (string | LeaseRecord | TrialRecord)[];
  /** The keys of further Pods that the step is about. */
  readonly morePods?: readonly string[];
  readonly uids?: Uids;
  /** The keys that the step changes. */
  readonly written?: readonly string[];
  /** By part, or by the key of a node or a Pod. They replace the states that these have. */
  readonly marks?: ReadonlyMap<string, Note>;
  /** What these parts do or have found. */
  readonly duties?: ReadonlyMap<PartId, Note>;
  /** Whether each member of etcd has the step's entry. */
  readonly entries?: ReadonlyMap<PartId, Note>;
  readonly hasTimers?: boolean;
  /** The controller that acts, without a name if several do. A wait is drawn inside it. */
  readonly controller?: { readonly name: string | undefined; readonly note?: Note; readonly detail?: string };
  readonly wait?: Wait | undefined;
  /** How many probes have failed in a row. */
  readonly failures?: number | undefined;
  readonly lists?: Lists;
  /** What would become of a new object on the open node. */
  readonly trial?: Note & Cited;
  readonly lanes?: readonly Lane[];
  readonly gauge?: Gauge | undefined;
  readonly meters?: readonly Meter[];
  /** With these, every node says what it cannot do. */
  readonly outages?: readonly Outage[];
  /** With a verdict, so does every component. */
  readonly verdict?: Note;
}

/** One click. It shows the cluster or a form. */
export interface Shot extends Caption {
  readonly atUs: number;
  readonly chapter: Named<'chapter'>;
  readonly picture: View | Direction;
  /** The waits that end with it. The Outcome has all of them. */
  readonly lanes?: readonly Lane[];
}

export const shotAbout = (shots: readonly Shot[], name: Named<'what'>): Shot | undefined =>
  shots.find(({ what }) => what.code === `replay.fault.${name}.what`);

const SOON_IN_US = 50_000;

/** Rounded once, so that every caption and lane has the same digits for one wait. */
export function timingOf(us: number): { readonly after: number; readonly isSoon: number } {
  const step = us < 3 * SECOND_IN_US ? SECOND_IN_US / 10 : SECOND_IN_US;
  return { after: Math.round(us / step) * step, isSoon: Number(us < SOON_IN_US) };
}

/** The time from the action until `end`, which happened at `endUs`. */
export function citedTimingOf(action: NoteEvent, endUs: number, end: Evidence): Variables {
  const inUs = endUs - action.atUs;
  const { after, isSoon } = timingOf(inUs);
  return {
    // A sentence without a form for "at once" would say "0 µs".
    after: fact(isSoon ? inUs : after, allOf(observed(action), end)),
    isSoon: isSoon === 1,
    // The player's own "later" counts from the previous step, so a caption names what it counts from.
    since: phrasing(machineChangeOf(action) ? 2 : Number(action.params['healed'] !== undefined)),
  };
}
