/** The map in small, with only the components that every cluster has. */
import { arrange, row } from '../../diagram/box.ts';
import type { Item, Surface } from '../../diagram/frame.ts';
import { type Rect, rect } from '../../diagram/geometry.ts';
import { surface } from '../../shapes/basics.ts';
import { PAPER, PURPOSES, ZONE } from './look.ts';

const OUTLINE = surface(PAPER, { radius: 3, stroke: 'var(--line3)', strokeWidth: 1 });

/** On a grid of 100 by 50, in the arrangement of the wide plan. */
const SHAPES: readonly (readonly [area: Rect, paint: Surface])[] = [
  [rect(0, 0, 38, 50), surface(ZONE, { radius: 5 })],
  [rect(42, 0, 58, 50), surface(ZONE, { radius: 5 })],
  [rect(2, 3, 34, 14), { ...OUTLINE, stroke: PURPOSES.storage.colour }],
  [rect(2, 20, 34, 11), surface('var(--map-hub)', { radius: 4 })],
  [rect(2, 35, 16, 12), OUTLINE],
  [rect(20, 35, 16, 12), OUTLINE],
  [rect(36, 25, 9, 0.8), surface(PURPOSES.api.colour, { radius: 0 })],
  [rect(45, 3, 52, 34), OUTLINE],
  [rect(48, 7, 13, 11), OUTLINE],
  [rect(64, 7, 13, 11), OUTLINE],
  [rect(80, 7, 14, 11), surface(ZONE, { radius: 3 })],
  [rect(48, 22, 13, 11), OUTLINE],
  [rect(64, 22, 30, 11), OUTLINE],
  [rect(45, 40, 52, 7), OUTLINE],
];

export const THUMBNAIL_ASPECT = 2;

export function thumbnailItems(id: string, parent: string, area: Rect): readonly Item[] {
  const unit = area.width / 100;
  return SHAPES.flatMap(([{ x, y, width, height }, paint], i) =>
    arrange(
      row({ id: `${id} ${i}`, paint }),
      rect(area.x + x * unit, area.y + y * unit, width * unit, height * unit),
    ),
  ).map((item) => ({ ...item, parent }));
}
