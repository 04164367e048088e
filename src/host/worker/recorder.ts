import { sizeOnWire } from './wire-size.ts';
import type { TraceEvent } from '../../protocol/trace.ts';
import type { FaultsAt, ObjectAt } from '../../protocol/update.ts';
import type { Simulator, World } from '../../engine/world/world.ts';
import { ViewStateThrottle } from './view-state-throttle.ts';
import { ViewStateLogs } from './view-state-logs.ts';
import { viewStateOf } from './view-state-of.ts';
import { EventSampler } from './event-sampler.ts';

/** What one branch has to tell the page, and how much of it was told. Faces and objects are kept for branches that are shown again. */
export class Recorder {
  private viewStates = new ViewStateLogs();
  private objects: ObjectAt[] = [];
  private faults: FaultsAt[] = [{ atUs: 0, faults: [] }];
  private told = { events: 0, objects: 0, faults: 0 };
  private seenEvents = 0;
  private readonly busy = new ViewStateThrottle();
  private sample = new EventSampler();

  constructor(objects: World['objects'] = []) {
    this.objects = objects.map(([key, object]) => ({ atUs: 0, key, object }));
  }

  /** After each step: draws the faces of the parts that changed. Only the last of an instant can be seen. */
  look(simulator: Simulator): void {
    if (simulator.nextDueUs() === simulator.nowUs) return;
    for (const index of this.busy.due(simulator.nowUs)) this.drawViewState(simulator, index);
    if (simulator.touched.size > 0) this.settle(simulator);
  }

  /** Draws the faces of all parts that changed, but for those of busy parts that can wait. */
  settle(simulator: Simulator): void {
    for (const index of simulator.touched)
      if (!this.busy.waits(index, simulator.partAt(index).kind, simulator.nowUs))
        this.drawViewState(simulator, index);
    simulator.touched.clear();
    const { trace } = simulator;
    for (; this.seenEvents < trace.size; this.seenEvents += 1) {
      const event = trace.rareAt(this.seenEvents);
      if (event?.kind === 'object') {
        const object = event.verb === 'DELETED' ? null : simulator.trace.payloadOf(event.id);
        this.objects.push({ atUs: event.atUs, key: event.key, object });
      }
    }
    if (this.faults[this.faults.length - 1]?.faults !== simulator.faults.active) {
      this.faults.push({ atUs: simulator.nowUs, faults: simulator.faults.active });
    }
  }

  /** Oldest first. Retargeting needs only the first and the latest write of each object, and its deletion. */
  get objectWrites(): readonly ObjectAt[] {
    return this.objects;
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
    this.viewStates.rewind(atUs);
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
    copy.viewStates = this.viewStates.fork();
    copy.objects = this.objects.slice();
    copy.faults = this.faults.slice();
    copy.sample = this.sample.fork();
    copy.rewind(atUs, events);
    return copy;
  }

  /** The page starts over with this branch: everything is to be told again. */
  again(): void {
    this.viewStates.again();
    this.told = { events: 0, objects: 0, faults: 0 };
  }

  /** What was not told yet; of very many requests only a sample. */
  take(simulator: Simulator) {
    const places = this.sample.places(simulator, this.told.events);
    const sampled = this.sample.spanOfLeftOut(simulator, this.told.events, simulator.trace.size);
    const batch = {
      ...(sampled === undefined ? {} : { sampled }),
      keptEvents: this.told.events,
      events: places.map((place) => this.sized(simulator, simulator.trace.eventOf(place + 1))),
      ...this.viewStates.take(),
      objects: this.objects.slice(this.told.objects),
      faults: this.faults.slice(this.told.faults),
    };
    this.told = {
      events: simulator.trace.size,
      objects: this.objects.length,
      faults: this.faults.length,
    };
    return batch;
  }

  private drawViewState(simulator: Simulator, index: number): void {
    const { id } = simulator.partAt(index);
    if (simulator.hasPart(id)) this.viewStates.add(id, simulator.nowUs, viewStateOf(simulator, index));
    else this.viewStates.end(id);
  }

  /** Those of the events between two places that the page was not told of. */
  leftOut(simulator: Simulator, from: number, to: number): readonly TraceEvent[] {
    const found: TraceEvent[] = [];
    for (let place = from; place < to; place += 1)
      if (this.sample.isLeftOut(place + 1))
        found.push(this.sized(simulator, simulator.trace.eventOf(place + 1)));
    return found;
  }

  /** Bytes on the wire are counted here and not in the engine: only a page that shows them pays for them. */
  private sized(simulator: Simulator, event: TraceEvent): TraceEvent {
    if (event.kind === 'phase') return lightened(event);
    if (event.kind !== 'hop') return event;
    const body = simulator.trace.payloadOf(event.id);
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
