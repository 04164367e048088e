/** Arranges a frame's items as the eye sees them: each inside the shape that it is drawn on. */
import type { Item, Wire } from '../../src/ui/diagram/frame.ts';
import { encloses, inflate } from '../../src/ui/diagram/geometry.ts';

export interface Shape {
  readonly item: Item;
  /** Empty if `arrange` made up the item's ID from its parent and its paint. */
  readonly name: string;
  readonly parent: Shape | undefined;
  readonly children: Shape[];
}

const TOLERANCE_IN_PX = 0.5;

function nameOf({ id, parent, paint }: Item): string {
  const own = paint?.kind === 'text' ? `"${paint.text}"` : paint?.kind === 'icon' ? paint.name : paint?.kind;
  const isMadeUp = [`${parent} ${own}`, ` ${own}`].some(
    (start) => id.startsWith(start) && /^(?: \d+)?$/.test(id.slice(start.length)),
  );
  return isMadeUp ? '' : id;
}

/** A form places its parts side by side in the frame, so only their rectangles say that a Pod is on a node. */
function holderOf(item: Item, siblings: readonly Shape[]): Shape | undefined {
  const inner = inflate(item.rect, -TOLERANCE_IN_PX);
  const holder = siblings.findLast(
    ({ item: { rect, paint }, children }) =>
      (paint ? 'fill' in paint : children.length > 0) && encloses(rect, inner),
  );
  const deeper = holder && holderOf(item, holder.children);
  return deeper ?? (holder?.item.paint ? holder : undefined);
}

/** Adds the items to `roots`. Those for which `floats` is true stay with their declared parent. */
export function addShapes(roots: Shape[], items: readonly Item[], floats: (item: Item) => boolean): void {
  const byId = new Map<string, Shape>();
  for (const item of items) {
    const declared = byId.get(item.parent);
    const parent = (floats(item) ? undefined : holderOf(item, declared?.children ?? roots)) ?? declared;
    const shape: Shape = { item, name: nameOf(item), parent, children: [] };
    (parent?.children ?? roots).push(shape);
    byId.set(item.id, shape);
  }
}

/** A wire's label has the start of the wire's ID. It lies wherever there is room. */
export const isLabelOf = ({ id }: Pick<Wire, 'id'>, item: Item): boolean =>
  item.parent === '' && (id.startsWith(item.id) || item.id.startsWith(id));

export const flattened = (shapes: readonly Shape[]): readonly Shape[] =>
  shapes.flatMap((shape) => [shape, ...flattened(shape.children)]);
