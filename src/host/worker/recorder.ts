import type { TraceEvent } from '../../protocol/trace.ts';
import { EMPTY_SUMMARY, extendSummary, type TraceSummary } from '../../protocol/trace-summary.ts';
import type { FaultsAt, ObjectAt, TraceUpdate } from '../../protocol/update.ts';
import type { SavedCheckpoint, Simulator, Timeline, World } from '../../engine/world/world.ts';
import { EventSampler } from './event-sampler.ts';
import { eventForPage } from './page-event.ts';
import { ViewStateLogs } from './view-state-logs.ts';
import { viewStateOf } from './view-state-of.ts';
import { ViewStateThrottle } from './view-state-throttle.ts';

/**
 * The window's start stays this far behind the instant that the page needs, for views that look back. In a
 * busy cluster that would be several windows' worth of events, so half a window of them is enough too.
 */
const LOOK_BACK_IN_US = 30_000_000;

export type Batch = Omit<TraceUpdate, 'kind' | 'branch' | 'rewindToUs' | 'frontierUs' | 'hash'>;

/** The part of a branch that the page holds, or would hold if the branch were shown. */
interface Window {
  start: SavedCheckpoint;
  /** Where the start moves next. */
  nextStart: SavedCheckpoint;
  readonly viewStates: ViewStateLogs;
  faults: FaultsAt[];
  /** How much the page has. Null if it has nothing of this window. */
  sent: { readonly events: number; readonly faults: number } | null;
}

/** What a window has recorded since its start. */
export type Recording = Pick<Window, 'viewStates' | 'faults'>;

/** Records the view states of one branch's window, and batches what the page does not have yet. */
export class Recorder {
  /** Null while the branch is not recorded. `Branches` then recomputes a window when it needs one. */
  private window: Window | null = null;
  private readonly busy = new ViewStateThrottle();
  private readonly initialObjects: World['objects'];
  readonly sampler: EventSampler;

  constructor(initialObjects: World['objects'], sampler = new EventSampler()) {
    this.initialObjects = initialObjects;
    this.sampler = sampler;
  }

  /** The branch's `Summarizer`. It works without a window. */
  readonly summarize = (simulator: Simulator, before: SavedCheckpoint | undefined): TraceSummary => {
    const { trace, nowUs, faults } = simulator;
    const summary = before?.summary ?? {
      ...EMPTY_SUMMARY,
      objects: (this.initialObjects ?? []).map(([key, object]) => ({ atUs: 0, key, object })),
    };
    const places = this.sampler.places(simulator, before?.checkpoint.traceLength ?? 0, trace.length);
    const events = places.map((place) => trace.eventOf(place + 1));
    // Actions change the faults, and each action has a checkpoint just before it.
    const changed = { atUs: before?.checkpoint.nowUs ?? 0, faults: faults.active };
    const added = {
      events,
      objects: objectsOf(simulator, events),
      faults: summary.faults.at(-1)?.faults === faults.active ? [] : [changed],
    };
    const after = extendSummary(summary, added, before === undefined ? 0 : nowUs + 1);
    const forPage = (event: TraceEvent) =>
      event.id > summary.lastEvent ? eventForPage(trace, event) : event;
    return { ...after, events: after.events.map(forPage) };
  };

  /** Begins a window. The simulator must stand at this checkpoint, or else at the end of `recording`. */
  open(start: SavedCheckpoint, recording?: Recording): void {
    const faults = [...(recording ?? start.summary).faults];
    const viewStates = recording?.viewStates.fork() ?? new ViewStateLogs();
    this.window = { start, nextStart: start, viewStates, faults, sent: null };
    this.busy.clear();
  }

  /** Undefined without a window. */
  get recording(): Recording | undefined {
    const { window } = this;
    return window === null ? undefined : { viewStates: window.viewStates.fork(), faults: window.faults };
  }

  close(): void {
    this.window = null;
  }

  /** The first instant of the window, or infinity without one. */
  get startUs(): number {
    return this.window?.start.summary.startUs ?? Number.POSITIVE_INFINITY;
  }

  /** Call it after each step. Of the view states of one instant, only the last can be seen. */
  look(simulator: Simulator): void {
    const { window } = this;
    if (window === null || simulator.nextDueUs() === simulator.nowUs) return;
    for (const index of this.busy.due(simulator.nowUs)) draw(window, simulator, index);
    if (simulator.touched.size > 0) this.settle(simulator);
  }

  /** Records the view states of all parts that changed, except for busy parts that can wait. */
  settle(simulator: Simulator): void {
    const { window } = this;
    if (window === null) return;
    // So much was computed at once that events were dropped before they were sent.
    if (simulator.trace.first > unsentPlaceOf(window)) return this.close();
    for (const index of simulator.touched)
      if (!this.busy.waits(index, simulator.partAt(index).kind, simulator.nowUs))
        draw(window, simulator, index);
    simulator.touched.clear();
    if (window.faults.at(-1)?.faults !== simulator.faults.active)
      window.faults.push({ atUs: simulator.nowUs, faults: simulator.faults.active });
  }

  /** Discards what lies after `atUs`. The trace now has `events` events. */
  rewind(atUs: number, events: number): void {
    const { window } = this;
    this.sampler.cut(events);
    this.busy.clear();
    if (window === null) return;
    if (events < window.start.checkpoint.traceLength || atUs < this.startUs) return this.close();
    if (events < window.nextStart.checkpoint.traceLength || atUs < window.nextStart.summary.startUs)
      window.nextStart = window.start;
    window.viewStates.rewind(atUs);
    window.faults = window.faults.filter((entry) => entry.atUs <= atUs);
    window.sent &&= {
      events: Math.min(window.sent.events, events),
      faults: Math.min(window.sent.faults, window.faults.length),
    };
  }

  /** Call `rewind` on the copy next. */
  fork(): Recorder {
    const { window } = this;
    const copy = new Recorder(this.initialObjects, this.sampler.fork());
    copy.window = window && { ...window, viewStates: window.viewStates.fork(), sent: null };
    return copy;
  }

  /** The next batch is the whole window. */
  again(): void {
    if (this.window === null) return;
    this.window.viewStates.again();
    this.window.sent = null;
  }

  /** Whether the events of the next batch are all still stored. */
  canTake({ trace }: Simulator): boolean {
    return this.window !== null && trace.first <= unsentPlaceOf(this.window);
  }

  /** What the page does not have yet, with a sample of heavy traffic. Null if events that it needs are gone. */
  take(simulator: Simulator): Batch | null {
    const { window, sampler } = this;
    const { trace } = simulator;
    if (window === null || !this.canTake(simulator)) return null;
    const from = unsentPlaceOf(window);
    const events = sampler
      .places(simulator, from, trace.size)
      .map((place) => eventForPage(trace, trace.eventOf(place + 1)));
    const sampled = sampler.spanOfLeftOut(simulator, from, trace.size);
    const batch = {
      ...(sampled === undefined ? {} : { sampled }),
      keptEvents: window.sent?.events ?? 0,
      events,
      ...window.viewStates.take(),
      objects: objectsOf(simulator, events),
      faults: window.faults.slice(window.sent?.faults ?? 0),
    };
    const isWhole = window.sent === null;
    window.sent = { events: trace.size, faults: window.faults.length };
    return isWhole ? withSummary(batch, window.start.summary) : batch;
  }

  /**
   * Moves the window's start forward once the window holds about `eventsMax` events, and returns the new
   * start. It moves by half a window at a time, because the page has to rebuild its indexes.
   */
  slide(timeline: Timeline, keepFromUs: number, eventsMax: number): number | undefined {
    const { window } = this;
    const latest = timeline.lastCheckpoint;
    if (window === null) return undefined;
    const { start, nextStart } = window;
    const { startUs, sentCount } = nextStart.summary;
    const half = (eventsMax * timeline.windowShare) / 2;
    const isHalfWindowOn = ({ summary }: SavedCheckpoint) => summary.sentCount - sentCount >= half;
    if (!isHalfWindowOn(latest)) return undefined;
    const keepsEnough =
      startUs <= keepFromUs - LOOK_BACK_IN_US || isHalfWindowOn(timeline.checkpoints.at(keepFromUs - 1));
    if (nextStart !== start && !keepsEnough) return undefined;
    window.start = nextStart;
    window.nextStart = latest;
    if (nextStart === start) return undefined;
    window.viewStates.dropBefore(startUs);
    return startUs;
  }

  /** The events between two indexes that sampling left out. */
  leftOut({ trace }: Simulator, from: number, to: number): readonly TraceEvent[] {
    const found: TraceEvent[] = [];
    for (let place = Math.max(from, trace.first); place < to; place += 1)
      if (this.sampler.isLeftOut(place + 1)) found.push(eventForPage(trace, trace.eventOf(place + 1)));
    return found;
  }
}

const unsentPlaceOf = ({ sent, start }: Window): number => sent?.events ?? start.checkpoint.traceLength;

const objectsOf = ({ trace }: Simulator, events: readonly TraceEvent[]): readonly ObjectAt[] =>
  events.filter((event) => event.kind === 'object').map((event) => trace.versionOf(event));

function withSummary(
  batch: Batch,
  { startUs, lastEvent, fingerprint, events, objects }: TraceSummary,
): Batch {
  return {
    ...batch,
    window: { startUs, lastEvent, fingerprint },
    events: [...events, ...batch.events],
    objects: [...objects, ...batch.objects],
  };
}

function draw({ viewStates }: Window, simulator: Simulator, index: number): void {
  const { id } = simulator.partAt(index);
  if (simulator.hasPart(id)) viewStates.add(id, simulator.nowUs, viewStateOf(simulator, index));
  else viewStates.end(id, simulator.nowUs);
}
