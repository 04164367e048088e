/**
 * A step as a sequence of stops, between which the picture is interpolated. A message takes microseconds and a timeout
 * a second, so each gets its own share of the motion, in their true order.
 */
import type { Fault } from '../../../../protocol/fault.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { glide, ramp } from '../../../diagram/easing.ts';
import { lerp } from '../../../diagram/geometry.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { type Member, memberAt, memberAtHold } from './members.ts';
import { appendsIn, rejectionsIn, roundsOf, type Span, votesIn, type Write, writeOf } from './messages.ts';
import type { RaftStep } from './raft-step.ts';

/** The newest entry is this many slots from the left when a step holds. */
export const NEWEST_SLOT = 5;
/** Where a message is drawn while it is in flight at a hold. */
const IN_FLIGHT = 0.55;
/** How far along its way an entry or its acknowledgement is drawn. At a hold, it points at its receiver. */
export const reachOf = (share: number): number => ramp(share, 0, IN_FLIGHT);
/** Relative shares of the motion. */
const WEIGHT = { idle: 0.05, change: 0.4, fault: 0.7, message: 1, fsync: 1.4, timeout: 2.4 } as const;
const GAP_IN_US = { fsync: 500, timeout: 200_000 } as const;

export interface Stop {
  readonly us: number;
  readonly members: readonly Member[];
  /** The index in the leftmost slot. */
  readonly firstIndex: number;
  /** How many rounds of messages have travelled. */
  readonly rounds: number;
  /** The sum of the weights up to here. */
  readonly elapsed: number;
}

export interface Motion extends Span {
  readonly stops: readonly Stop[];
  readonly rounds: readonly (readonly HopEvent[])[];
  readonly write: Write | undefined;
  readonly faults: readonly Fault[];
}

const newestOf = (members: readonly Member[]): number =>
  Math.max(...members.map(({ lastIndex }) => lastIndex));

/** The commit line stays in view, however many entries wait for a quorum. */
const firstIndexOf = (members: readonly Member[]): number =>
  Math.min(newestOf(members) - NEWEST_SLOT, Math.max(...members.map(({ committed }) => committed)) - 1);

const signatureOf = (members: readonly Member[]): string =>
  members.map(({ down, role, lastIndex, committed }) => [down, role, lastIndex, committed].join()).join();

type Mark = readonly [us: number, weight: number, rounds: number];

function marksOf(rounds: Motion['rounds'], { fromUs, toUs }: Span, isWrite: boolean): readonly Mark[] {
  const marks: Mark[] = [];
  let nowUs = fromUs;
  const waitUntil = (us: number, done: number) => {
    const gapInUs = us - nowUs;
    // Just before a timeout, the timer is empty and the role is still the old one.
    if (gapInUs > GAP_IN_US.timeout) marks.push([us - 1, WEIGHT.timeout, done]);
    const isFsync = isWrite && gapInUs > GAP_IN_US.fsync && done > 0;
    if (gapInUs > 0) marks.push([us, isFsync ? WEIGHT.fsync : WEIGHT.change, done]);
    nowUs = Math.max(nowUs, us);
  };
  for (const [i, round] of rounds.entries()) {
    const dueAtUs = Math.max(...round.map((hop) => hop.dueAtUs));
    if (dueAtUs <= fromUs) continue;
    waitUntil(round[0]?.atUs ?? 0, i);
    nowUs = Math.max(nowUs, Math.min(dueAtUs, toUs));
    marks.push([nowUs, WEIGHT.message, i + 1]);
  }
  waitUntil(toUs, rounds.length);
  return marks;
}

export function motionOf(
  trace: TraceWindow,
  ids: readonly PartId[],
  { atUs, standUs: toUs }: Pick<StoryStep, 'atUs' | 'standUs'>,
  { object, isFollowed, parts }: RaftStep,
): Motion {
  const span = { fromUs: Math.floor(atUs), toUs };
  const write = isFollowed && object !== '' ? writeOf(trace, ids, object, toUs) : undefined;
  const votes = parts.includes('votes') || parts.includes('timers') ? votesIn(trace, span) : [];
  const rounds = roundsOf(
    write
      ? [write.request, ...write.appends, ...write.acks, ...(write.response ? [write.response] : [])]
      : [...votes, ...appendsIn(trace, span), ...rejectionsIn(trace, span)],
  );
  const atHold = (us: number) => ids.map((id) => memberAtHold(trace, id, us));
  const [start, end] = [atHold(span.fromUs), atHold(toUs)];
  const lastFirstIndex = firstIndexOf(end);
  const before = rounds.filter((round) => round.every(({ dueAtUs }) => dueAtUs <= span.fromUs)).length;
  const stops: Stop[] = [
    {
      us: span.fromUs,
      members: start,
      firstIndex: firstIndexOf(start),
      rounds: before,
      elapsed: 0,
    },
  ];
  const marks: readonly Mark[] = [
    [span.fromUs, WEIGHT.fault, before],
    ...marksOf(rounds, span, write !== undefined),
  ];
  for (const [us, weight, done] of marks) {
    const members = us === toUs ? end : ids.map((id) => memberAt(trace, id, us));
    const previous = stops.at(-1) as Stop;
    // The axis scrolls first, so that new entries land in slots that stand still.
    const firstIndex = Math.max(previous.firstIndex, Math.min(lastFirstIndex, newestOf(members)));
    const isIdle = weight < WEIGHT.message && signatureOf(members) === signatureOf(previous.members);
    const elapsed = previous.elapsed + (isIdle && firstIndex === previous.firstIndex ? WEIGHT.idle : weight);
    stops.push({ us, members, firstIndex, rounds: done, elapsed });
  }
  const faults = trace.faultsAt(toUs - 1).map(({ fault }) => fault);
  return { ...span, stops, rounds, write, faults };
}

/** The picture at one point of a motion. */
export interface Pose {
  readonly motion: Motion;
  readonly us: number;
  /** The members at the nearer stop, for what cannot be interpolated. */
  readonly members: readonly Member[];
  readonly from: Stop;
  readonly to: Stop;
  readonly blend: (valueOf: (stop: Stop) => number) => number;
  /** How far a message has travelled, from 0 to 1. */
  readonly shareOf: (hop: HopEvent | undefined) => number;
}

export function poseAt(motion: Motion, progress: number): Pose {
  const { stops, rounds, fromUs, toUs } = motion;
  const elapsed = progress * (stops.at(-1)?.elapsed ?? 0);
  const next = Math.max(
    1,
    stops.findIndex((stop) => stop.elapsed >= elapsed),
  );
  const [from, to] = [stops[next - 1], stops[next]] as [Stop, Stop];
  // Timers run down evenly.
  const curve = to.us - from.us > GAP_IN_US.timeout ? ramp : glide;
  const share = curve(elapsed, from.elapsed, to.elapsed);
  const blend: Pose['blend'] = (valueOf) => lerp(valueOf(from), valueOf(to), share);
  const shareAt = ({ atUs, dueAtUs }: HopEvent, us: number) =>
    dueAtUs <= us ? 1 : atUs <= us ? IN_FLIGHT : 0;
  return {
    motion,
    us: blend(({ us }) => us),
    members: (share < 0.5 ? from : to).members,
    from,
    to,
    blend,
    shareOf: (hop) => {
      if (hop === undefined) return 0;
      const round = rounds.findIndex((one) => one.includes(hop));
      return blend((stop) => shareAt(hop, stop.rounds > round ? toUs : fromUs));
    },
  };
}
