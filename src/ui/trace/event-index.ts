import type { EventId } from '../../protocol/ids.ts';
import type { TraceEvent } from '../../protocol/trace.ts';

const NONE = -1;

/**
 * Events by id, with their share of playback time and their effects. The effects of an event are a linked
 * list of row numbers, because a small array for each would take more memory than the events themselves.
 */
export class EventIndex {
  readonly #rows = new Map<EventId, number>();
  /** By cause, which need not be in the index. */
  readonly #newestEffects = new Map<EventId, number>();
  readonly #events: TraceEvent[] = [];
  readonly #olderEffects: number[] = [];
  /** In hundredths. */
  readonly #shares: number[] = [];

  get(id: EventId): TraceEvent | undefined {
    const row = this.#rows.get(id);
    return row === undefined ? undefined : this.#events[row];
  }

  /** 1 for events that are not here. */
  shareOf(id: EventId): number {
    const row = this.#rows.get(id);
    return row === undefined ? 1 : (this.#shares[row] as number) / 100;
  }

  add(event: TraceEvent, share = 1): void {
    const row = this.#events.push(event) - 1;
    this.#rows.set(event.id, row);
    this.#shares.push(Math.round(share * 100));
    this.#olderEffects.push(this.#newestEffects.get(event.cause) ?? NONE);
    if (event.cause !== 0) this.#newestEffects.set(event.cause, row);
  }

  /** What an event has caused directly, oldest first. */
  effectsOf(id: EventId): TraceEvent[] {
    const found: TraceEvent[] = [];
    for (let row = this.#newestEffects.get(id) ?? NONE; row !== NONE; row = this.#olderEffects[row] as number)
      found.push(this.#events[row] as TraceEvent);
    return found.reverse();
  }

  /** Keeps only the first `count` events that were added. */
  truncate(count: number): void {
    if (count === 0) {
      this.#rows.clear();
      this.#newestEffects.clear();
    } else for (let row = this.#events.length - 1; row >= count; row -= 1) this.#unlink(row);
    for (const column of [this.#events, this.#olderEffects, this.#shares]) column.length = count;
  }

  #unlink(row: number): void {
    const { id, cause } = this.#events[row] as TraceEvent;
    const older = this.#olderEffects[row] as number;
    this.#rows.delete(id);
    if (older === NONE) this.#newestEffects.delete(cause);
    else this.#newestEffects.set(cause, older);
  }
}
