import { sizeOnWire } from './wire-size.ts';
import type { TraceEvent } from '../protocol/trace.ts';
import type { FaultsAt, ObjectAt } from '../protocol/update.ts';
import type { Kernel, World } from '../engine/world/world.ts';
import { BusyFaces } from './busy-faces.ts';
import { FaceLogs } from './face-logs.ts';
import { faceOf } from './face-of.ts';
import { Sample } from './sample.ts';

/** What one branch has to tell the page, and how much of it was told. Faces and objects are kept for branches that are shown again. */
export class Recorder {
  private faces = new FaceLogs();
  private objects: ObjectAt[] = [];
  private faults: FaultsAt[] = [{ atUs: 0, faults: [] }];
  private told = { events: 0, objects: 0, faults: 0 };
  private seenEvents = 0;
  private readonly busy = new BusyFaces();
  private sample = new Sample();

  constructor(objects: World['objects'] = []) {
    this.objects = objects.map(([key, object]) => ({ atUs: 0, key, object }));
  }

  /** After each step: draws the faces of the parts that changed. Only the last of an instant can be seen. */
  look(kernel: Kernel): void {
    if (kernel.nextDueUs() === kernel.nowUs) return;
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
    this.faces.rewind(atUs);
    this.objects = keep(this.objects);
    this.faults = keep(this.faults);
    this.seenEvents = events;
    this.told = {
      events: Math.min(this.told.events, events),
      objects: Math.min(this.told.objects, this.objects.length),
      faults: Math.min(this.told.faults, this.faults.length),
    };
    this.sample.cut(events);
    this.busy.clear();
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
    this.faces.again();
    this.told = { events: 0, objects: 0, faults: 0 };
  }

  /** What was not told yet; of very many requests only a sample. */
  take(kernel: Kernel) {
    const places = this.sample.places(kernel, this.told.events);
    const sampled = this.sample.spanOfLeftOut(kernel, this.told.events, kernel.trace.size);
    const batch = {
      ...(sampled === undefined ? {} : { sampled }),
      keptEvents: this.told.events,
      events: places.map((place) => this.sized(kernel, kernel.trace.eventOf(place + 1))),
      ...this.faces.take(),
      objects: this.objects.slice(this.told.objects),
      faults: this.faults.slice(this.told.faults),
    };
    this.told = {
      events: kernel.trace.size,
      objects: this.objects.length,
      faults: this.faults.length,
    };
    return batch;
  }

  private drawFace(kernel: Kernel, index: number): void {
    const { id } = kernel.partAt(index);
    if (kernel.hasPart(id)) this.faces.add(id, kernel.nowUs, faceOf(kernel, index));
    else this.faces.end(id);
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
