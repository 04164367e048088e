import type { TraceEvent } from '../../protocol/trace.ts';
import { PaceMap } from './pace.ts';
import { countUpTo } from '../trace/sorted-index.ts';
import { messagePoints } from './steps.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

/** What goes on all the time is laid out for so many messages before and behind the playhead: more than a frame passes at any speed. */
const AMBIENT_HOPS = 128;

/**
 * What is on the screen: the current branch, and the one beside it while two are compared. The playhead goes through both at one pace, so
 * that neither is passed over where the other is quiet.
 */
export class ShownTraces {
  readonly #trace: TraceWindow;
  readonly #beside: TraceWindow | undefined;
  /** Human pace through the foreground, with what was laid out so far. */
  readonly pace: PaceMap;
  #ambient: { readonly around: number; readonly pace: PaceMap } | undefined;
  #laidVersion = -1;
  readonly #laidEvents = new Map<TraceWindow, number>();

  constructor(trace: TraceWindow, beside?: TraceWindow) {
    this.#trace = trace;
    this.#beside = beside;
    this.pace = this.#freshPace();
  }

  /** Pace through what goes on all the time, near an instant: messages only, so that nothing is passed over. */
  ambientPaceAt(us: number): PaceMap {
    const { hops, frontierUs } = this.#trace;
    const around = countUpTo(hops, us, (hop) => hop.atUs);
    if (this.#ambient !== undefined && Math.abs(around - this.#ambient.around) < AMBIENT_HOPS / 2)
      return this.#ambient.pace;
    const fromUs = hops[around - AMBIENT_HOPS]?.atUs ?? 0;
    const toUs = Math.min(frontierUs, hops[around + AMBIENT_HOPS]?.atUs ?? frontierUs);
    const events = this.#shown().flatMap((trace) => trace.eventsBetween(fromUs - 1, toUs));
    const pace = new PaceMap({ counts: isHop }, fromUs);
    pace.extend(
      events.sort((a, b) => a.atUs - b.atUs),
      toUs,
    );
    this.#ambient = { around, pace };
    return pace;
  }

  /** Gives the pace map what the traces have gained; what lost its future is laid anew from there. */
  layNew(): void {
    const version = this.#trace.version + (this.#beside?.version ?? 0);
    if (this.#laidVersion === version) return;
    this.#laidVersion = version;
    this.#ambient = undefined;
    const cutAtUs = Math.min(
      ...this.#known().map((trace) => (trace.cutAtUs < 0 ? Infinity : trace.takeCut())),
    );
    if (Number.isFinite(cutAtUs)) this.#cut(cutAtUs);
    const { frontierUs } = this.#trace;
    const events = this.#shown().flatMap((trace) => {
      const from = this.#laidEvents.get(trace) ?? 0;
      const to = Math.max(from, trace === this.#trace ? trace.events.length : trace.eventCount(frontierUs));
      this.#laidEvents.set(trace, to);
      return trace.events.slice(from, to);
    });
    if (this.#shown().length > 1) events.sort((a, b) => a.atUs - b.atUs);
    this.pace.extend(events, frontierUs);
  }

  /** Time of the next foreground event behind `us`. */
  nextForeground(us: number): number | undefined {
    const found = this.#shown().flatMap(({ foreground }) => {
      const next = foreground[countUpTo(foreground, us, (event) => event.atUs)];
      return next === undefined ? [] : [next.atUs];
    });
    return found.length === 0 ? undefined : Math.min(...found);
  }

  /** Latest instant at which a known foreground event still lasts. */
  get foregroundEndUs(): number {
    return Math.max(...this.#shown().map((trace) => trace.foregroundEndUs));
  }

  hasFaults(us: number): boolean {
    return this.#shown().some((trace) => trace.faultsAt(us).length > 0);
  }

  /** Where a step by messages may stand. */
  stepPoints(): readonly number[] {
    const [own = [], other] = this.#shown().map(messagePoints);
    return other === undefined ? own : [...new Set([...own, ...other])].sort((a, b) => a - b);
  }

  #cut(us: number): void {
    this.pace.cut(us);
    for (const trace of this.#known())
      this.#laidEvents.set(trace, Math.min(this.#laidEvents.get(trace) ?? 0, trace.eventCount(us - 1)));
  }

  #known(): readonly TraceWindow[] {
    return this.#beside === undefined ? [this.#trace] : [this.#trace, this.#beside];
  }

  #shown(): readonly TraceWindow[] {
    return this.#known().filter((trace) => trace === this.#trace || trace.branch !== '');
  }

  #freshPace(): PaceMap {
    const trace = this.#trace;
    const beside = this.#beside;
    const shareOf = (event: TraceEvent) =>
      (beside === undefined || trace.eventById(event.id) === event ? trace : beside).shareOf(event.id);
    return new PaceMap({ counts: isForeground, shareOf });
  }
}

function isForeground(event: TraceEvent): boolean {
  return !event.background;
}

function isHop(event: TraceEvent): boolean {
  return event.kind === 'hop';
}
