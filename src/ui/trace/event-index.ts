import type { EventId } from '../../protocol/ids.ts';
import type { TraceEvent } from '../../protocol/trace.ts';

const FIRST_CAPACITY = 1024;

function widened<T extends Int32Array | Uint8Array>(from: T, length: number): T {
  if (length <= from.length) return from;
  const wider = new (from.constructor as new (size: number) => T)(
    Math.max(length, Math.ceil(from.length * 1.5)),
  );
  wider.set(from);
  return wider;
}

/**
 * Events by id, with their share of a full hop, and what each has caused. Ids count up from 1, so that lists can be chains of numbers: half a million small lists would take more
 * room than the events themselves.
 */
export class EventIndex {
  readonly #events: (TraceEvent | undefined)[] = [];
  /** By id: the newest of its effects, and of each effect the one before it; 0 = there is none. */
  #newest: Int32Array = new Int32Array(FIRST_CAPACITY);
  #older: Int32Array = new Int32Array(FIRST_CAPACITY);
  /** In hundredths. */
  #shares: Uint8Array = new Uint8Array(FIRST_CAPACITY);

  get(id: EventId): TraceEvent | undefined {
    return this.#events[id];
  }

  /** 1 for events that are not here. */
  shareOf(id: EventId): number {
    return this.#events[id] === undefined ? 1 : (this.#shares[id] as number) / 100;
  }

  add(event: TraceEvent, share = 1): void {
    const { id, cause } = event;
    this.#events[id] = event;
    this.#newest = widened(this.#newest, id + 1);
    this.#older = widened(this.#older, id + 1);
    this.#shares = widened(this.#shares, id + 1);
    this.#shares[id] = Math.round(share * 100);
    this.#newest[id] = 0;
    if (cause === 0) return;
    this.#older[id] = this.#newest[cause] as number;
    this.#newest[cause] = id;
  }

  /** What an event has caused directly, oldest first. */
  effectsOf(id: EventId): TraceEvent[] {
    const found: TraceEvent[] = [];
    for (let effect = this.#newest[id] ?? 0; effect > 0; effect = this.#older[effect] as number)
      found.push(this.#events[effect] as TraceEvent);
    return found.reverse();
  }

  /** Forgets events, which have to be the newest. */
  drop(events: readonly TraceEvent[]): void {
    for (const { id } of events) this.#events[id] = undefined;
    for (const { cause } of events) {
      let effect = this.#newest[cause] as number;
      while (effect > 0 && this.#events[effect] === undefined) effect = this.#older[effect] as number;
      this.#newest[cause] = effect;
    }
    while (this.#events.length > 0 && this.#events.at(-1) === undefined) this.#events.pop();
  }
}
