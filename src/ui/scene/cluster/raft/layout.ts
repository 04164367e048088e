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

/** A phone has room only for the columns that the step is about. */
function narrowRangeOf({ form, parts }: RaftStep): readonly [left: number, right: number] {
  if (form !== 'logs') return [form === 'layers' ? 390 : 220, WIDTH];
  if (parts.includes('quorum')) return [540, WIDTH];
  return parts.some((part) => part === 'commit' || part.startsWith('log')) ? [210, PORT_X] : [0, 560];
}

/** What the camera shows, with kube-apiserver's name below. It is inset, because the camera's margin is wide at this zoom. */
export function areaOf(panel: Rect, step: RaftStep, { arrangement }: ClusterLayout): Rect {
  const [left, right] = arrangement === 'wide' ? [24, WIDTH - 24] : narrowRangeOf(step);
  return rect(panel.x + left * SCALE, panel.y + 16, (right - left) * SCALE, Math.max(166, panel.height - 4));
}
