import { fnv1a32, type Hasher } from '../../base/hashing/hash.ts';
import type { EventId, PartId, Wire } from '../../protocol/ids.ts';
import type { RecordedReason } from '../../protocol/reason.ts';
import type { HopEvent, PhaseEvent, TraceEvent } from '../../protocol/trace.ts';
import { type Label, labelText, type PhaseRequest } from './part.ts';
import type { DeliverItem } from './queue-item.ts';
import { numberOfWire, WIRES } from './wire-number.ts';

/** What is kept as an object: writes, notes and lines of logs, one event in twenty. */
export type RareEvent = Exclude<TraceEvent, HopEvent | PhaseEvent>;

/** Events on a page. */
export const PAGE_SIZE = 1024;

const ROLES: readonly HopEvent['role'][] = ['request', 'answer', 'event'];

/** Flags of an event: a hop's wire in four bits and its role in two, then these. */
const BACKGROUND = 64;
const HOP = 128;
const PHASE = 256;

const THINGS = 6;

const KIND_CODE = { hop: 1, phase: 2, object: 3, log: 4, note: 5 } as const;

function mixRare(hasher: Hasher, event: RareEvent): void {
  hasher.int(KIND_CODE[event.kind]);
  hasher.long(event.atUs);
  hasher.int(event.cause);
  if (event.kind === 'object') {
    hasher.int(fnv1a32(event.verb));
    hasher.text(event.key);
    hasher.int(event.resourceVersion);
  } else if (event.kind === 'log') {
    hasher.text(event.source);
    hasher.text(event.text);
  } else {
    hasher.int(fnv1a32(event.part));
    hasher.int(fnv1a32(event.code));
    hasher.int(event.of);
  }
}

/**
 * A block of a trace's events, stored in columns. That takes half the memory of objects and gives the garbage
 * collector less to do.
 */
export class TracePage {
  /** When it happened; when a hop arrives or a phase ends. */
  private readonly times: Float64Array;
  /** Flags, cause, a hop's exchange. */
  private readonly numbers: Int32Array;
  /** What it carries. Then of a hop sender, receiver, verb, label, subject; of a phase part, chart, subject, from, to; of others the event. */
  private readonly things: unknown[];
  /** By row, for the few events that have any. */
  readonly reasons: Map<number, readonly RecordedReason[]>;

  /** An empty page, or one with the first `count` events of another. */
  constructor(other?: TracePage, count = 0) {
    this.times = other?.times.slice() ?? new Float64Array(2 * PAGE_SIZE);
    this.numbers = other?.numbers.slice() ?? new Int32Array(3 * PAGE_SIZE);
    this.things = (other?.things.slice() ?? new Array<unknown>(THINGS * PAGE_SIZE)).fill(
      null,
      THINGS * count,
    );
    this.reasons = new Map([...(other?.reasons ?? [])].filter(([row]) => row < count));
  }

  setHop(row: number, item: DeliverItem, from: PartId, to: PartId, sent: HopMetadata): void {
    const role = item.role === 'event' ? 2 : item.role === 'answer' ? 1 : 0;
    const flags = HOP | numberOfWire(item.wire) | (role << 4) | (item.background ? BACKGROUND : 0);
    this.setNumbers(row, flags, sent.cause, sent.atUs, item.dueUs);
    this.numbers[3 * row + 2] = item.exchange;
    const { things } = this;
    const at = THINGS * row;
    things[at] = item.body;
    things[at + 1] = from;
    things[at + 2] = to;
    things[at + 3] = item.verb;
    things[at + 4] = sent.label;
    things[at + 5] = sent.subject;
  }

  setPhase(
    row: number,
    phase: PhaseRequest,
    part: PartId,
    atUs: number,
    cause: EventId,
    background: boolean,
  ): void {
    this.setNumbers(row, PHASE | (background ? BACKGROUND : 0), cause, atUs, phase.untilUs ?? -1);
    const { things } = this;
    const at = THINGS * row;
    things[at] = phase.data;
    things[at + 1] = part;
    things[at + 2] = phase.chart;
    things[at + 3] = phase.subject;
    things[at + 4] = phase.from;
    things[at + 5] = phase.to;
  }

  setRare(row: number, event: RareEvent, payload: unknown): void {
    this.numbers[3 * row] = 0;
    this.things[THINGS * row] = payload;
    this.things[THINGS * row + 1] = event;
  }

  private setNumbers(row: number, flags: number, cause: EventId, atUs: number, laterUs: number): void {
    this.times[2 * row] = atUs;
    this.times[2 * row + 1] = laterUs;
    this.numbers[3 * row] = flags;
    this.numbers[3 * row + 1] = cause;
  }

  /** A page whose labels are all texts, so that it can be encoded. */
  withLabelTexts(): TracePage {
    const isLazy = (thing: unknown, at: number) => at % THINGS === 4 && typeof thing === 'function';
    if (!this.things.some(isLazy)) return this;
    const copy = new TracePage(this, PAGE_SIZE);
    for (const [at, thing] of this.things.entries())
      if (isLazy(thing, at)) copy.things[at] = labelText(thing as Label, this.things[at - 4]);
    return copy;
  }

  payloadAt(row: number): unknown {
    return this.things[THINGS * row];
  }

  isHop(row: number): boolean {
    return ((this.numbers[3 * row] as number) & HOP) !== 0;
  }

  /** Null where a hop or a phase stands. */
  rareAt(row: number): RareEvent | null {
    return this.numbers[3 * row] === 0 ? (this.things[THINGS * row + 1] as RareEvent) : null;
  }

  eventAt(row: number, id: EventId): TraceEvent {
    return this.rareAt(row) ?? (this.isHop(row) ? this.hopAt(row, id) : this.phaseAt(row, id));
  }

  /** Adds an event to the trace's hash. Every event is hashed, so this reads the columns and builds no object. */
  mixInto(hasher: Hasher, row: number): void {
    const rare = this.rareAt(row);
    if (rare !== null) return mixRare(hasher, rare);
    const { things, numbers, times } = this;
    const at = THINGS * row;
    const isHop = this.isHop(row);
    const laterUs = times[2 * row + 1] as number;
    hasher.int(isHop ? KIND_CODE.hop : KIND_CODE.phase);
    hasher.long(times[2 * row] as number);
    hasher.int(numbers[3 * row + 1] as number);
    if (isHop) {
      hasher.long(laterUs);
      for (let i = 1; i <= 3; i += 1) hasher.int(fnv1a32(things[at + i] as string));
      hasher.text(labelText(things[at + 4] as Label, things[at]));
      hasher.int(numbers[3 * row + 2] as number);
    } else {
      hasher.int(fnv1a32(things[at + 1] as PartId));
      hasher.text(things[at + 3] as string);
      hasher.int(fnv1a32(things[at + 5] as string));
      hasher.long(Math.max(0, laterUs));
    }
  }

  private hopAt(row: number, id: EventId): HopEvent {
    const flags = this.numbers[3 * row] as number;
    const { things } = this;
    const at = THINGS * row;
    return {
      kind: 'hop',
      id,
      atUs: this.times[2 * row] as number,
      cause: this.numbers[3 * row + 1] as number,
      background: (flags & BACKGROUND) !== 0,
      from: things[at + 1] as PartId,
      to: things[at + 2] as PartId,
      wire: WIRES[flags & 15] as Wire,
      verb: things[at + 3] as string,
      label: labelText(things[at + 4] as Label, things[at]),
      dueAtUs: this.times[2 * row + 1] as number,
      role: ROLES[(flags >> 4) & 3] as HopEvent['role'],
      exchange: this.numbers[3 * row + 2] as number,
      subject: things[at + 5] as string,
      sizeInBytes: 0,
    };
  }

  private phaseAt(row: number, id: EventId): PhaseEvent {
    const untilUs = this.times[2 * row + 1] as number;
    const { things } = this;
    const at = THINGS * row;
    return {
      kind: 'phase',
      id,
      atUs: this.times[2 * row] as number,
      cause: this.numbers[3 * row + 1] as number,
      background: ((this.numbers[3 * row] as number) & BACKGROUND) !== 0,
      part: things[at + 1] as PartId,
      chart: things[at + 2] as string,
      subject: things[at + 3] as string,
      from: things[at + 4] as string,
      to: things[at + 5] as string,
      untilUs: untilUs < 0 ? undefined : untilUs,
      data: things[at],
    };
  }
}

/** What the trace says of a message beside what travels. */
export interface HopMetadata {
  readonly atUs: number;
  readonly cause: EventId;
  readonly label: Label;
  readonly subject: string;
}
