/** Numbers the stops of a path. Each number takes a corner of its station that covers no text and no line. */
import { isInferred } from '../../../protocol/evidence.ts';
import { encloses, type Point, point, type Rect, rect, rectAround, rightOf } from '../../diagram/geometry.ts';
import { cheapest, countHits, segmentsOf } from '../../diagram/wiring.ts';
import { cornerAreaOf } from './corner.ts';
import { badge } from './look.ts';
import type { StationId } from './map-pose.ts';
import type { Painter } from './painter.ts';
import { ADD_ON_PURPOSES } from './stations.ts';

/** As shares of a station's width and height, best first. */
const SPOTS = [
  [0, 0],
  [1, 0],
  [0, 1],
  [1, 1],
  [0, 0.2],
  [0.25, 0],
  [0.75, 0],
  [0.25, 1],
  [0.75, 1],
  [1, 0.5],
] as const;
/** How far outside the station's edge a number's centre may lie. */
const OFFSETS = [0, 4, 8];
const INSET = 4;

/** Add-ons have a heading above their left corner. */
function placesOn(id: string, { x, y, width, height }: Rect): readonly Point[] {
  const isMirrored = id in ADD_ON_PURPOSES || id === 'front' || id === 'users';
  return SPOTS.flatMap(([across, down]) => {
    const share = isMirrored ? 1 - across : across;
    const isBeside = down > 0 && down < 1;
    return OFFSETS.map((offset) =>
      point(
        x + INSET + (width - 2 * INSET) * share + (isBeside ? (2 * share - 1) * (offset + INSET) : 0),
        y + height * down + (isBeside ? 0 : (2 * down - 1) * offset),
      ),
    );
  });
}

export function drawNumbers(painter: Painter): void {
  const { plan, items, labels, wires } = painter;
  const stations = Object.entries(plan.stations).filter(([id]) => painter.isDrawn(id as StationId));
  const whole = rect(0, 0, plan.size.width, plan.size.height);
  const corner = cornerAreaOf(painter);
  for (const [id, area] of [...stations, ...(corner ? [['corner', corner] as const] : [])]) {
    const { number, numberEvidence, cue } = painter.lightOn(id);
    if (number === undefined || isInferred(numberEvidence)) continue;
    const box = badge(number, plan.isCompact ? 19 : 25);
    const obstacles = [
      ...[...items.filter(({ paint }) => paint?.kind === 'text'), ...labels].map((item) => item.rect),
      ...wires.flatMap(({ points }) => segmentsOf(points)),
    ];
    // The corner's edges touch the stations above it, and the canvas's edge.
    const places =
      id === 'corner' ? [point(rightOf(area) - 18, area.y + (plan.isCompact ? 15 : 4))] : placesOn(id, area);
    const at = cheapest(places, (centre) => {
      const covered = rectAround(centre, box.width, box.height);
      return countHits([covered], obstacles) + (encloses(whole, covered) ? 0 : Infinity);
    });
    painter.label(
      { ...box, id: `${id} number ${number}`, evidence: numberEvidence, ...(cue !== undefined && { cue }) },
      at,
      0.5,
      id === 'corner',
    );
  }
}
