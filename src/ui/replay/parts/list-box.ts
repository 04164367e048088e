import { type Box, column, row, wrapped } from '../../diagram/box.ts';
import { word } from '../../shapes/basics.ts';

const ITEMS_MAX = 12;

/** A list that loses whole items, and counts them. It is empty if not even one fits. */
export function listBox(items: readonly string[], size: number, width: number, linesMax = 1): Box {
  for (let count = Math.min(items.length, ITEMS_MAX); count > 0; count -= 1) {
    const texts = items.slice(0, count).map((item, i) => (i < count - 1 ? `${item},` : item));
    const words = [...texts, ...(count < items.length ? [`+${items.length - count}`] : [])];
    const box = wrapped(
      width,
      size / 4,
      words.map((text) => word(text, size, 'var(--t2)')),
    );
    if (box.children.length <= linesMax && box.width <= width) return column({}, ...box.children);
  }
  return row({});
}
