import type { Component } from '../model/inventory.ts';

export type Point = readonly [x: number, y: number];

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface PictureSize extends Size {
  /** Of the names on cards. Details are a little smaller. */
  readonly fontSize: number;
}

export const FONT_SIZE_MIN = 12;
export const detailSizeOf = (fontSize: number): number => Math.max(11, fontSize - 2);

/** The sizes to try for a text, from `largest` down. */
export const sizesFrom = (largest: number, smallest: number): readonly number[] =>
  Array.from({ length: largest - smallest + 1 }, (_, i) => largest - i);

export interface Box extends Size {
  readonly x: number;
  readonly y: number;
}

export interface Card extends Component, Box {
  /** The key of the node that it is in, or empty. */
  readonly node: string;
}

export const box = (x: number, y: number, width: number, height: number): Box => ({
  x: Math.round(x),
  y: Math.round(y),
  width: Math.round(width),
  height: Math.round(height),
});

export const place = (component: Component, at: Box, node = ''): Card => ({ ...component, ...at, node });

export const rightOf = ({ x, width }: Box): number => x + width;
export const bottomOf = ({ y, height }: Box): number => y + height;
export const centerX = ({ x, width }: Box): number => Math.round(x + width / 2);
export const centerY = ({ y, height }: Box): number => Math.round(y + height / 2);
export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));

/** Cards side by side across `row`, as wide as their weights. */
export function spread(components: readonly Component[], row: Box, gap: number, weights = [1]): Card[] {
  const weightOf = (i: number) => weights[i] ?? 1;
  const total = components.reduce((sum, _, i) => sum + weightOf(i), 0);
  const unit = (row.width - gap * (components.length - 1)) / total;
  let x = row.x;
  return components.map((component, i) => {
    const card = place(component, box(x, row.y, unit * weightOf(i), row.height));
    x += unit * weightOf(i) + gap;
    return card;
  });
}

/** An upper estimate for semibold Inter, so that the layout needs no DOM. */
export function textWidth(text: string, fontSizeInPx: number): number {
  let ems = 0;
  for (const letter of text) {
    if (letter > '\u2000') ems += 1;
    else if (/[mwMW]/.test(letter)) ems += 0.92;
    else if (/[ijl .,:]/.test(letter)) ems += 0.28;
    else ems += /[ftrI-]/.test(letter) ? 0.41 : /[A-Z]/.test(letter) ? 0.7 : 0.61;
  }
  return Math.ceil(ems * fontSizeInPx);
}

const distance = (a: Point, b: Point): number => Math.hypot(b[0] - a[0], b[1] - a[1]);

const toward = (from: Point, to: Point, length: number): Point => {
  const share = length / (distance(from, to) || 1);
  return [from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share];
};

export const segmentsOf = (points: readonly Point[]): readonly (readonly [Point, Point])[] =>
  points.slice(1).map((point, i) => [points[i] ?? point, point] as const);

/** The point at a share of a polyline's length. */
export function pointAlong(points: readonly Point[], share: number): Point {
  const segments = segmentsOf(points);
  let left = share * segments.reduce((sum, [a, b]) => sum + distance(a, b), 0);
  for (const [a, b] of segments) {
    if (left <= distance(a, b)) return toward(a, b, left);
    left -= distance(a, b);
  }
  return points.at(-1) ?? [0, 0];
}

const CORNER_RADIUS = 6;

/** An SVG path with rounded corners. */
export function pathOf(points: readonly Point[]): string {
  return points
    .map((point, i) => {
      const [before, after] = [points[i - 1], points[i + 1]];
      if (before === undefined || after === undefined) return `${i === 0 ? 'M' : 'L'}${point.join(' ')}`;
      const radius = Math.min(CORNER_RADIUS, distance(before, point) / 2, distance(point, after) / 2);
      const [start, end] = [toward(point, before, radius), toward(point, after, radius)];
      return `L${start.join(' ')}Q${point.join(' ')} ${end.join(' ')}`;
    })
    .join('');
}
