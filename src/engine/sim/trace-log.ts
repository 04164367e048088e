import { fnv1a32, HASH_START, Hasher, type Hash64, hashToHex } from '../../base/hashing/hash.ts';
import { must } from '../../base/assert.ts';
import type { EventId, PartId } from '../../protocol/ids.ts';
import type { HopEvent, TraceEvent } from '../../protocol/trace.ts';
import type { PhaseRequest } from './part.ts';
import type { DeliverItem } from './queue-item.ts';
import { PAGE_SIZE, type RareEvent, type HopMetadata, TracePage } from './trace-page.ts';

/** Places where the hash is remembered lie at most this far apart once it has passed there. */
const HASH_KEPT_EVERY = 4096;

/** The hash of the first `length` events. */
interface HashedUpTo {
  readonly length: number;
  readonly hash: Hash64;
}

const KIND_CODE = { hop: 1, phase: 2, object: 3, log: 4, note: 5 } as const;

/**
 * Everything that happened, in order, with a rolling hash over it. The event with id n stands at index n − 1; hops and phases stand in columns and are made
 * into events when they are asked for. What an event carries (a hop's body, an object) is kept by reference; it never crosses the wall
 * unasked. What a replay makes again is numbered and hashed but not stored: it is already there. New events are hashed only when somebody asks for
 * the hash: most runs never do, and it would cost them a twentieth of their time.
 */
export class TraceLog {
  /** Full pages never change, and branches share them. */
  private pages: TracePage[] = [];
  private stored = 0;
  /** Where an event stands for a moment that a replay makes again. */
  private passing: TracePage | undefined;
  private count = 0;
  /** Hash of the first `hashed` events; what follows up to `count` is stored and still to be mixed in. */
  private hasher = new Hasher();
  private hashed = 0;
  private kept: readonly HashedUpTo[] = [{ length: 0, hash: HASH_START }];

  /** How many events lie before the present instant. */
  get length(): number {
    return this.count;
  }

  /** Id that the next event will get. */
  nextId(): EventId {
    return this.count + 1;
  }

  add(event: RareEvent, payload: unknown): EventId {
    this.pageOfNext().setRare(this.count % PAGE_SIZE, event, payload);
    return this.added();
  }

  /** A message leaves. */
  addHop(item: DeliverItem, from: PartId, to: PartId, sent: HopMetadata): EventId {
    this.pageOfNext().setHop(this.count % PAGE_SIZE, item, from, to, sent);
    return this.added();
  }

  addPhase(phase: PhaseRequest, part: PartId, atUs: number, cause: EventId, background: boolean): EventId {
    this.pageOfNext().setPhase(this.count % PAGE_SIZE, phase, part, atUs, cause, background);
    return this.added();
  }

  private pageOfNext(): TracePage {
    if (this.count < this.stored) return (this.passing ??= new TracePage());
    if (this.count === this.pages.length * PAGE_SIZE) this.pages.push(new TracePage());
    return this.pageAt(this.count);
  }

  private added(): EventId {
    const id = this.count + 1;
    if (id > this.stored) this.stored = id;
    else this.mixAgain((this.passing as TracePage).eventAt(this.count % PAGE_SIZE, id));
    this.count = id;
    return id;
  }

  private pageAt(place: number): TracePage {
    return this.pages[Math.floor(place / PAGE_SIZE)] as TracePage;
  }

  private has(place: number): boolean {
    return place >= 0 && place < this.stored;
  }

  /** How many events are stored. After going back there may be more of them than lie before the present instant. */
  get size(): number {
    return this.stored;
  }

  /** The event at a place, from 0 on. */
  at(place: number): TraceEvent | undefined {
    return this.has(place) ? this.pageAt(place).eventAt(place % PAGE_SIZE, place + 1) : undefined;
  }

  /** All stored events, or those from a place on. */
  events(from = 0): readonly TraceEvent[] {
    return Array.from({ length: this.size - from }, (_, i) => this.at(from + i) as TraceEvent);
  }

  /** Like `at`, but only for what is no hop: looks for the few among the many. */
  otherAt(place: number): Exclude<TraceEvent, HopEvent> | null {
    if (!this.has(place) || this.pageAt(place).isHop(place % PAGE_SIZE)) return null;
    return this.at(place) as Exclude<TraceEvent, HopEvent>;
  }

  /** The same for what is no phase either, at less cost. */
  rareAt(place: number): RareEvent | null {
    return this.has(place) ? this.pageAt(place).rareAt(place % PAGE_SIZE) : null;
  }

  payloadOf(id: EventId): unknown {
    return this.has(id - 1) ? this.pageAt(id - 1).payloadAt((id - 1) % PAGE_SIZE) : undefined;
  }

  eventOf(id: EventId): TraceEvent {
    return must(this.at(id - 1), 'an event that is named is in the trace');
  }

  /** Goes to a place among the stored events. Those behind it stay until `drop` (a replay will pass over them again). */
  goTo(length: number): void {
    this.count = length;
    if (this.hashed > length) this.hashFrom(length);
  }

  /** Forgets stored events behind the present length: the future is open again. */
  drop(): void {
    this.pages = this.pagesUpToNow();
    this.stored = this.count;
    this.kept = this.kept.filter((kept) => kept.length <= this.count);
  }

  /** A trace of its own that shares all events up to now. */
  fork(): TraceLog {
    const copy = new TraceLog();
    copy.pages = this.pagesUpToNow();
    copy.stored = this.count;
    copy.kept = this.kept.filter((kept) => kept.length <= this.count);
    copy.count = this.count;
    copy.hashFrom(this.count);
    return copy;
  }

  /** The full pages, and a copy of the one that is still written on. */
  private pagesUpToNow(): TracePage[] {
    const pages = this.pages.slice(0, Math.floor(this.count / PAGE_SIZE));
    const rest = this.count % PAGE_SIZE;
    if (rest > 0) pages.push(new TracePage(this.pageAt(this.count), rest));
    return pages;
  }

  /** Hash of all events before the present instant, as 16 hex digits. */
  hashText(): string {
    this.catchUp();
    return hashToHex(this.hasher.value());
  }

  /** Takes the last remembered hash that is not behind `length`. */
  private hashFrom(length: number): void {
    const from = must(
      this.kept.findLast((kept) => kept.length <= length),
      'the hash of no events is remembered',
    );
    this.hasher = new Hasher(from.hash);
    this.hashed = from.length;
  }

  /** Mixes in what was stored since the hash was last asked for. */
  private catchUp(): void {
    for (; this.hashed < this.count; this.hashed += 1) {
      if (this.hashed % HASH_KEPT_EVERY === 0) this.keepHash();
      this.mix(this.eventOf(this.hashed + 1));
    }
  }

  /** An event that a replay made again counts as it is now: a run that came out differently has another hash. */
  private mixAgain(event: TraceEvent): void {
    if (this.hashed < this.count) {
      this.catchUp();
      this.keepHash();
    }
    this.mix(event);
    this.hashed += 1;
  }

  private keepHash(): void {
    const { hashed } = this;
    const after = this.kept.findLastIndex((kept) => kept.length <= hashed);
    if (this.kept[after]?.length === hashed) return;
    this.kept = this.kept.toSpliced(after + 1, 0, { length: hashed, hash: this.hasher.value() });
  }

  private name(text: string): void {
    this.hasher.int(fnv1a32(text));
  }

  private mix(event: TraceEvent): void {
    const h = this.hasher;
    h.int(KIND_CODE[event.kind]);
    h.long(event.atUs);
    h.int(event.cause);
    if (event.kind === 'hop') {
      h.long(event.dueAtUs);
      this.name(event.from);
      this.name(event.to);
      this.name(event.verb);
      h.text(event.label);
      h.int(event.exchange);
    } else if (event.kind === 'phase') {
      this.name(event.part);
      h.text(event.subject);
      this.name(event.to);
      h.long(event.untilUs ?? 0);
    } else if (event.kind === 'object') {
      this.name(event.verb);
      h.text(event.key);
      h.int(event.resourceVersion);
    } else if (event.kind === 'log') {
      h.text(event.source);
      h.text(event.text);
    } else {
      this.name(event.part);
      this.name(event.code);
      h.int(event.of);
    }
  }
}
