/** The open etcd has coordinates of its own, which are pixels when it fills a 1280 px canvas. */
import { inflate, point, type Point, type Rect, rect } from '../../../diagram/geometry.ts';
import type { RaftStep } from './model/raft-step.ts';

export const WIDTH = 1152;
export const AVATAR_X = 168;
/** The wire to kube-apiserver. */
export const PORT_X = 917;
/** From the panel's lower edge to kube-apiserver. */
export const WIRE_LENGTH = 38;
export const SLOT = { count: 9, firstX: 440, pitch: 76 } as const;
export const ENTRY = { width: 68, height: 56 } as const;

export const slotX = (slot: number): number => SLOT.firstX + slot * SLOT.pitch;

export interface Rows {
  readonly height: number;
  readonly yOf: (row: number) => number;
}

export function rowsOf(count: number): Rows {
  const pitch = count > 3 ? 84 : 93;
  const yOf = (row: number) => 120 + row * pitch;
  return { yOf, height: yOf(Math.max(count, 3) - 1) + 56 };
}

/** A path in the left margin, from one member to another. */
export const marginPath = (fromY: number, toY: number, x: number): readonly Point[] => [
  point(AVATAR_X - 44, fromY),
  point(x, fromY),
  point(x, toY),
  point(AVATAR_X - 44, toY),
];

export const panelOf = ({ height }: Rows): Rect => rect(0, 0, WIDTH, height);

/** On a phone, the history's axis ends here, so that it fits beside its names. */
export const NARROW_AXIS_END = 600;
/** At this width, labels are about 13 px on a screen of 390 px. */
const NARROW_WIDTH = 570;

/** A phone has room only for some columns: the left edge of those that the motion passes, and of those where it ends. */
function narrowEdgesOf({
  form,
  parts,
  links,
}: RaftStep): readonly [passed: number, held: number, width?: number] {
  const last = WIDTH - 16 - NARROW_WIDTH;
  if (form === 'history') return [40, 40];
  if (form === 'layers') return [400, last];
  if (parts.includes('quorum') || parts.includes('commit')) return [parts.includes('votes') ? 20 : 230, last];
  // Links and votes are in the left margin. Logs need the members' names and the newest entry.
  return links.length === 0 && parts.some((part) => part.startsWith('log')) ? [224, 224, 630] : [20, 20];
}

export function narrowAreasOf(panel: Rect, step: RaftStep) {
  const [passed, held, width = NARROW_WIDTH] = narrowEdgesOf(step);
  const areaAt = (left: number) => inflate(rect(left, 0, width, panel.height + WIRE_LENGTH), 12);
  return { area: areaAt(held), passedArea: areaAt(passed) };
}
