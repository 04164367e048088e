/** What Beats and Logstash say to each other on port 5044 (Lumberjack, version 2): a window of events, and how many of them have arrived. */
import type { JsonObject } from '../../kube/json/value.ts';
import type { Payload } from './packet.ts';

export interface BeatsWindow {
  readonly events: readonly JsonObject[];
}

export interface BeatsAck {
  /** Events of the window that are safe; 0: none yet, but somebody is there. */
  readonly acked: number;
}

export const BEATS_PORT = 5044;

export const windowPayload = (events: readonly JsonObject[]): Payload => ({
  verb: 'events',
  label: String(events.length),
  body: { events } satisfies BeatsWindow,
});

export const ackPayload = (acked: number): Payload => ({
  verb: 'ack',
  label: String(acked),
  body: { acked } satisfies BeatsAck,
});

export const isBeatsWindow = (body: unknown): body is BeatsWindow =>
  typeof body === 'object' && body !== null && 'events' in body;

export const isBeatsAck = (body: unknown): body is BeatsAck =>
  typeof body === 'object' && body !== null && 'acked' in body;
