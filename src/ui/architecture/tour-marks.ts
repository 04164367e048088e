/** Adapts a component's usual picture to the tour's caption. */
import { arrange, type Box, row } from '../diagram/box.ts';
import type { Frame, Item } from '../diagram/frame.ts';
import { centreOf, inflate, type Point, point, rectAround, rightOf } from '../diagram/geometry.ts';
import { measureText } from '../diagram/measure-text.ts';
import { bold, surface } from '../shapes/basics.ts';

const MARK = 'var(--now)';
/** The marks follow the picture's own motion. */
const MARK_CUE = 0.88;

const tagBox = (id: string, text: string): Box =>
  row(
    { id, cue: MARK_CUE, padding: [0, 7], paint: surface(MARK, { radius: 9 }) },
    bold(text, 14, 'var(--nowink)'),
  );

/** Puts a ring around each item that has a tag, and the tag on its top right corner. */
export function withTags(frame: Frame, tagOf: (item: Item) => string | undefined): Frame {
  const marks = frame.items.flatMap((item) => {
    const tag = tagOf(item);
    if (tag === undefined) return [];
    const ring = row({
      cue: MARK_CUE,
      id: `ring of ${item.id}`,
      paint: surface('none', { radius: 9, stroke: MARK, strokeWidth: 2.5 }),
    });
    const box = tagBox(`tag of ${item.id}`, tag);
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

/** Adds a remark. `anchor` is the share of its width and height that lies before `at`. */
export function withRemark(frame: Frame, text: string, at: Point, anchor: readonly [number, number]): Frame {
  const box = tagBox('remark', text);
  const { width, height } = box;
  const rect = { x: at.x - width * anchor[0], y: at.y - height * anchor[1], width, height };
  return { ...frame, labels: [...frame.labels, ...arrange(box, rect)] };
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
  return { ...frame, items: frame.items.map(renamed), labels: frame.labels.map(renamed) };
}
