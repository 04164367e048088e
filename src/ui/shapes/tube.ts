import type { Wire } from '../diagram/frame.ts';
import type { Point } from '../diagram/geometry.ts';
import { QUIET, tint } from './basics.ts';

/** An open connection: its walls, and its inside. */
export const tubeWires = (
  id: string,
  points: readonly Point[],
  width: number,
  more?: Partial<Wire>,
): readonly Wire[] => [
  { id, points, colour: QUIET, width, ...more },
  { id: `${id}:inside`, points, colour: tint(QUIET, 0.07), width: width - 3, ...more },
];
