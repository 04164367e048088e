/** Samples the events that are sent to the page when there are too many requests to show. */
import { named } from '../../base/graph/named-values.ts';
import type { EventId, PartId } from '../../protocol/ids.ts';
import type { NoteEvent, TraceEvent } from '../../protocol/trace.ts';
import type { TraceUpdate } from '../../protocol/update.ts';
import type { Simulator } from '../../engine/world/world.ts';

/** The part that stands for all people outside the cluster. */
const CLIENTS: PartId = 'clients';
/** Of more requests a second a sample of this size is told, each with all its messages: a map has no room for more, and those who ask and answer count them all. */
const SAMPLED_PER_SECOND = 40;
/** Spreads numbers that follow each other evenly (Knuth, TAOCP 6.4). */
const SPREAD = 2_654_435_761;
const FIRST_WORDS = 1024;

/** From a place in the trace on, one in so many requests from outside is told. */
interface Rate {
  readonly place: number;
  readonly step: number;
}

/**
 * Which events of a branch the page is told of unasked. Of a thousand requests a second it could show a few: the others, with all that they cause on the network
 * and in containers, stay here until somebody looks closely. The same ones are told in every run.
 */
export class EventSampler {
  /** A bit for each event that is left out. */
  private bits = new Uint32Array(FIRST_WORDS);
  private seen = 0;
  private rates: Rate[] = [];

  /** The indexes of the events in a range that are sent, in order. */
  places({ trace }: Simulator, from: number, to: number): readonly number[] {
    for (; this.seen < to; this.seen += 1) this.judge(trace.eventOf(this.seen + 1));
    const told: number[] = [];
    for (let place = from; place < to; place += 1) if (!this.isLeftOut(place + 1)) told.push(place);
    return told;
  }

  /** From when to when events between two places were left out; undefined when none was. */
  spanOfLeftOut({ trace }: Simulator, from: number, to: number): TraceUpdate['sampled'] {
    let first = from;
    let last = to - 1;
    while (first < to && !this.isLeftOut(first + 1)) first += 1;
    while (last > first && !this.isLeftOut(last + 1)) last -= 1;
    if (first >= to) return undefined;
    return { fromUs: trace.eventOf(first + 1).atUs, toUs: trace.eventOf(last + 1).atUs };
  }

  /** False for events that were not judged yet. */
  isLeftOut(id: EventId): boolean {
    const place = id - 1;
    return place >= 0 && (((this.bits[place >> 5] ?? 0) >>> (place & 31)) & 1) === 1;
  }

  /** Only the first `length` events are still there. */
  cut(length: number): void {
    if (length >= this.seen) return;
    this.seen = length;
    const word = length >> 5;
    this.bits[word] = (this.bits[word] as number) & ((1 << (length & 31)) - 1);
    this.bits.fill(0, word + 1);
    this.rates = this.rates.filter(({ place }) => place < length);
  }

  fork(): EventSampler {
    const copy = new EventSampler();
    copy.bits = this.bits.slice();
    copy.seen = this.seen;
    copy.rates = this.rates.slice();
    return copy;
  }

  private judge(event: TraceEvent): void {
    if (event.kind === 'note' && event.part === CLIENTS) this.heed(event);
    if (!this.leavesOut(event)) return;
    const place = event.id - 1;
    const word = place >> 5;
    if (word >= this.bits.length) {
      const wider = new Uint32Array(Math.max(word + 1, this.bits.length * 2));
      wider.set(this.bits);
      this.bits = wider;
    }
    this.bits[word] = (this.bits[word] as number) | (1 << (place & 31));
  }

  /** People outside begin to send something else, or stop. */
  private heed({ id, code, params }: NoteEvent): void {
    if (code !== 'root.action') return;
    const perSecond = Number.parseInt(String(params['line'] ?? '0'), 10);
    this.rates.push({ place: id - 1, step: Math.ceil(perSecond / SAMPLED_PER_SECOND) });
  }

  private leavesOut(event: TraceEvent): boolean {
    switch (event.kind) {
      case 'note':
        return this.isOtherRequest(event) || this.isLeftOut(event.of);
      case 'hop':
        return (event.wire === 'packet' || event.wire === 'syscall') && this.isLeftOut(event.cause);
      case 'log':
        return this.isLeftOut(event.cause);
      default:
        return false;
    }
  }

  /** The beginning of a request that does not belong to the sample. */
  private isOtherRequest({ id, part, code, params }: NoteEvent): boolean {
    if (part !== CLIENTS || code !== 'root.timer' || params['timer'] !== 'request') return false;
    const step = this.rates.at(-1)?.step ?? 1;
    return step > 1 && (Math.imul(id, SPREAD) >>> 0) % step !== 0;
  }
}

named('EventSampler', EventSampler.prototype);
