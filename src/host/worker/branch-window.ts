/** Keeps a bounded window of a branch's trace, and recomputes the rest from checkpoints on demand. */
import { must } from '../../base/assert.ts';
import type { EventId } from '../../protocol/ids.ts';
import type { TraceUpdate } from '../../protocol/update.ts';
import { createTimeline, type SavedCheckpoint, type Timeline, type World } from '../../engine/world/world.ts';
import { type Batch, Recorder } from './recorder.ts';

export interface TraceLimits {
  /** Events that the worker stores for a branch, with their payloads: about 550 bytes each. */
  readonly storedMax: number;
  /** Events in the page's window. Under heavy traffic it gets only a sample, so its window is longer. */
  readonly windowMax: number;
}

export const TRACE_LIMITS: TraceLimits = { storedMax: 160_000, windowMax: 160_000 };

/** Recomputing begins this long before the instant that is wanted, to include the messages in flight. */
const LEAD_IN_US = 1_000_000;
/** It begins at the last action if that is this near, because captions follow an action from its start. */
const ACTION_LEAD_EVENTS = 10_000;
/** The inspector reads this far around an event, for its request and response. */
const INSPECTED_EVENTS = 2_000;
const CHECKPOINTS_AT_REST = 8;

export interface RecordedTimeline {
  readonly timeline: Timeline;
  readonly recorder: Recorder;
}

export function startRecorded(world: World, { storedMax }: TraceLimits): RecordedTimeline {
  const recorder = new Recorder(world.objects);
  const timeline = createTimeline(world, recorder.summarize);
  timeline.storedMax = storedMax;
  recorder.open(timeline.lastCheckpoint);
  return { timeline, recorder };
}

/** A separate branch that shares everything up to `atUs`. */
export function forkRecorded(from: RecordedTimeline, atUs: number): RecordedTimeline {
  const recorder = from.recorder.fork();
  const timeline = from.timeline.fork(atUs, recorder.summarize);
  recorder.rewind(atUs, timeline.simulator.trace.size);
  return { timeline, recorder };
}

export function advance({ timeline, recorder }: RecordedTimeline, untilUs: number, eventsMax?: number): void {
  timeline.run(untilUs, eventsMax, () => recorder.look(timeline.simulator));
  recorder.settle(timeline.simulator);
}

/**
 * Brings an instant between the window's start and the frontier. A short branch is recomputed from its
 * beginning, unless it is for a seek, which has to be quick.
 */
export function reach(branch: RecordedTimeline, atUs: number, isSeek = false): void {
  const { timeline, recorder } = branch;
  const canJump = timeline.checkpoints.at(atUs - LEAD_IN_US).checkpoint.nowUs > timeline.frontierUs;
  if (canJump || atUs < Math.min(recorder.startUs, timeline.frontierUs))
    reopen(branch, startFor(timeline, atUs, isSeek), atUs);
  else advance(branch, atUs);
}

/**
 * Reopens the window about half its length before an instant, unless the next batch goes back that far. The
 * branch then has to be advanced again.
 */
export function reachBack(branch: RecordedTimeline, atUs: number): void {
  const { timeline, recorder } = branch;
  const { checkpoints, storedMax, windowShare } = timeline;
  const wanted = checkpoints.at(atUs).checkpoint.traceLength - (storedMax * windowShare) / 2;
  const from = checkpoints.latest(({ checkpoint }) => checkpoint.traceLength <= wanted);
  if (recorder.canTake(timeline.simulator) && recorder.startUs <= from.summary.startUs) return;
  reopen(branch, from, from.checkpoint.nowUs);
}

/** Whether the branch up to a checkpoint is short enough to be recomputed from its beginning. */
export const isShort = ({ storedMax, windowShare }: Timeline, { checkpoint }: SavedCheckpoint): boolean =>
  checkpoint.traceLength < (storedMax * windowShare) / 2;

/** The checkpoint at which a window that includes `atUs` begins. */
export function startFor(timeline: Timeline, atUs: number, isSeek: boolean): SavedCheckpoint {
  const { checkpoints, journal } = timeline;
  const nearest = checkpoints.at(atUs - LEAD_IN_US);
  if (!isSeek && isShort(timeline, nearest)) return checkpoints.at(-1);
  const actedUs = journal.findLast((entry) => entry.atUs <= atUs)?.atUs;
  const beforeAction = actedUs === undefined ? nearest : checkpoints.at(actedUs - 1);
  const distance = nearest.checkpoint.traceLength - beforeAction.checkpoint.traceLength;
  return distance > 0 && distance <= ACTION_LEAD_EVENTS ? beforeAction : nearest;
}

function reopen(branch: RecordedTimeline, from: SavedCheckpoint, untilUs: number): void {
  const { timeline, recorder } = branch;
  timeline.reopen(from);
  recorder.open(from);
  recorder.settle(timeline.simulator);
  advance(branch, untilUs);
}

/** The next batch for the page. If its events are gone, it is a new window that ends at `atUs`. */
export function takeBatch(
  branch: RecordedTimeline & { readonly id: string },
  rewindToUs: number,
  atUs = branch.timeline.frontierUs,
): TraceUpdate {
  const { timeline, recorder, id } = branch;
  const batch = recorder.take(timeline.simulator) ?? recomputeBatch(branch, atUs);
  const { frontierUs, simulator } = timeline;
  return { kind: 'trace', branch: id, rewindToUs, ...batch, frontierUs, hash: simulator.trace.hashText() };
}

function recomputeBatch(branch: RecordedTimeline, atUs: number): Batch {
  const { timeline, recorder } = branch;
  const { storedMax, simulator } = timeline;
  reopen(branch, startFor(timeline, atUs, false), atUs);
  const batch = recorder.take(simulator);
  if (batch !== null) return batch;
  // That try overflowed the window, but it left a checkpoint close to the instant.
  timeline.storedMax = Number.POSITIVE_INFINITY;
  reopen(branch, timeline.checkpoints.at(atUs - 1), atUs);
  timeline.storedMax = storedMax;
  return must(recorder.take(simulator), 'a window without a limit keeps its events');
}

/** Frees all of a branch that can be recomputed. */
export function putToRest({ timeline, recorder }: RecordedTimeline): void {
  recorder.close();
  timeline.dropEvents();
  timeline.checkpoints.shrink(CHECKPOINTS_AT_REST);
}

/** The timeline itself, or an excerpt of it, with the events of a span of time in its trace. */
export function timelineOfSpan(timeline: Timeline, fromUs: number, toUs: number): Timeline {
  const { trace } = timeline.simulator;
  if (trace.first === 0 || (trace.at(trace.first)?.atUs ?? Infinity) < fromUs) return timeline;
  const excerpt = timeline.excerpt(timeline.checkpoints.at(fromUs - 1));
  excerpt.run(Math.min(timeline.reachedUs, toUs));
  return excerpt;
}

/** The same for one event and those around it. */
export function timelineOfEvent(timeline: Timeline, id: EventId): Timeline {
  const { first, size } = timeline.simulator.trace;
  if (first === 0 || id - INSPECTED_EVENTS > first || id > size) return timeline;
  const from = timeline.checkpoints.latest(
    ({ checkpoint }) => checkpoint.traceLength < id - INSPECTED_EVENTS,
  );
  const excerpt = timeline.excerpt(from);
  const { trace } = excerpt.simulator;
  while (trace.size < id + INSPECTED_EVENTS && excerpt.frontierUs < timeline.reachedUs)
    excerpt.run(timeline.reachedUs, INSPECTED_EVENTS);
  return excerpt;
}
