/** The open etcd has coordinates of its own, which are pixels when it fills a 1280 px canvas. */
import { bottomOf, type Point, point, type Rect, rect } from '../../../diagram/geometry.ts';
import type { ClusterLayout } from '../layout.ts';
import { ETCD } from '../model/topology.ts';
import type { RaftStep } from './model/raft-step.ts';

export const SCALE = 1 / 2.4;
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

/** In the scene's coordinates. etcd grows upwards, because kube-apiserver is below it. */
export function panelOf({ cards, arrangement }: ClusterLayout, { height }: Rows): Rect | undefined {
  const card = cards.get(ETCD);
  if (card === undefined) return undefined;
  const [x, bottom] = arrangement === 'wide' ? [card.x, bottomOf(card) + 28] : [0, bottomOf(card) + 6];
  return rect(x, bottom - height * SCALE, WIDTH * SCALE, height * SCALE);
}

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

/** What the camera shows, with kube-apiserver's name below. It is inset, because the camera's margin is wide at this zoom. */
export function areasOf(panel: Rect, step: RaftStep, { arrangement }: ClusterLayout) {
  const areaAt = (left: number, width: number) =>
    rect(panel.x + left * SCALE, panel.y + 16, width * SCALE, Math.max(166, panel.height - 4));
  if (arrangement === 'wide') return { area: areaAt(24, WIDTH - 48) };
  const [passed, held, width = NARROW_WIDTH] = narrowEdgesOf(step);
  return { area: areaAt(held, width), passedArea: areaAt(passed, width) };
}
