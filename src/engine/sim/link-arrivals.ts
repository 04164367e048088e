/** The latest arrival time on each directed link, which keeps messages on a link in order. */
import type { Wire } from '../../protocol/ids.ts';
import { numberOfWire, WIRES_MAX } from './wire-number.ts';

/**
 * The last arrival on each directed link that was ever used, so that one connection never reorders. Links get a lane as they come into use and never give it up:
 * the numbers of lanes are no part of the state.
 */
export class LinkArrivals {
  /** By sender, then by receiver and wire. */
  private bySender: (Map<number, number> | undefined)[] = [];
  private count = 0;
  private lastDue = new Float64Array(64);

  /** The instant at which a message arrives that would take until `dueUs` alone: never before the one ahead of it. */
  inOrder(from: number, to: number, wire: Wire, dueUs: number): number {
    const end = to * WIRES_MAX + numberOfWire(wire);
    const lane = this.bySender[from]?.get(end) ?? this.open(from, end);
    const arrivesAtUs = Math.max(dueUs, this.lastDue[lane] as number);
    this.lastDue[lane] = arrivesAtUs;
    return arrivesAtUs;
  }

  private open(from: number, end: number): number {
    while (this.bySender.length <= from) this.bySender.push(undefined);
    (this.bySender[from] ??= new Map()).set(end, this.count);
    if (this.count === this.lastDue.length) this.load(this.lastDue, 2 * this.count);
    this.count += 1;
    return this.count - 1;
  }

  /** The last arrivals by lane: what `load` takes. */
  save(): Float64Array {
    return this.lastDue.slice(0, this.count);
  }

  load(saved: Float64Array, room = this.lastDue.length): void {
    this.lastDue = new Float64Array(Math.max(room, saved.length));
    this.lastDue.set(saved);
  }

  /** What `save` returned, as triples that do not depend on lanes: sender, receiver with wire, last arrival. */
  toPortable(saved: Float64Array): Float64Array {
    const triples: number[] = [];
    for (const [from, own] of this.bySender.entries())
      for (const [end, lane] of own ?? [])
        if ((saved[lane] ?? 0) > 0) triples.push(from, end, saved[lane] as number);
    return Float64Array.from(triples);
  }

  /** The inverse of `toPortable`. Opens the lanes that are missing here. */
  fromPortable(triples: Float64Array): Float64Array {
    const saved = new Float64Array(this.count + triples.length / 3);
    for (let i = 0; i < triples.length; i += 3) {
      const [from, end] = [triples[i] as number, triples[i + 1] as number];
      saved[this.bySender[from]?.get(end) ?? this.open(from, end)] = triples[i + 2] as number;
    }
    return saved.slice(0, this.count);
  }

  /** Lanes of their own with the same numbers, so that what was saved here can be loaded there. */
  fork(): LinkArrivals {
    const copy = new LinkArrivals();
    copy.bySender = this.bySender.map((own) => own && new Map(own));
    copy.count = this.count;
    copy.lastDue = this.lastDue.slice();
    return copy;
  }

  /** Sender, receiver with wire, and last arrival of every link that has carried something, in an order that does not depend on lanes. */
  used(): readonly (readonly number[])[] {
    return this.bySender.flatMap((own, from) =>
      [...(own ?? [])]
        .sort((a, b) => a[0] - b[0])
        .flatMap(([end, lane]) =>
          this.lastDue[lane] === 0 ? [] : [[from, end, this.lastDue[lane] as number]],
        ),
    );
  }
}
