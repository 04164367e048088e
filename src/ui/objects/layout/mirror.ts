/** Flips a finished layout, so that owners are left of what they own, as in the scene. */
import type { Rect } from '../../diagram/geometry.ts';
import type { Layout, Route } from './types.ts';

const mapValues = <T>(map: ReadonlyMap<string, T>, change: (value: T) => T): ReadonlyMap<string, T> =>
  new Map([...map].map(([id, value]) => [id, change(value)]));

export function mirrored(layout: Layout): Layout {
  const { width } = layout;
  const flipRect = <T extends Rect>(rect: T): T => ({ ...rect, x: width - rect.x - rect.width });
  const flipRoute = ({ points, joinsAtEnd, label }: Route): Route => ({
    points: points.map(({ x, y }) => ({ x: width - x, y })),
    joinsAtEnd,
    label: label && { ...label, x: width - label.x, anchor: label.anchor === 'start' ? 'end' : 'start' },
  });
  return {
    ...layout,
    cards: mapValues(layout.cards, flipRect),
    lanes: mapValues(layout.lanes, flipRect),
    frames: mapValues(layout.frames, flipRect),
    routes: mapValues(layout.routes, flipRoute),
  };
}
