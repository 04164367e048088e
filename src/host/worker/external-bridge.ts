/**
 * The bridge between external clients and a world: their requests become actions, and the responses are read
 * from the trace.
 */
import type { EventId } from '../../protocol/ids.ts';
import type { ExternalMessage, ExternalRequest } from '../../protocol/external-client.ts';
import type { ExternalResponse } from '../../protocol/update.ts';
import { EXTERNAL_RESPONSE_CODE, type HttpMessage, type Timeline } from '../../engine/world/world.ts';

/** Something the world says to a client outside; null when its connection broke. */
export interface BridgeResponse {
  readonly request: number;
  readonly message: HttpMessage | null;
}

/** The way into a world for clients outside: what they ask becomes acts of its branch, what it answers is read from its trace. */
export class ExternalBridge {
  private readonly timeline: Timeline;
  /** Events of the trace that were looked at. */
  private place: number;
  private lastRequest = 0;

  constructor(timeline: Timeline) {
    this.timeline = timeline;
    this.place = timeline.simulator.trace.size;
  }

  /** Puts a request in, at the present end of the branch; its answers carry the number given back. */
  ask(request: Omit<ExternalRequest, 'id'>): number {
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
  heard(): readonly BridgeResponse[] {
    const { trace } = this.timeline.simulator;
    const said: BridgeResponse[] = [];
    for (; this.place < trace.size; this.place += 1) {
      const event = trace.rareAt(this.place);
      if (event?.kind !== 'note' || event.code !== EXTERNAL_RESPONSE_CODE) continue;
      said.push({
        request: Number(event.params['request']),
        message: trace.payloadOf(event.id) as HttpMessage | null,
      });
    }
    return said;
  }
}

type Trace = Timeline['simulator']['trace'];

/** What the named events hand out; events that do something else (the trace was cut since they were named) are left out. */
export function externalResponsesIn(trace: Trace, events: readonly EventId[]): readonly ExternalResponse[] {
  return events.flatMap((id) => {
    const event = id > 0 && id <= trace.size ? trace.rareAt(id - 1) : null;
    if (event?.kind !== 'note' || event.code !== EXTERNAL_RESPONSE_CODE) return [];
    const message = trace.payloadOf(id) as ExternalMessage;
    return [{ event: id, request: Number(event.params['request']), message }];
  });
}
