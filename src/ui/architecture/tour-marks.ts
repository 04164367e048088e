/** Adapts a component's usual picture to the tour's caption. */
import { arrange, row } from '../diagram/box.ts';
import type { Frame, Item } from '../diagram/frame.ts';
import { centreOf, inflate, point, rectAround, rightOf } from '../diagram/geometry.ts';
import { measureText } from '../diagram/measure-text.ts';
import { bold, surface } from '../shapes/basics.ts';

const MARK = 'var(--now)';
/** The marks follow the picture's own motion. */
const MARK_CUE = 0.88;

/** Puts a ring around each item that has a tag, and the tag on its top right corner. */
export function withTags(frame: Frame, tagOf: (item: Item) => string | undefined): Frame {
  const marks = frame.items.flatMap((item) => {
    const tag = tagOf(item);
    if (tag === undefined) return [];
    const own = { id: `tag of ${item.id}`, cue: MARK_CUE };
    const ring = row({
      ...own,
      id: `ring of ${item.id}`,
      paint: surface('none', { radius: 9, stroke: MARK, strokeWidth: 2.5 }),
    });
    const box = row(
      { ...own, padding: [0, 7], paint: surface(MARK, { radius: 9 }) },
      bold(tag, 14, 'var(--nowink)'),
    );
    const at = point(rightOf(item.rect) - box.width / 2 + 6, item.rect.y - 6);
    return {
      ring: arrange(ring, inflate(item.rect, 2)),
      tag: arrange(box, rectAround(at, box.width, box.height)),
    };
  });
  return {
    ...frame,
    items: [...frame.items, ...marks.flatMap(({ ring }) => ring)],
    labels: [...frame.labels, ...marks.flatMap(({ tag }) => tag)],
  };
}

/** Replaces names by others that are no wider. */
export function withNames(frame: Frame, names: ReadonlyMap<string, string>): Frame {
  const renamed = (item: Item): Item => {
    const { paint, rect } = item;
    const text = paint?.kind === 'text' ? names.get(paint.text) : undefined;
    if (paint?.kind !== 'text' || text === undefined) return item;
    const width = measureText(text, paint);
    return width > rect.width
      ? item
      : { ...item, paint: { ...paint, text }, rect: rectAround(centreOf(rect), width, rect.height) };
  };
  return { ...frame, items: frame.items.map(renamed) };
}
