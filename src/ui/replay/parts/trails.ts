/** The trails between the client and kube-apiserver, and the marks along them. */
import type { Cited } from '../../../protocol/evidence.ts';
import { type Box, row } from '../../diagram/box.ts';
import { mix } from '../../diagram/frame.ts';
import { bottomOf, lerpPoint, point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { bold, GROUND, icon, INK, QUIET, type Scale, surface } from '../../shapes/basics.ts';
import { gateBox, GATES } from '../../shapes/control-plane/apiserver.ts';
import type { Sketch, Turn } from '../../shapes/sketch.ts';
import { trailLabel } from '../../shapes/trail-label.ts';

export const REQUEST_COLOUR = INK;

export interface Message extends Turn, Cited {
  readonly verb: string;
  readonly colour: string;
}

/** The room that these trails need between two panels. */
export const roomFor = ({ scale, isNarrow }: Sketch, ...verbs: readonly string[]): number =>
  isNarrow
    ? scale.label + 42
    : Math.max(...verbs.map((verb) => trailLabel(0, verb, INK, scale, undefined).width)) + 44;

/** A request, and below it or to its right the response. They run level with kube-apiserver's heading. */
export function drawExchange(sketch: Sketch, request: Message, response?: Message): void {
  const [client, server, { scale, isNarrow }] = [sketch.rectOf('client'), sketch.rectOf('apiserver'), sketch];
  const lane = (index: number) => {
    if (isNarrow) return wayBetween(client, server, 0, response ? 0.25 + index * 0.5 : 0.5);
    const y = server.y + scale.subject * 1.2 + index * (scale.label + 20);
    return [point(rightOf(client), y), point(server.x, y)] as const;
  };
  const [there, [end, start]] = [lane(0), lane(1)];
  sketch.trail('request', there, { ...request, at: lerpPoint(...there, 0.44) });
  if (response) sketch.trail('response', [start, end], { ...response, at: lerpPoint(start, end, 0.44) });
}

/** The gates that a request has passed, in a row. */
export const passedGates = (count: 2 | 3, { label }: Scale): Box =>
  row({ gap: 4 }, ...GATES.slice(0, count).map((id) => gateBox(id, 'good', label - 2)));

/** Names what did not happen, such as a request or a write. */
export const absencePill = (text: string, { label }: Scale): Box =>
  row(
    {
      gap: 5,
      padding: [2, 9],
      paint: surface(GROUND, { stroke: QUIET, strokeWidth: 1.4, isDashed: true, radius: label }),
    },
    icon('barrier', label, QUIET),
    bold(text, label, 'var(--t2)'),
  );

/** Joins a box to the one on its right that it came from. */
export function drawBand(
  sketch: Sketch,
  id: string,
  left: Rect,
  right: Rect,
  colour: string,
  cue: number,
): void {
  const y = Math.min(left.y, right.y);
  const rangeOf = (one: Rect) => [one.y - y, bottomOf(one) - y] as const;
  sketch.paint(
    `band:${id}`,
    { kind: 'band', colour: mix('transparent', colour, 0.2), left: rangeOf(left), right: rangeOf(right) },
    rect(rightOf(left), y, right.x - rightOf(left), Math.max(bottomOf(left), bottomOf(right)) - y),
    cue,
  );
}
