import type { TraceWindow } from '../../trace/trace-window.ts';
import { federationMessagesInSecond, type Message, messagesInSecond, SECOND_IN_US } from './messages.ts';

const CACHED_SECONDS_MAX = 120;

interface Entry {
  readonly messages: readonly Message[];
  readonly cuts: number;
  /** The trace version it was read from, or null if the second was complete. */
  readonly version: number | null;
}

/** Caches the messages of each second, because they are read in every frame. */
export class MessageLog {
  readonly #trace: TraceWindow;
  readonly #federation: TraceWindow;
  readonly #focus: string;
  readonly #seconds = new Map<number, Entry>();

  /** `federation` is the trace of all clusters and `focus` the one shown; both are empty for a single cluster. */
  constructor(trace: TraceWindow, federation: TraceWindow, focus: string) {
    this.#trace = trace;
    this.#federation = federation;
    this.#focus = focus;
  }

  /** Returns the same array until the trace changes in that second. */
  inSecond(second: number): readonly Message[] {
    const { cuts, version, frontierUs } = this.#trace;
    const known = this.#seconds.get(second);
    if (known?.cuts === cuts && (known.version ?? version) === version) return known.messages;
    if (this.#seconds.size > CACHED_SECONDS_MAX) this.#seconds.clear();
    const messages = [
      ...messagesInSecond(this.#trace, second),
      ...federationMessagesInSecond(this.#federation, second, this.#focus),
    ];
    const isComplete = frontierUs >= (second + 1) * SECOND_IN_US;
    this.#seconds.set(second, { messages, cuts, version: isComplete ? null : version });
    return messages;
  }
}
