import { sizeOnWire } from './wire-size.ts';
import type { TraceEvent } from '../protocol/trace.ts';
import { jsonChange } from '../base/json-change.ts';
import { PackedList } from '../base/packed-list.ts';
import type { Face } from '../protocol/face.ts';
import type { FaceChangeAt, FaultsAt, ObjectAt } from '../protocol/update.ts';
import type { Kernel, World } from '../engine/world/world.ts';
import { BusyFaces } from './busy-faces.ts';
import { faceOf } from './face-of.ts';
import { Sample } from './sample.ts';

/** What one branch has to tell the page, and how much of it was told. Faces and objects are kept for branches that are shown again. */
export class Recorder {
  /** Changes that were told are packed: of all that is kept for a branch they would take the most room. */
  private faces = new PackedList<FaceChangeAt>();
  private objects: ObjectAt[] = [];
  private faults: FaultsAt[] = [{ atUs: 0, faults: [] }];
  private told = { events: 0, faces: 0, objects: 0, faults: 0 };
  private seenEvents = 0;
  private readonly lastFace = new Map<string, Face>();
  /** The newest entry of `faces` and what its part looked like before: within one instant a face is drawn anew. */
  private newest: { readonly place: number; readonly before: Face | undefined } | null = null;
  private readonly busy = new BusyFaces();
  private sample = new Sample();

  constructor(objects: World['objects'] = []) {
    this.objects = objects.map(([key, object]) => ({ atUs: 0, key, object }));
  }

  /** After each step: draws the faces of the parts that changed. */
  look(kernel: Kernel): void {
    for (const index of this.busy.due(kernel.nowUs)) this.drawFace(kernel, index);
    if (kernel.touched.size > 0) this.settle(kernel);
  }

  /** Draws the faces of all parts that changed, but for those of busy parts that can wait. */
  settle(kernel: Kernel): void {
    for (const index of kernel.touched)
      if (!this.busy.waits(index, kernel.partAt(index).kind, kernel.nowUs)) this.drawFace(kernel, index);
    kernel.touched.clear();
    const { trace } = kernel;
    for (; this.seenEvents < trace.size; this.seenEvents += 1) {
      const event = trace.rareAt(this.seenEvents);
      if (event?.kind === 'object') {
        const object = event.verb === 'DELETED' ? null : kernel.trace.payloadOf(event.id);
        this.objects.push({ atUs: event.atUs, key: event.key, object });
      }
    }
    if (this.faults[this.faults.length - 1]?.faults !== kernel.faults.active) {
      this.faults.push({ atUs: kernel.nowUs, faults: kernel.faults.active });
    }
  }

  /** An object as it was at an instant, or null. */
  objectAt(key: string, atUs: number): unknown {
    let found: unknown = null;
    for (const entry of this.objects) {
      if (entry.atUs > atUs) break;
      if (entry.key === key) found = entry.object;
    }
    return found;
  }

  /** Forgets what lies behind `atUs`; the trace now has `events` events. */
  rewind(atUs: number, events: number): void {
    const keep = <T extends { readonly atUs: number }>(list: T[]) =>
      list.filter((entry) => entry.atUs <= atUs);
    this.faces.dropLastWhile((entry) => entry.atUs > atUs);
    this.objects = keep(this.objects);
    this.faults = keep(this.faults);
    this.seenEvents = events;
    this.told = {
      events: Math.min(this.told.events, events),
      faces: Math.min(this.told.faces, this.faces.length),
      objects: Math.min(this.told.objects, this.objects.length),
      faults: Math.min(this.told.faults, this.faults.length),
    };
    this.sample.cut(events);
    // What comes next is told whole.
    this.busy.clear();
    this.lastFace.clear();
    this.newest = null;
  }

  fork(atUs: number, events: number): Recorder {
    const copy = new Recorder();
    copy.faces = this.faces.fork();
    copy.objects = this.objects.slice();
    copy.faults = this.faults.slice();
    copy.sample = this.sample.fork();
    copy.rewind(atUs, events);
    return copy;
  }

  /** The page starts over with this branch: everything is to be told again. */
  again(): void {
    this.told = { events: 0, faces: 0, objects: 0, faults: 0 };
  }

  /** What was not told yet; of very many requests only a sample. */
  take(kernel: Kernel) {
    const places = this.sample.places(kernel, this.told.events);
    const sampled = this.sample.spanOfLeftOut(kernel, this.told.events, kernel.trace.size);
    const batch = {
      ...(sampled === undefined ? {} : { sampled }),
      keptEvents: this.told.events,
      events: places.map((place) => this.sized(kernel, kernel.trace.eventOf(place + 1))),
      faces: this.faces.from(this.told.faces),
      objects: this.objects.slice(this.told.objects),
      faults: this.faults.slice(this.told.faults),
    };
    this.told = {
      events: kernel.trace.size,
      faces: this.faces.length,
      objects: this.objects.length,
      faults: this.faults.length,
    };
    this.faces.pack();
    return batch;
  }

  private drawFace(kernel: Kernel, index: number): void {
    const part = kernel.partAt(index);
    if (!kernel.hasPart(part.id)) {
      this.lastFace.delete(part.id);
      return;
    }
    const shown = faceOf(kernel, index);
    const known = this.lastFace.get(part.id);
    const news = known === undefined ? { set: shown } : jsonChange(known, shown);
    if (news === undefined) return;
    this.lastFace.set(part.id, shown);
    const again = this.drawnNow(part.id, kernel.nowUs);
    if (again !== null) this.faces.pop();
    this.newest = null;
    const before = again === null ? known : again.before;
    const change = again === null ? news : before === undefined ? { set: shown } : jsonChange(before, shown);
    if (change === undefined) return;
    this.newest = { place: this.faces.length, before };
    this.faces.push({ atUs: kernel.nowUs, part: part.id, change });
  }

  /** The newest entry, if it shows this part at this instant and nobody was told of it yet. */
  private drawnNow(part: string, nowUs: number): Recorder['newest'] {
    const { newest } = this;
    const place = this.faces.length - 1;
    const entry = this.faces.last;
    const isMeant = newest?.place === place && entry?.part === part && entry.atUs === nowUs;
    return isMeant && this.told.faces <= place ? newest : null;
  }

  /** Those of the events between two places that the page was not told of. */
  leftOut(kernel: Kernel, from: number, to: number): readonly TraceEvent[] {
    const found: TraceEvent[] = [];
    for (let place = from; place < to; place += 1)
      if (this.sample.isLeftOut(place + 1)) found.push(this.sized(kernel, kernel.trace.eventOf(place + 1)));
    return found;
  }

  /** Bytes on the wire are counted here and not in the engine: only a page that shows them pays for them. */
  private sized(kernel: Kernel, event: TraceEvent): TraceEvent {
    if (event.kind === 'phase') return lightened(event);
    if (event.kind !== 'hop') return event;
    const body = kernel.trace.payloadOf(event.id);
    if (typeof body !== 'object' || body === null) return event;
    // Every hop that the trace hands out is made for whoever asks.
    return Object.assign(event, { sizeInBytes: sizeOnWire(body) });
  }
}

/** Bodies that a phase keeps for the inspector stay here until somebody asks; numbers, words and stage marks go along. */
function lightened(event: Extract<TraceEvent, { kind: 'phase' }>): TraceEvent {
  if (typeof event.data !== 'object' || event.data === null) return event;
  const data: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(event.data))
    if (name === 'stages' || (typeof value !== 'object' && value !== undefined)) data[name] = value;
  return { ...event, data };
}
