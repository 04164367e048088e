/** A request and its response, between two cards that are beside or above each other. */
import type { HopEvent } from '../../../protocol/trace.ts';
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

export interface Exchange {
  readonly id: number;
  readonly request: string;
  /** Empty while there is none. */
  readonly response: string;
  readonly isOk: boolean;
}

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

export function exchangeOf({ trace, us }: FormReading, request: HopEvent): Exchange {
  const response = answerAt(trace, request, us)?.verb ?? '';
  return { id: request.id, request: request.verb, response, isOk: response.startsWith('2') };
}

interface Message extends Turn {
  readonly verb: string;
  readonly colour: string;
  /** Above or left of the middle, or on the other side. */
  readonly side: -1 | 1;
  /** It would be sent, but is not. */
  readonly isDashed?: boolean;
  /** Only real traffic has a number. */
  readonly isNumbered?: boolean;
}

/** One direction of an exchange, with its label on the outer side. Returns its way. */
export function drawMessage(sketch: Sketch, id: string, from: Rect, to: Rect, message: Message) {
  const { side, index, count, verb, colour, isDashed = false, isNumbered = true } = message;
  const way = wayBetween(from, to, side * sketch.scale.subject * 0.5);
  const [start, end] = way;
  const label = isNumbered
    ? trailLabel(index, verb, colour, sketch.scale)
    : bold(verb, sketch.scale.label, colour);
  const span = spanOf(index, count);
  const at =
    start.y === end.y
      ? point((start.x + end.x) / 2, start.y + side * (label.height / 2 + 6))
      : point(start.x + side * (label.width / 2 + 8), (start.y + end.y) / 2);
  sketch.wire(id, way, { colour, width: 3, hasArrow: true, isDashed, span });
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
  send('request', client, server, { ...REQUEST_TURN, verb: request, colour: REQUEST_COLOUR, side: -1 });
  if (response === '') return;
  const colour = TONES[isOk ? 'good' : 'bad'];
  send('response', server, client, { ...RESPONSE_TURN, verb: response, colour, side: 1 });
}

/** kube-apiserver's line to etcd. It becomes an arrow for a request that has written something. */
export function drawStorage(sketch: Sketch, writeId?: number, start = ARRIVED, verb = ''): void {
  const way = wayBetween(sketch.rectOf('apiserver'), sketch.rectOf('etcd'));
  if (writeId === undefined) return sketch.wire('storage', way, { colour: LINE });
  const span = [start - 0.03, start + 0.07] as const;
  sketch.wire(`storage:${writeId}`, way, { colour: REQUEST_COLOUR, width: 3, hasArrow: true, span });
  if (verb === '') return;
  const label = { ...bold(verb, sketch.scale.label, inkOf(REQUEST_COLOUR)), cue: start };
  sketch.label('storage', label, point(way[0].x + 10, (way[0].y + way[1].y) / 2), ANCHORS.left);
}
