/** Picks the longest message label that fits on a lane. */
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Route } from './lanes.ts';
import { directionAt } from './lut.ts';
import type { Depth } from './model.ts';
import { type PillSize, pillWidth } from './message-shape.ts';
import { type ReadLabels, messageLabelsOf } from '../../scene/cluster/model/message-labels.ts';

interface Lane {
  readonly depth: Depth;
  readonly pill: PillSize;
  readonly reducedMotion: boolean;
  readonly stepOf: (hop: HopEvent) => number;
  readonly reads: ReadLabels;
}

/**
 * The fullest word that the lane has room for between its ports; an empty one if none fits, and the token is a plain pill; null where not
 * even that has room, and the token is a dot.
 */
export function labelThatFits(scene: Lane, route: Route, hop: HopEvent): string | null {
  const step = scene.reducedMotion ? `${scene.stepOf(hop)} ` : '';
  const words = messageLabelsOf(hop, scene.depth, scene.reads).map((word) => step + word);
  if (route.pillRoomInPx < Number.POSITIVE_INFINITY)
    return words.find((word) => widthOf(scene, word) <= route.pillRoomInPx) ?? null;
  if (route.points.length > 2 || Math.abs(directionAt(route.lut, 0).x) < 0.5) return words[0] ?? '';
  const roomInPx = (word: string): number => route.lut.lengthInPx - widthOf(scene, word);
  const last = words.at(-1) ?? '';
  const clear = route.edge.wire === 'packet' ? NUMBERED_PORTS : scene.depth === 'story' ? 6 : 18;
  // Only the shortest word may come near the ports; where not even that fits, the token is a plain pill.
  return words.find((word) => roomInPx(word) >= clear) ?? (roomInPx(last) >= 10 ? last : step.trim());
}

/** What the two numbered stops at the ends of a road take of it. */
export const NUMBERED_PORTS = 26;

/** Without its arrow, which gives way to a word. */
const widthOf = (scene: Lane, word: string): number => pillWidth(word, scene.pill, false);
