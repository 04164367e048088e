/** A request and its response, between two cards that are beside or above each other. */
import { writeOf } from '../../trace/api-requests/watch-events.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { type Cited, type Evidence, isInferred, observed } from '../../../protocol/evidence.ts';
import type { HopEvent, ObjectEvent } from '../../../protocol/trace.ts';
import { point, type Rect } from '../../diagram/geometry.ts';
import { spanOf } from '../../shapes/timing.ts';
import { bold, inkOf, LINE, TONES } from '../../shapes/basics.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { answerAt, requestList } from '../../trace/api-requests/requests.ts';
import type { FormReading } from '../form.ts';
import { wayBetween } from '../parts/connect.ts';
import { REQUEST_COLOUR } from '../parts/lanes.ts';
import { ANCHORS, cueOf, type Sketch, type Turn } from '../../shapes/sketch.ts';
import { envelope } from '../parts/marks.ts';

/** A message, and the words on its arrow. */
export interface Leg extends Cited {
  readonly verb: string;
}

export interface Exchange {
  readonly id: number;
  readonly request: Leg;
  readonly response: Leg | undefined;
  readonly isOk: boolean;
  /** Set once the request has written to etcd. */
  readonly storage?: Evidence | undefined;
}

export const legOf = (hop: HopEvent, verb = hop.verb): Leg => ({ verb, evidence: observed(hop) });

const REQUEST_TURN: Turn = { index: 0, count: 2 };
const RESPONSE_TURN: Turn = { index: 1, count: 2 };
/** When what a request causes appears. */
export const ARRIVED = cueOf(REQUEST_TURN);
export const ANSWERED = cueOf(RESPONSE_TURN);

const writes = requestList(({ verb, subject }) => verb !== 'GET' && !subject.startsWith('leases.'));

export const lastWriteOf = (
  { trace, us }: FormReading,
  test: (request: HopEvent) => boolean,
): HopEvent | undefined => writes(trace, us).findLast(test);

/** The latest write that passes the test, unless the step hides it. */
export const shownWriteOf = (
  reading: FormReading<'hide:request'>,
  test: (request: HopEvent) => boolean,
): HopEvent | undefined => (reading.has('hide:request') ? undefined : lastWriteOf(reading, test));

/** The request to etcd that made a write. */
export function transactionOf(trace: TraceWindow, write: ObjectEvent): HopEvent | ObjectEvent {
  const cause = trace.hopById(write.cause);
  return (cause?.wire === 'etcd' && cause.role === 'answer' && trace.hopById(cause.exchange)) || write;
}

/** Undefined for a request that has written nothing, such as a dry run or a patch without a change. */
export function storageOf({ trace, us }: FormReading, request: HopEvent): HopEvent | ObjectEvent | undefined {
  const answer = trace.answerOf(request.id);
  const write = answer && writeOf(trace, answer);
  return write && write.atUs <= us ? transactionOf(trace, write) : undefined;
}

export function exchangeOf(reading: FormReading, request: HopEvent): Exchange {
  const response = answerAt(reading.trace, request, reading.us);
  const storage = storageOf(reading, request);
  return {
    id: request.id,
    request: legOf(request),
    response: response && legOf(response),
    isOk: response?.verb.startsWith('2') === true,
    storage: storage && observed(storage),
  };
}

interface Message extends Turn, Leg {
  readonly colour: string;
  /** Above or left of the middle, or on the other side. */
  readonly side: -1 | 1;
  /** kube-apiserver has tried to send it, but could not. */
  readonly isDashed?: boolean;
}

/** One direction of an exchange, with its label on the outer side. Returns its way. */
export function drawMessage(sketch: Sketch, id: string, from: Rect, to: Rect, message: Message) {
  const { side, index, count, verb, colour, evidence, isDashed = false } = message;
  const way = wayBetween(from, to, side * sketch.scale.subject * 0.5);
  const [start, end] = way;
  // A phone has no room for two wordy pills.
  const label = isInferred(evidence)
    ? { ...bold(verb, sketch.scale.label, colour), evidence }
    : trailLabel(index, verb, colour, sketch.scale, evidence);
  const span = spanOf(index, count);
  const at =
    start.y === end.y
      ? point((start.x + end.x) / 2, start.y + side * (label.height / 2 + 6))
      : point(start.x + side * (label.width / 2 + 8), (start.y + end.y) / 2);
  sketch.wire(id, way, { colour, width: 3, evidence, isDashed, span });
  sketch.label(id, { ...label, cue: span[0] }, at);
  return way;
}

export function drawExchange(sketch: Sketch, client: Rect, server: Rect, exchange: Exchange): void {
  const { id, request, response, isOk } = exchange;
  const send = (name: string, from: Rect, to: Rect, message: Message) =>
    sketch.send(
      envelope(`packet:${name}`, message.colour, sketch.scale.label),
      drawMessage(sketch, `${name}:${id}`, from, to, message),
      spanOf(message.index, message.count),
    );
  send('request', client, server, { ...REQUEST_TURN, ...request, colour: REQUEST_COLOUR, side: -1 });
  if (response === undefined) return;
  const colour = TONES[isOk ? 'good' : 'bad'];
  send('response', server, client, { ...RESPONSE_TURN, ...response, colour, side: 1 });
}

/** kube-apiserver's line to etcd. It becomes an arrow for a request that has written something. */
export function drawStorage(sketch: Sketch, exchange?: Exchange, start = ARRIVED, verb = ''): void {
  const way = wayBetween(sketch.rectOf('apiserver'), sketch.rectOf('etcd'));
  if (exchange?.storage === undefined) return sketch.wire('storage', way, { colour: LINE });
  const { id, storage: evidence } = exchange;
  const span = [start - 0.03, start + 0.07] as const;
  sketch.wire(`storage:${id}`, way, { colour: REQUEST_COLOUR, width: 3, evidence, span });
  if (verb === '') return;
  const label = { ...bold(verb, sketch.scale.label, inkOf(REQUEST_COLOUR)), evidence, cue: start };
  sketch.label('storage', label, point(way[0].x + 10, (way[0].y + way[1].y) / 2), ANCHORS.left);
}
