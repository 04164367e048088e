/** Size, arrow direction and travel range of a message pill. */
import type { Route } from './lanes.ts';
import { directionAt } from './lut.ts';
import type { Point } from './path.ts';

/** Way that a message goes, as its arrow shows it. */
export type Arrow = '→' | '←' | '↑' | '↓';

/** A riser shorter than this is too short for a pill: its tokens begin and end on the level run beside it. */
const RISER_MIN = 60;
/** A rounded corner is that much shorter than a square one. */
const CORNER_CUT = 4;
/** From a pill to the middle of a port; a stop on the road of a request has a number and is larger. */
const PORT = 9;
const NUMBERED_PORT = 14;
/** How far a pill may stand out over its corner, where the card is far enough below it. */
const OVERHANG = 8;

/** Length along which a pill's middle may stand, so that it never covers the card or the port that it leaves or reaches. */
export function pillTravelRange(route: Route, width: number, height: number): readonly [number, number] {
  const { lut, points } = route;
  const back = points.length - 1;
  const low = inset(points[0], points[1], { route, along: 0, width, height });
  const high =
    lut.lengthInPx - inset(points[back], points[back - 1], { route, along: lut.lengthInPx, width, height });
  return low < high ? [low, high] : [lut.lengthInPx / 2, lut.lengthInPx / 2];
}

interface End {
  readonly route: Route;
  readonly along: number;
  readonly width: number;
  readonly height: number;
}

function inset(port: Point | undefined, bend: Point | undefined, end: End): number {
  const level = Math.abs(directionAt(end.route.lut, end.along).x) > 0.5;
  const riser = port && bend ? Math.abs(bend.y - port.y) : 0;
  if (level) return end.width / 2 + (end.route.edge.wire === 'packet' ? NUMBERED_PORT : PORT);
  if (end.route.points.length < 3 || riser > RISER_MIN) return end.height / 2 + 9;
  const clear = riser - end.height / 2 >= 6;
  return riser - CORNER_CUT + end.width / 2 + (clear ? -OVERHANG : OVERHANG);
}

export function arrowOf(route: Route, along: number, forward: boolean): Arrow {
  const direction = directionAt(route.lut, along);
  const x = forward ? direction.x : -direction.x;
  const y = forward ? direction.y : -direction.y;
  if (Math.abs(x) >= Math.abs(y)) return x > 0 ? '→' : '←';
  return y > 0 ? '↓' : '↑';
}

/** A pill's type: Story's words at full size or on a phone, a verb, or a verb on a zoomed-out map. */
export type PillSize = 'story' | 'portrait' | 'plain' | 'large';

interface Pill {
  readonly height: number;
  /** Of a letter, and of a Chinese character. */
  readonly letter: number;
  readonly character: number;
  readonly arrow: number;
  readonly padding: number;
}

/** In px: Inter at 18 and at 13, JetBrains Mono at 11 and at 14. */
const PILLS: Readonly<Record<PillSize, Pill>> = {
  story: { height: 44, letter: 10.3, character: 18.5, arrow: 22, padding: 26 },
  portrait: { height: 28, letter: 7.4, character: 13.4, arrow: 14, padding: 14 },
  plain: { height: 22, letter: 6.6, character: 11.4, arrow: 12, padding: 16 },
  large: { height: 26, letter: 8.4, character: 14.4, arrow: 14, padding: 14 },
};

export const pillHeight = (size: PillSize): number => PILLS[size].height;

export function pillWidth(text: string, size: PillSize, paused: boolean): number {
  const { letter, character, arrow, padding } = PILLS[size];
  let width = padding + (paused ? arrow : 0);
  for (const one of text) width += one > '\u2e7f' ? character : letter;
  return Math.round(width);
}
