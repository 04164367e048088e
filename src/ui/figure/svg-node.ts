/** A frame's shapes as SVG elements in plain data. The page's own components paint them. */
import { createElement as h, type ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { ItemView, WireView } from '../canvas/frame-view.tsx';
import type { Frame, Item, Wire } from '../diagram/frame.ts';
import { plainText } from './plain-text.ts';

export type Attributes = Readonly<Record<string, string | number>>;

/** Strings and attribute values are already escaped. */
export interface SvgNode {
  readonly tag: string;
  readonly attributes: Attributes;
  readonly children: readonly (SvgNode | string)[];
}

export type Shape = Item | Wire;

export const node = (tag: string, attributes: Attributes, ...children: SvgNode['children']): SvgNode => ({
  tag,
  attributes,
  children,
});

export const isAnimation = (one: SvgNode | string): boolean =>
  typeof one !== 'string' && 'begin' in one.attributes;

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

export const xmlText = (text: string): string =>
  plainText(text).replaceAll(/[&<>"]/g, (sign) => ENTITIES[sign] ?? sign);

/** React escapes every `<`, `>` and `"` that is not markup. An icon's paths stay one string. */
const TOKEN = /<svg([^>]*)>(.*?)<\/svg>|<(\w+)([^>]*)>|<\/\w+>|([^<]+)/g;
const PAGE_ONLY = /^(?:class|xmlns|aria-|data-)/;
/** These may be shares of 1. Any other number is in pixels. */
const FINE = /opacity|dasharray/;

function attributesIn(markup: string): Attributes {
  const entries = [...markup.matchAll(/([\w-]+)="([^"]*)"/g)].flatMap(([, name = '', value = '']) => {
    const digits = FINE.test(name) ? 2 : 1;
    const short = value.replaceAll(/-?\d+\.\d+(?:e-\d+)?/g, (one) => String(+Number(one).toFixed(digits)));
    return PAGE_ONLY.test(name) ? [] : [[name, short] as const];
  });
  return Object.fromEntries(entries);
}

function iconOf(attributes: Attributes, paths: string): SvgNode {
  const ink = paths.includes('currentColor') && { color: attributes['stroke'] ?? '' };
  return node('svg', { ...attributes, ...ink }, paths.replaceAll(/><\/\w+>/g, '/>'));
}

function nodesOf(element: ReactElement): SvgNode['children'] {
  const open: (SvgNode | string)[][] = [[]];
  for (const [, icon, paths = '', tag, attributes = '', text] of renderToStaticMarkup(element).matchAll(
    TOKEN,
  )) {
    const siblings = open.at(-1) ?? [];
    if (icon !== undefined) siblings.push(iconOf(attributesIn(icon), paths));
    else if (text !== undefined) siblings.push(text);
    else if (tag === undefined) open.pop();
    else {
      const children: (SvgNode | string)[] = [];
      siblings.push({ tag, attributes: attributesIn(attributes), children });
      open.push(children);
    }
  }
  return open[0] ?? [];
}

export const isWire = (shape: Shape): shape is Wire => 'points' in shape;

/** A group, or undefined for a shape that paints nothing. */
export function shapeNode(shape: Shape): SvgNode | undefined {
  if (isWire(shape)) return nodesOf(h(WireView, { wire: shape }))[0] as SvgNode | undefined;
  const paint =
    shape.paint?.kind === 'text' ? { ...shape.paint, text: plainText(shape.paint.text) } : shape.paint;
  return paint && (nodesOf(h(ItemView, { item: { ...shape, paint } }))[0] as SvgNode);
}

/** In the order in which they are painted. */
export const layersOf = ({ items, wires, labels }: Frame): readonly (readonly Shape[])[] => [
  items,
  wires,
  labels,
];

export const shapeNodes = (shapes: readonly Shape[]): readonly SvgNode[] =>
  shapes.flatMap((shape) => shapeNode(shape) ?? []);

export const frameNodes = (frame: Frame): readonly SvgNode[] => layersOf(frame).flatMap(shapeNodes);
