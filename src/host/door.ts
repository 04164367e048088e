import type { EventId } from '../protocol/ids.ts';
import type { OutsideMessage, OutsideRequest } from '../protocol/outside.ts';
import type { OutsideAnswer } from '../protocol/update.ts';
import { HANDED_OUT, type HttpMessage, type Timeline } from '../engine/world/world.ts';

/** Something the world says to a client outside; null when its connection broke. */
export interface Said {
  readonly request: number;
  readonly message: HttpMessage | null;
}

/** The way into a world for clients outside: what they ask becomes acts of its branch, what it answers is read from its trace. */
export class Door {
  private readonly timeline: Timeline;
  /** Events of the trace that were looked at. */
  private place: number;
  private lastRequest = 0;

  constructor(timeline: Timeline) {
    this.timeline = timeline;
    this.place = timeline.kernel.trace.size;
  }

  /** Puts a request in, at the present end of the branch; its answers carry the number given back. */
  ask(request: Omit<OutsideRequest, 'id'>): number {
    this.lastRequest += 1;
    const { method, uri, headers, body } = request;
    this.timeline.act(this.timeline.frontierUs, {
      kind: 'http',
      request: { id: this.lastRequest, method, uri, headers, body },
    });
    return this.lastRequest;
  }

  /** The client closed its connection. */
  giveUp(request: number): void {
    this.timeline.act(this.timeline.frontierUs, { kind: 'http-cancel', request });
  }

  /** What was said since the last call, oldest first. */
  heard(): readonly Said[] {
    const { trace } = this.timeline.kernel;
    const said: Said[] = [];
    for (; this.place < trace.size; this.place += 1) {
      const event = trace.rareAt(this.place);
      if (event?.kind !== 'note' || event.code !== HANDED_OUT) continue;
      said.push({
        request: Number(event.params['request']),
        message: trace.payloadOf(event.id) as HttpMessage | null,
      });
    }
    return said;
  }
}

type Trace = Timeline['kernel']['trace'];

/** What the named events hand out; events that do something else (the trace was cut since they were named) are left out. */
export function answersIn(trace: Trace, events: readonly EventId[]): readonly OutsideAnswer[] {
  return events.flatMap((id) => {
    const event = id > 0 && id <= trace.size ? trace.rareAt(id - 1) : null;
    if (event?.kind !== 'note' || event.code !== HANDED_OUT) return [];
    const message = trace.payloadOf(id) as OutsideMessage;
    return [{ event: id, request: Number(event.params['request']), message }];
  });
}
