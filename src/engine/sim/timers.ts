/** So many names of timers that are over may stay beside those that count. */
const SPARE = 16;

/**
 * One part's timers: for each name the sequence number of the queue entry that counts. Most names come again at once, and a table that loses and gains an entry
 * all the time is built anew all the time; so a name that is over stays for a while, with the number 0.
 */
export class Timers {
  private readonly byName = new Map<string, { sequence: number }>();
  private armed = 0;

  /** Gives back the number that counted before, or 0. */
  set(name: string, sequence: number): number {
    const slot = this.byName.get(name);
    const before = slot?.sequence ?? 0;
    if (before === 0) this.armed += 1;
    if (slot !== undefined) slot.sequence = sequence;
    else {
      if (this.byName.size > 2 * this.armed + SPARE) this.sweep();
      this.byName.set(name, { sequence });
    }
    return before;
  }

  /** Gives back the number that counted, or 0. */
  unset(name: string): number {
    const slot = this.byName.get(name);
    if (slot === undefined || slot.sequence === 0) return 0;
    const { sequence } = slot;
    slot.sequence = 0;
    this.armed -= 1;
    return sequence;
  }

  sequences(): readonly number[] {
    return [...this.byName.values()].map(({ sequence }) => sequence).filter((sequence) => sequence !== 0);
  }

  clear(): void {
    this.byName.clear();
    this.armed = 0;
  }

  private sweep(): void {
    for (const [name, { sequence }] of this.byName) if (sequence === 0) this.byName.delete(name);
  }
}
