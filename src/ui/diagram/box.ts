/** Rows and columns. A box is never smaller than its content, so siblings cannot overlap and text cannot be cut. */
import type { Evidence } from '../../protocol/evidence.ts';
import type { Item, Paint, Target, TextStyle, Way } from './frame.ts';
import { type Point, type Rect, rect, rectAround, type Size } from './geometry.ts';
import { LINE_HEIGHT_IN_EM, measureText } from './measure-text.ts';

type Alignment = 'start' | 'centre' | 'end';

export interface BoxOptions {
  /** A box with the same id in two frames moves from one place to the other. */
  readonly id?: string;
  readonly gap?: number;
  readonly padding?: number | readonly [vertical: number, horizontal: number];
  /** Minimum sizes. */
  readonly width?: number;
  readonly height?: number;
  /** Its share of the parent's free space. */
  readonly grow?: number;
  /** Across the direction. By default, a row centres its children and a column stretches them. */
  readonly align?: Alignment | 'stretch';
  readonly justify?: Alignment;
  readonly paint?: Paint;
  readonly target?: Target;
  readonly evidence?: Evidence | undefined;
  /** See `Item.field`. The texts inside it inherit it. */
  readonly field?: string;
  /** See `Item.cue`. Children inherit it. */
  readonly cue?: number;
  /** Children inherit it. */
  readonly opacity?: number | undefined;
}

export interface Box extends BoxOptions, Size {
  readonly width: number;
  readonly height: number;
  readonly isRow: boolean;
  readonly children: readonly Box[];
}

export type Child = Box | false | undefined;

const SHARE_BEFORE = { start: 0, stretch: 0, centre: 0.5, end: 1 } as const;

const paddingOf = ({ padding = 0 }: BoxOptions) =>
  typeof padding === 'number' ? ([padding, padding] as const) : padding;

const lengthOf = (children: readonly Box[], isRow: boolean, gap: number): number =>
  children.reduce((sum, { width, height }, i) => sum + (isRow ? width : height) + (i > 0 ? gap : 0), 0);

function measure(isRow: boolean, options: BoxOptions, given: readonly Child[]): Box {
  const children = given.filter((child) => child !== false && child !== undefined);
  const along = lengthOf(children, isRow, options.gap ?? 0);
  const across = children.reduce((max, { width, height }) => Math.max(max, isRow ? height : width), 0);
  const [vertical, horizontal] = paddingOf(options);
  return {
    ...options,
    isRow,
    children,
    width: Math.max(options.width ?? 0, (isRow ? along : across) + 2 * horizontal),
    height: Math.max(options.height ?? 0, (isRow ? across : along) + 2 * vertical),
  };
}

export const row = (options: BoxOptions, ...children: readonly Child[]): Box =>
  measure(true, options, children);

export const column = (options: BoxOptions, ...children: readonly Child[]): Box =>
  measure(false, options, children);

/** Takes the free space between its siblings. */
export const SPACER = row({ grow: 1 });

export const text = (content: string, style: TextStyle): Box =>
  row({
    width: measureText(content, style),
    height: style.size * LINE_HEIGHT_IN_EM,
    paint: { kind: 'text', text: content, ...style },
  });

/** Rows that are at most `width` wide, unless a single child is wider. */
export function wrapped(width: number, gap: number, children: readonly Box[]): Box {
  const rows: Box[][] = [];
  let free = Number.NEGATIVE_INFINITY;
  for (const child of children) {
    if (child.width > free) {
      rows.push([]);
      free = width;
    }
    rows.at(-1)?.push(child);
    free -= child.width + gap;
  }
  return column({ gap }, ...rows.map((cells) => row({ gap, align: 'stretch' }, ...cells)));
}

function childRects(box: Box, area: Rect): readonly Rect[] {
  const { isRow, children, gap = 0, justify = 'start', align = isRow ? 'centre' : 'stretch' } = box;
  const [vertical, horizontal] = paddingOf(box);
  const [x, y] = [area.x + horizontal, area.y + vertical];
  const [width, height] = [area.width - 2 * horizontal, area.height - 2 * vertical];
  const [along, across] = isRow ? [width, height] : [height, width];
  const free = along - lengthOf(children, isRow, gap);
  const shares = children.reduce((sum, { grow = 0 }) => sum + grow, 0);
  let next = shares > 0 ? 0 : free * SHARE_BEFORE[justify];
  return children.map((child) => {
    const [ownLength, ownBreadth] = isRow ? [child.width, child.height] : [child.height, child.width];
    const length = ownLength + (child.grow ? (free * child.grow) / shares : 0);
    const breadth = align === 'stretch' && child.paint?.kind !== 'text' ? across : ownBreadth;
    const [start, offset] = [next, (across - breadth) * SHARE_BEFORE[align]];
    next += length + gap;
    return isRow
      ? rect(x + start, y + offset, length, breadth)
      : rect(x + offset, y + start, breadth, length);
  });
}

/** Text is identified by its content, so that a new value replaces the old one instead of moving. */
const nameOf = (paint: Paint): string =>
  paint.kind === 'text' ? `"${paint.text}"` : paint.kind === 'icon' ? paint.name : paint.kind;

type Inherited = { readonly [Key in 'cue' | 'opacity' | 'field']?: Box[Key] | undefined };

const fieldOf = (paint: Paint | undefined, field: string | undefined): Pick<Item, 'field'> =>
  field && paint?.kind === 'text' ? { field } : {};

/** Places a box in an area that is at least its size. Boxes without an id, paint or evidence only arrange others. */
export function arrange(root: Box, area: Rect): readonly Item[] {
  const items: Item[] = [];
  const counts = new Map<string, number>();
  const place = (box: Box, at: Rect, parent: string, outer: Inherited): void => {
    const { paint, target, evidence, cue = outer.cue, opacity = outer.opacity, field = outer.field } = box;
    let id = box.id ?? (paint ? `${parent} ${nameOf(paint)}` : evidence && `${parent} ${evidence.kind}`);
    if (id !== undefined) {
      const count = counts.get(id) ?? 0;
      counts.set(id, count + 1);
      if (count > 0) id = `${id} ${count}`;
      items.push({
        id,
        parent,
        rect: at,
        paint,
        target,
        cue,
        ...(evidence && { evidence }),
        ...(opacity !== undefined && { opacity }),
        ...fieldOf(paint, field),
      });
    }
    for (const [i, inner] of childRects(box, at).entries())
      place(box.children[i] as Box, inner, id ?? parent, { cue, opacity, field });
  };
  place(root, area, '', {});
  return items;
}

/** The first form that fits the room, or else the one that comes closest. `build` may skip all forms but one. */
export function firstFitting<Form>(
  forms: readonly Form[],
  room: Partial<Size>,
  build: (form: Form) => Box | undefined,
): Box {
  const { width = Number.POSITIVE_INFINITY, height = Number.POSITIVE_INFINITY } = room;
  let best = { box: SPACER, excess: Number.POSITIVE_INFINITY };
  for (const form of forms) {
    const box = build(form);
    if (box === undefined) continue;
    const excess = Math.max(0, box.width - width) + Math.max(0, box.height - height);
    if (excess < 0.01) return box;
    if (excess < best.excess) best = { box, excess };
  }
  return best.box;
}

export const placeAt = (box: Box, centre: Point): readonly Item[] =>
  arrange(box, rectAround(centre, box.width, box.height));

/** A box as a frame's cargo. */
export const carried = (box: Box, way: Way): readonly Item[] =>
  placeAt(box, way.points.at(-1) as Point).map((item) => ({ ...item, way }));

/** How many boxes pass the test, among this one and all inside it. */
export const countBoxes = (box: Box, test: (one: Box) => boolean): number =>
  box.children.reduce((sum, child) => sum + countBoxes(child, test), Number(test(box)));
