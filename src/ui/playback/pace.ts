import { NumberRows } from '../../base/collections/number-rows.ts';
import type { TraceEvent } from '../../protocol/trace.ts';

/**
 * Human pace: how long each span of virtual time lasts on the screen. The line is made of segments, each linear: `hop` (a message is on the
 * way: the hurried of those in flight wait for the slowest), `work` (parts compute, nothing is on the way: short, by the logarithm of its
 * length), `skip` (nothing that a person waits for: a wink, and marked).
 */
export interface PaceSegment {
  readonly kind: 'hop' | 'work' | 'skip';
  readonly fromUs: number;
  readonly toUs: number;
  /** Place on the human line, in hop lengths resp. seconds already laid out: human seconds since the start. */
  readonly fromSeconds: number;
  readonly toSeconds: number;
}

export interface PaceOptions {
  /** Which events stretch time; human pace takes those in the foreground. */
  readonly counts: (event: TraceEvent) => boolean;
  /** Says which share of a full hop each message gets; without it all are told in full. */
  readonly shareOf?: (event: TraceEvent) => number;
}

const HOP_IN_SECONDS = 1;
const SKIP_IN_SECONDS = 0.3;
const WORK_MAX_IN_SECONDS = 0.6;
const STEP_OF_WORK_IN_SECONDS = 0.05;
/** A quiet span longer than this is skipped, unless some work is known to last so long. */
const QUIET_MAX_IN_US = 150_000;

/** A message on its way, and how long it lasts on the screen. */
interface Span {
  readonly fromUs: number;
  readonly toUs: number;
  readonly seconds: number;
}

const KINDS: readonly PaceSegment['kind'][] = ['hop', 'work', 'skip'];
/** Columns of `segments`: the place of the kind in `KINDS`, and where it begins. It ends where the next one begins. */
const KIND = 0;
const FROM_US = 1;
const FROM_SECONDS = 2;
/** Columns of `spans`. */
const SPAN_FROM_US = 0;
const SPAN_TO_US = 1;
const SPAN_SECONDS = 2;

/** The map between virtual and human time; grows with the trace and never forgets, until `cut`. */
export class PaceMap {
  readonly #options: PaceOptions;
  readonly #segments = new NumberRows(3);
  /** Those that are passed over: the timeline asks for them in every frame. */
  readonly #skipped: PaceSegment[] = [];
  /** Hops that reach over the end of what is laid out. */
  #open: Span[] = [];
  /** All hops that were laid out, for `cut`. */
  readonly #spans = new NumberRows(3);
  #workUntilUs = 0;
  #endUs: number;
  #endSeconds = 0;
  /** Of the last segment, if it is a hop. */
  #secondsPerUs = 0;

  constructor(options: PaceOptions, startUs = 0) {
    this.#options = options;
    this.#endUs = startUs;
  }

  /** Virtual time up to which the map is laid out; behind it the pace is not known yet. */
  get knownUs(): number {
    return this.#endUs;
  }

  get knownSeconds(): number {
    return this.#endSeconds;
  }

  /**
   * Lays out what happened up to `untilUs`. `events` are all new events in order of time. The part behind the last of them stays open
   * until more is known, unless `untilUs` shows that it is quiet.
   */
  extend(events: readonly TraceEvent[], untilUs: number): void {
    let workEvents = 0;
    for (const event of events) {
      if (!this.#options.counts(event) || event.atUs < this.#endUs) {
        if (this.#options.counts(event)) this.#note(event);
        continue;
      }
      const moves = event.kind === 'hop' && event.dueAtUs > event.atUs;
      if (!moves) workEvents += 1;
      if (moves || this.#open.length > 0) {
        this.#layUntil(event.atUs, workEvents);
        workEvents = 0;
      } else if (event.atUs - this.#endUs > QUIET_MAX_IN_US) {
        this.#layUntil(event.atUs, workEvents);
        workEvents = 0;
      }
      this.#note(event);
    }
    if (untilUs > this.#endUs) this.#layUntil(untilUs, workEvents);
  }

  #note(event: TraceEvent): void {
    const share = this.#options.shareOf?.(event) ?? 1;
    if (event.kind === 'hop' && event.dueAtUs > event.atUs) {
      const span = { fromUs: event.atUs, toUs: event.dueAtUs, seconds: share * HOP_IN_SECONDS };
      this.#open.push(span);
      this.#spans.push(span.fromUs, span.toUs, span.seconds);
    }
    if (event.kind === 'phase' && event.untilUs !== undefined)
      this.#workUntilUs = Math.max(this.#workUntilUs, event.untilUs);
  }

  /** Lays segments from the end of the map to `us`. */
  #layUntil(us: number, workEvents: number): void {
    while (this.#endUs < us) {
      this.#open = this.#open.filter((span) => span.toUs > this.#endUs);
      if (this.#open.length === 0) {
        this.#layQuiet(us, workEvents);
        return;
      }
      let toUs = us;
      let secondsPerUs = 0;
      for (const span of this.#open) {
        toUs = Math.min(toUs, span.toUs);
        secondsPerUs = Math.max(secondsPerUs, span.seconds / (span.toUs - span.fromUs));
      }
      const seconds = (toUs - this.#endUs) * secondsPerUs;
      // While the same message is the slowest of those in flight, it is one segment.
      if (secondsPerUs === this.#secondsPerUs) {
        this.#endUs = toUs;
        this.#endSeconds += seconds;
      } else this.#push('hop', toUs, seconds);
      this.#secondsPerUs = secondsPerUs;
    }
  }

  #layQuiet(us: number, workEvents: number): void {
    const workTo = Math.min(us, this.#workUntilUs);
    if (workTo > this.#endUs) this.#push('work', workTo, workSeconds(workTo - this.#endUs, workEvents));
    const rest = us - this.#endUs;
    if (rest <= 0) return;
    if (rest > QUIET_MAX_IN_US) this.#push('skip', us, SKIP_IN_SECONDS);
    else this.#push('work', us, workSeconds(rest, workEvents));
  }

  #push(kind: PaceSegment['kind'], toUs: number, seconds: number): void {
    // A growing frontier must not add 0.3 s per batch to one and the same quiet span.
    const isLonger =
      kind === 'skip' && this.#segments.get(this.#segments.length - 1, KIND) === KINDS.indexOf(kind);
    if (!isLonger) {
      this.#segments.push(KINDS.indexOf(kind), this.#endUs, this.#endSeconds);
      this.#endSeconds += seconds;
    }
    this.#endUs = toUs;
    this.#secondsPerUs = 0;
    if (kind !== 'skip') return;
    if (isLonger) this.#skipped.pop();
    this.#skipped.push(this.#segment(this.#segments.length - 1));
  }

  #segment(row: number): PaceSegment {
    const isLast = row === this.#segments.length - 1;
    return {
      kind: KINDS[this.#segments.get(row, KIND)] as PaceSegment['kind'],
      fromUs: this.#segments.get(row, FROM_US),
      toUs: isLast ? this.#endUs : this.#segments.get(row + 1, FROM_US),
      fromSeconds: this.#segments.get(row, FROM_SECONDS),
      toSeconds: isLast ? this.#endSeconds : this.#segments.get(row + 1, FROM_SECONDS),
    };
  }

  /** Forgets what lies at or behind `us`; events from there on must be given to `extend` again. */
  cut(us: number): void {
    this.#secondsPerUs = 0;
    for (let last = this.#segments.length - 1; this.#segments.get(last, FROM_US) >= us; last -= 1) {
      this.#endUs = this.#segments.get(last, FROM_US);
      this.#endSeconds = this.#segments.get(last, FROM_SECONDS);
      this.#segments.pop();
    }
    if (this.#segments.length === 0) {
      this.#endUs = Math.min(us, this.#endUs);
      this.#endSeconds = 0;
    } else if (this.#endUs > us) {
      this.#endSeconds = this.toSeconds(us);
      this.#endUs = us;
    }
    while ((this.#skipped.at(-1)?.fromUs ?? -1) >= us) this.#skipped.pop();
    const last = this.#segments.length > 0 ? this.#segment(this.#segments.length - 1) : undefined;
    if (last?.kind === 'skip') this.#skipped[this.#skipped.length - 1] = last;
    while (this.#spans.get(this.#spans.length - 1, SPAN_FROM_US) >= us) this.#spans.pop();
    this.#open = this.#spansOver(this.#endUs);
    this.#workUntilUs = Math.min(this.#workUntilUs, us);
  }

  /** Those that reach over an instant. */
  #spansOver(us: number): Span[] {
    const found: Span[] = [];
    for (let row = 0; row < this.#spans.length; row += 1) {
      const toUs = this.#spans.get(row, SPAN_TO_US);
      if (toUs > us)
        found.push({
          fromUs: this.#spans.get(row, SPAN_FROM_US),
          toUs,
          seconds: this.#spans.get(row, SPAN_SECONDS),
        });
    }
    return found;
  }

  /** Human seconds at a virtual instant; instants behind the known end answer the end. */
  toSeconds(us: number): number {
    const segment = this.segmentAt(us);
    if (segment === undefined) return us <= this.#segments.get(0, FROM_US) ? 0 : this.#endSeconds;
    const share = (us - segment.fromUs) / (segment.toUs - segment.fromUs);
    return segment.fromSeconds + Math.min(1, share) * (segment.toSeconds - segment.fromSeconds);
  }

  /** Virtual time at a human instant. */
  toUs(seconds: number): number {
    if (this.#segments.length === 0) return this.#endUs;
    const segment = this.#segment(Math.max(0, this.#segments.countUpTo(FROM_SECONDS, seconds) - 1));
    const length = segment.toSeconds - segment.fromSeconds;
    const share = length === 0 ? 1 : Math.min(1, Math.max(0, (seconds - segment.fromSeconds) / length));
    return segment.fromUs + share * (segment.toUs - segment.fromUs);
  }

  segmentAt(us: number): PaceSegment | undefined {
    const row = this.#segments.countUpTo(FROM_US, us) - 1;
    const segment = row < 0 ? undefined : this.#segment(row);
    return segment === undefined || us > segment.toUs ? undefined : segment;
  }

  /** Quiet spans that are passed over, for the ⏩ marks. */
  skips(): readonly PaceSegment[] {
    return this.#skipped;
  }
}

/** 100 µs last 0.04 s, 1 ms 0.12 s, 100 ms 0.36 s; each named step at least 0.05 s; never more than 0.6 s. */
function workSeconds(lengthInUs: number, events: number): number {
  const byLength = 0.12 * Math.log10(1 + lengthInUs / 100);
  return Math.min(WORK_MAX_IN_SECONDS, Math.max(byLength, events * STEP_OF_WORK_IN_SECONDS));
}
