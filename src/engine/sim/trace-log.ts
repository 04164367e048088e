import { Hasher, type Hash64, hashToHex } from '../../base/hashing/hash.ts';
import { must } from '../../base/assert.ts';
import type { EventId, PartId } from '../../protocol/ids.ts';
import type { RecordedReason } from '../../protocol/reason.ts';
import type { HopEvent, ObjectEvent, TraceEvent } from '../../protocol/trace.ts';
import { EMPTY_SUMMARY, type TraceContent } from '../../protocol/trace-summary.ts';
import type { ObjectAt } from '../../protocol/update.ts';
import type { PhaseRequest } from './part.ts';
import type { DeliverItem } from './queue-item.ts';
import { PAGE_SIZE, type RareEvent, type HopMetadata, TracePage } from './trace-page.ts';

/**
 * The events of a branch in order, with a rolling hash. The event with id n is at index n − 1. Payloads (a
 * hop's body, an object) are kept by reference. Events that a replay produces again are numbered and hashed,
 * but not stored twice. Old events can be dropped; `Timeline` recomputes them.
 */
export class TraceLog {
  /** The index of the oldest event that is still stored. */
  first = 0;
  /** The summary of the events before `first`. Empty if the branch has no summarizer. */
  earlier: TraceContent = EMPTY_SUMMARY;
  /** Reasons are not numbered, because saved actions refer to event ids. These go with the next event. */
  pendingReasons: readonly RecordedReason[] | undefined;
  /** Begins with the page of `first`. Full pages never change, and branches share them. */
  private pages: TracePage[] = [];
  private stored = 0;
  /** Where an event stands for a moment that a replay makes again. */
  private passing: TracePage | undefined;
  private count = 0;
  /** Hash of the first `hashed` events; what follows up to `count` is stored and still to be mixed in. */
  private hasher = new Hasher();
  private hashed = 0;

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

  explain(reason: RecordedReason): void {
    this.pendingReasons = [...(this.pendingReasons ?? []), reason];
  }

  /** The Reasons that were recorded between an event and the one before it. */
  reasonsOf(id: EventId): readonly RecordedReason[] | undefined {
    return this.has(id - 1) ? this.pageAt(id - 1).reasons.get((id - 1) % PAGE_SIZE) : undefined;
  }

  private pageOfNext(): TracePage {
    if (this.count < this.stored) return (this.passing ??= new TracePage());
    if (this.pageIndexOf(this.count) === this.pages.length) this.pages.push(new TracePage());
    return this.pageAt(this.count);
  }

  private added(): EventId {
    const id = this.count + 1;
    if (this.pendingReasons !== undefined) {
      if (id > this.stored) this.pageAt(this.count).reasons.set(this.count % PAGE_SIZE, this.pendingReasons);
      this.pendingReasons = undefined;
    }
    if (id > this.stored) this.stored = id;
    else this.mixAgain();
    this.count = id;
    return id;
  }

  private pageAt(place: number): TracePage {
    return this.pages[this.pageIndexOf(place)] as TracePage;
  }

  private pageIndexOf(place: number): number {
    return Math.floor(place / PAGE_SIZE) - Math.floor(this.first / PAGE_SIZE);
  }

  private has(place: number): boolean {
    return place >= this.first && place < this.stored;
  }

  /** The index after the last stored event. After going back, it may be greater than `length`. */
  get size(): number {
    return this.stored;
  }

  /** The event at a place, from 0 on. */
  at(place: number): TraceEvent | undefined {
    return this.has(place) ? this.pageAt(place).eventAt(place % PAGE_SIZE, place + 1) : undefined;
  }

  /** All stored events, or those from a place on. */
  events(from = this.first): readonly TraceEvent[] {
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

  /** The last version of an object that was written before an index. Its `object` is null after a deletion. */
  objectBefore(key: string, place: number): ObjectAt | undefined {
    for (let i = place - 1; i >= this.first; i -= 1) {
      const event = this.rareAt(i);
      if (event?.kind === 'object' && event.key === key) return this.versionOf(event);
    }
    return this.earlier.objects.findLast((version) => version.key === key);
  }

  /** The writes of API objects, oldest first. Of the dropped ones, only those that a summary keeps. */
  objectWrites(): readonly ObjectAt[] {
    const writes = [...this.earlier.objects];
    for (let place = this.first; place < this.count; place += 1) {
      const event = this.rareAt(place);
      if (event?.kind === 'object') writes.push(this.versionOf(event));
    }
    return writes;
  }

  versionOf({ id, atUs, key, verb }: ObjectEvent): ObjectAt {
    return { atUs, key, object: verb === 'DELETED' ? null : this.payloadOf(id) };
  }

  /** Moves to an index, with the hash up to there. Later events stay until `drop`, for a replay to pass over. */
  goTo(length: number, hash: Hash64): void {
    this.count = length;
    this.hashed = length;
    this.hasher = new Hasher(hash);
  }

  /** Drops the events after the present length. */
  drop(): void {
    this.pages = this.pagesUpToNow();
    this.stored = this.count;
  }

  /** Drops the events before an index. `earlier` is their summary. */
  dropBefore(place: number, earlier: TraceContent): void {
    if (place < this.first) return;
    this.catchUp();
    this.pages = this.pages.slice(this.pageIndexOf(place));
    this.first = place;
    this.earlier = earlier;
  }

  /** Drops all events, and continues at an index. */
  restart(length: number, hash: Hash64, earlier: TraceContent): void {
    this.pages = length % PAGE_SIZE === 0 ? [] : [new TracePage()];
    this.first = length;
    this.stored = length;
    this.earlier = earlier;
    this.goTo(length, hash);
  }

  /** A separate trace that shares all events up to now. */
  fork(): TraceLog {
    const copy = new TraceLog();
    copy.restart(this.first, this.hash(), this.earlier);
    copy.pages = this.pagesUpToNow();
    copy.stored = this.count;
    copy.goTo(this.count, this.hash());
    return copy;
  }

  /** A fork that holds no code, so that it can be encoded. */
  toPortable(): TraceLog {
    const copy = this.fork();
    copy.pages = copy.pages.map((page) => page.withLabelTexts());
    return copy;
  }

  /** The full pages, and a copy of the one that is still being written. */
  private pagesUpToNow(): TracePage[] {
    const pages = this.pages.slice(0, this.pageIndexOf(this.count));
    const rest = this.count % PAGE_SIZE;
    if (rest > 0) pages.push(new TracePage(this.pageAt(this.count), rest));
    return pages;
  }

  /** The hash of all events before the present instant, including dropped ones. */
  hash(): Hash64 {
    this.catchUp();
    return this.hasher.value();
  }

  /** The same as 16 hex digits. */
  hashText(): string {
    return hashToHex(this.hash());
  }

  private catchUp(): void {
    for (; this.hashed < this.count; this.hashed += 1)
      this.pageAt(this.hashed).mixInto(this.hasher, this.hashed % PAGE_SIZE);
  }

  /** Hashes the replayed event and not the stored one, so that a replay that differs has another hash. */
  private mixAgain(): void {
    this.catchUp();
    (this.passing as TracePage).mixInto(this.hasher, this.count % PAGE_SIZE);
    this.hashed += 1;
  }
}
