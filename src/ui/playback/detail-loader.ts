/** Fetches the unsampled requests around the playhead while playback is paused or slow. */
import type { EventId } from '../../protocol/ids.ts';
import type { UnsampledSpan } from '../../protocol/update.ts';
import type { Playhead } from './playhead.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

/** What is asked for around the playhead: at a thousandth of true time it lasts a minute. */
const BEFORE_IN_US = 20_000;
const AHEAD_IN_US = 60_000;
/** With less than this ahead the next span is asked for. */
const LEFT_IN_US = 15_000;
/** Share of true time below which a person can follow one request. */
export const DETAIL_BELOW_SPEED = 0.01;

interface CloserLookOptions {
  readonly trace: TraceWindow;
  readonly playhead: Playhead;
  /** The message that is opened, or 0. */
  readonly opened: () => EventId;
  /** Asks the engine for a span, and for all of one request. */
  readonly ask: (fromUs: number, toUs: number, about: EventId) => void;
}

/**
 * Of very many requests a second the page is told a sample. Where time stands, or runs slowly enough to follow a single one, all of them are fetched for a short
 * span around the playhead; as soon as it runs fast again they are let go.
 */
export class TrafficDetailLoader {
  readonly #options: CloserLookOptions;
  /** Where the playhead was when a span was asked for that has not come yet. */
  #askedAtUs: number | null = null;
  /** What the engine could not tell last: it is not asked again for the same. */
  #nothingAt = '';
  /** The message that was opened when it was asked last. */
  #soughtId: EventId = 0;

  constructor(options: CloserLookOptions) {
    this.#options = options;
  }

  /** Looks whether something is to be fetched, or let go. */
  follow(): void {
    const { trace, playhead } = this.#options;
    if (!this.#isClose()) {
      if (trace.closeSpan !== null && this.#options.opened() === 0) trace.lookClosely(null);
      return;
    }
    if (this.#askedAtUs !== null || !this.#isMissing(playhead.us, 1)) return;
    this.#askFor(playhead.us);
  }

  /** True when messages behind or before an instant are still to be fetched; then they are on their way. */
  fetches(us: number, direction: 1 | -1): boolean {
    if (!this.#isMissing(us, direction)) return false;
    if (this.#askedAtUs === null) this.#askFor(us);
    return true;
  }

  /** The engine answered. */
  came(closeUp: UnsampledSpan | null): void {
    const askedAtUs = this.#askedAtUs;
    this.#askedAtUs = null;
    if (closeUp === null) this.#nothingAt = this.#stateAt(askedAtUs ?? 0);
    else if (closeUp.branch === this.#options.trace.branch) this.#options.trace.lookClosely(closeUp);
  }

  /** What was asked for belongs to a future or a branch that is gone. */
  forget(): void {
    this.#askedAtUs = null;
    this.#nothingAt = '';
    this.#soughtId = 0;
  }

  /** At human pace the sample is followed, one request after the other: the time between two of them goes by too fast for an eye. */
  #isClose(): boolean {
    const { playing, isLive, speed } = this.#options.playhead;
    return !playing || (isLive && speed < DETAIL_BELOW_SPEED);
  }

  #isMissing(us: number, direction: 1 | -1): boolean {
    const { trace } = this.#options;
    const opened = this.#options.opened();
    // Who comes by a link may have a message open that was never told here.
    if (opened > 0 && opened !== this.#soughtId && trace.eventById(opened) === undefined) return true;
    if (!trace.isSampledAt(us) || this.#nothingAt === this.#stateAt(us)) return false;
    const span = trace.closeSpan;
    if (span === null || us < span.fromUs || us > span.toUs) return true;
    const left = direction === 1 ? span.toUs - us : us - span.fromUs;
    const isAtEnd = direction === 1 ? span.toUs >= trace.frontierUs : span.fromUs === 0;
    return left < LEFT_IN_US && !isAtEnd;
  }

  #askFor(us: number): void {
    this.#askedAtUs = us;
    this.#soughtId = this.#options.opened();
    this.#options.ask(
      Math.max(0, Math.floor(us - BEFORE_IN_US)),
      Math.ceil(us + AHEAD_IN_US),
      this.#soughtId,
    );
  }

  #stateAt(us: number): string {
    return `${Math.floor(us)} ${this.#options.trace.frontierUs}`;
  }
}
