/** Sorts a frame's items into the targets that paint them. */
import type { Item } from '../diagram/frame.ts';
import { overlaps } from '../diagram/geometry.ts';
import { FORM_ID } from '../shapes/sketch.ts';

/** A target with the items that it paints, and the targets inside it. Buttons must not be nested. */
export interface Group {
  readonly items: Item[];
  readonly inner: Group[];
}

/** Inner groups are painted last, so an item that a form places on top of one needs a group of its own. */
const liesOnTarget = ({ parent, rect }: Item, { inner }: Group): boolean =>
  (parent === FORM_ID || parent === '') && inner.some(({ items }) => overlaps((items[0] as Item).rect, rect));

export function groupsOf(items: readonly Item[]): Group {
  const root: Group = { items: [], inner: [] };
  const homes = new Map<string, Group>();
  for (const item of items) {
    const outer = homes.get(item.parent) ?? root;
    const home: Group = item.target || liesOnTarget(item, outer) ? { items: [], inner: [] } : outer;
    if (home !== outer) outer.inner.push(home);
    home.items.push(item);
    homes.set(item.id, home);
  }
  return root;
}
