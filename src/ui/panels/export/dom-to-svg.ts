import { polygonPoints, type Rect } from './clip-polygon.ts';
import { type SvgFill, parseComputedColour } from './colour.ts';
import { lineRuns, selectedRun, type TextRun } from './text-runs.ts';

// What is drawn on the page, drawn again as shapes and words that every program for pictures reads: no HTML in it, no style sheets.

const SVG = 'http://www.w3.org/2000/svg';
const XML = 'http://www.w3.org/XML/1998/namespace';

interface Walk {
  /** Upper left corner of the picture on the page. */
  readonly left: number;
  readonly top: number;
  /** px of the picture for one px of style: React Flow's zoom. */
  readonly scale: number;
}

/** How an element looks, as children of an SVG document whose first px is the element's own. */
export function elementToSvg(element: Element): DocumentFragment {
  const { left, top } = element.getBoundingClientRect();
  const out = document.createDocumentFragment();
  drawElement(element, out, { left, top, scale: 1 });
  return out;
}

function shape(name: string, attributes: Readonly<Record<string, string | number>>): SVGElement {
  const made = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes))
    made.setAttribute(key, typeof value === 'number' ? String(round(value)) : value);
  return made;
}

const round = (value: number): number => Math.round(value * 100) / 100;
const px = (value: string): number => Number.parseFloat(value) || 0;

function drawElement(element: Element, out: ParentNode, walk: Walk): void {
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.visibility === 'hidden' || element.classList.contains('unseen'))
    return;
  if (element instanceof SVGSVGElement) return drawDrawing(element, out, walk);
  const inner = { ...walk, scale: walk.scale * scaleOf(style) };
  const target = style.opacity === '1' ? out : out.appendChild(shape('g', { opacity: style.opacity }));
  drawBox(style, element.getBoundingClientRect(), target, inner);
  const kept = { ...inner, style };
  if (element instanceof HTMLSelectElement) return drawText([selectedRun(element, style)], target, kept);
  for (const child of inPaintingOrder(element)) {
    if (child instanceof Element) drawElement(child, target, inner);
    else if (child instanceof Text) drawText(lineRuns(child, element, style), target, kept);
  }
}

/** React Flow moves and zooms the whole map by one transform; nothing else on it is scaled. */
function scaleOf({ transform }: CSSStyleDeclaration): number {
  return transform === 'none' ? 1 : new DOMMatrixReadOnly(transform).a || 1;
}

/** Children as they cover one another: by z-index, and as written where that is the same. */
function inPaintingOrder(element: Element): readonly ChildNode[] {
  const layers = [...element.childNodes].map((node) => ({
    node,
    z: node instanceof Element ? Number.parseInt(getComputedStyle(node).zIndex, 10) || 0 : 0,
  }));
  return layers.sort((one, two) => one.z - two.z).map(({ node }) => node);
}

const SIDES = ['Top', 'Right', 'Bottom', 'Left'] as const;

function drawBox(style: CSSStyleDeclaration, box: DOMRect, out: ParentNode, walk: Walk): void {
  const { scale } = walk;
  if (box.width === 0 || box.height === 0) return;
  const rect = { x: box.x - walk.left, y: box.y - walk.top, width: box.width, height: box.height };
  const radius = Math.min(px(style.borderTopLeftRadius) * scale, box.width / 2, box.height / 2);
  const rings = ringsOf(style.boxShadow);
  for (const { spread, fill } of rings.filter(({ inset }) => !inset))
    out.append(frame(rect, radius, { grow: (spread * scale) / 2, width: spread * scale, fill }));
  const background = parseComputedColour(style.backgroundColor);
  if (background.opacity > 0) {
    const paint = { fill: background.colour, 'fill-opacity': background.opacity };
    const turn = new DOMMatrixReadOnly(style.transform).rotate(px(style.rotate));
    const points = polygonPoints(style.clipPath, rect, Math.abs(scale), turn);
    out.append(
      points === null
        ? shape('rect', { ...rect, rx: radius, ...paint })
        : shape('polygon', { points, ...paint }),
    );
  }
  for (const { x, spread, fill } of rings.filter(({ inset }) => inset)) {
    // An inner shadow that is only moved is a bar at the left.
    const bar = { ...rect, width: x * scale, fill: fill.colour, 'fill-opacity': fill.opacity };
    if (spread === 0) out.append(shape('rect', bar));
    else out.append(frame(rect, radius, { grow: -(spread * scale) / 2, width: spread * scale, fill }));
  }
  drawBorder(style, rect, radius, { out, scale });
  if (style.outlineStyle === 'none' || px(style.outlineWidth) === 0) return;
  const width = px(style.outlineWidth) * scale;
  const grow = width / 2 + px(style.outlineOffset) * scale;
  out.append(frame(rect, radius, { grow, width, fill: parseComputedColour(style.outlineColor) }));
}

interface Line {
  /** How far outside the box the middle of the line runs. */
  readonly grow: number;
  readonly width: number;
  readonly fill: SvgFill;
  readonly dashes?: string;
}

function frame(rect: Rect, radius: number, { grow, width, fill, dashes = '' }: Line): SVGElement {
  return shape('rect', {
    x: rect.x - grow,
    y: rect.y - grow,
    width: Math.max(0, rect.width + grow * 2),
    height: Math.max(0, rect.height + grow * 2),
    rx: radius === 0 ? 0 : Math.max(0, radius + grow),
    fill: 'none',
    stroke: fill.colour,
    'stroke-opacity': fill.opacity,
    'stroke-width': width,
    ...(dashes === '' ? {} : { 'stroke-dasharray': dashes }),
  });
}

function drawBorder(
  style: CSSStyleDeclaration,
  rect: Rect,
  radius: number,
  { out, scale }: { readonly out: ParentNode; readonly scale: number },
): void {
  const lines = SIDES.map((side) => {
    const kind = style[`border${side}Style`];
    const width = kind === 'none' ? 0 : px(style[`border${side}Width`]) * scale;
    return { width, fill: parseComputedColour(style[`border${side}Color`]), dashes: dashesOf(kind, width) };
  });
  const [top, right, bottom, left] = lines;
  if (top === undefined || right === undefined || bottom === undefined || left === undefined) return;
  const isWhole = lines.every(({ width, fill }) => width === top.width && fill.colour === top.fill.colour);
  if (isWhole) {
    if (top.width > 0 && top.fill.opacity > 0)
      out.append(frame(rect, radius, { ...top, grow: -top.width / 2 }));
    return;
  }
  const { x, y, width, height } = rect;
  const at = [
    { x1: x, y1: y + top.width / 2, x2: x + width, y2: y + top.width / 2 },
    { x1: x + width - right.width / 2, y1: y, x2: x + width - right.width / 2, y2: y + height },
    { x1: x, y1: y + height - bottom.width / 2, x2: x + width, y2: y + height - bottom.width / 2 },
    { x1: x + left.width / 2, y1: y, x2: x + left.width / 2, y2: y + height },
  ];
  lines.forEach((line, i) => {
    if (line.width === 0 || line.fill.opacity === 0) return;
    const look = {
      stroke: line.fill.colour,
      'stroke-opacity': line.fill.opacity,
      'stroke-width': line.width,
    };
    const made = shape('line', { ...at[i], ...look });
    if (line.dashes !== '') made.setAttribute('stroke-dasharray', line.dashes);
    out.append(made);
  });
}

const dashesOf = (kind: string, width: number): string =>
  kind === 'dashed'
    ? `${round(width * 3)} ${round(width * 2)}`
    : kind === 'dotted'
      ? `${round(width)} ${round(width)}`
      : '';

/** Shadows without blur are rings and bars that mean something; soft ones only lift a card, and paper has no depth. */
function ringsOf(shadows: string) {
  const found: { inset: boolean; x: number; spread: number; fill: SvgFill }[] = [];
  for (const [, colour = '', lengths = '', inset = ''] of shadows.matchAll(
    /((?:rgba?|color|oklab)\([^)]*\)) ((?:-?[\d.]+px ?){4})(inset)?/g,
  )) {
    const [x = 0, , blur = 0, spread = 0] = lengths.trim().split(' ').map(px);
    const fill = parseComputedColour(colour);
    if (blur === 0 && (x > 0 || spread > 0) && fill.opacity > 0)
      found.push({ inset: inset !== '', x, spread, fill });
  }
  // The first one written lies on top.
  return found.reverse();
}

function drawText(
  runs: readonly TextRun[],
  out: ParentNode,
  { left, top, scale, style }: Walk & { readonly style: CSSStyleDeclaration },
): void {
  const size = px(style.fontSize) * scale;
  const { colour, opacity } = parseComputedColour(style.color);
  for (const run of runs) {
    const text = shape('text', {
      x: run.left - left,
      y: run.baseline(scale) - top,
      fill: colour,
      'fill-opacity': opacity,
      'font-family': style.fontFamily,
      'font-size': size,
      'font-weight': style.fontWeight,
      // A program without this font keeps the words within their boxes.
      textLength: run.width,
      lengthAdjust: 'spacingAndGlyphs',
    });
    if (style.textDecorationLine === 'line-through') text.setAttribute('text-decoration', 'line-through');
    if (run.text.includes('  ')) text.setAttributeNS(XML, 'xml:space', 'preserve');
    text.textContent = run.text;
    out.append(text);
  }
}

/** What a style sheet may say of a shape, and a file without one has to say itself. */
const LOOKS = [
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-opacity',
  'stroke-width',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'opacity',
  'font-family',
  'font-size',
  'font-weight',
  'text-anchor',
  'dominant-baseline',
] as const;

/** Icons and wires are drawings already: they are copied, with their looks written into them. */
function drawDrawing(drawing: SVGSVGElement, out: ParentNode, { left, top, scale }: Walk): void {
  const { x, y, width, height } = drawing.getBoundingClientRect();
  if (width === 0 || height === 0) return;
  const copy = drawing.cloneNode(true) as SVGSVGElement;
  const originals = [drawing, ...drawing.querySelectorAll('*')];
  const copies = [copy, ...copy.querySelectorAll('*')];
  const unseen: Element[] = [];
  originals.forEach((original, i) => {
    const made = copies[i] as Element;
    if (!writeLooks(original, made)) unseen.push(made);
  });
  for (const gone of unseen) gone.remove();
  copy.setAttribute('x', String(round(x - left)));
  copy.setAttribute('y', String(round(y - top)));
  copy.setAttribute('width', String(round(width)));
  copy.setAttribute('height', String(round(height)));
  if (!copy.hasAttribute('viewBox'))
    copy.setAttribute('viewBox', `0 0 ${round(width / scale)} ${round(height / scale)}`);
  copy.setAttribute('overflow', 'visible');
  out.append(copy);
}

/** Answers false for what is not seen. */
function writeLooks(original: Element, copy: Element): boolean {
  const style = getComputedStyle(original);
  for (const name of [...copy.attributes].map((attribute) => attribute.name))
    if (/^(class|style|data-|aria-|role|tabindex|id$)/.test(name)) copy.removeAttribute(name);
  const isLine = style.getPropertyValue('stroke') !== 'none';
  for (const look of LOOKS) {
    const value = style.getPropertyValue(look);
    if (look.startsWith('stroke-') && !isLine) continue;
    if (value === '' || value === 'none' ? look !== 'fill' && look !== 'stroke' : value === DEFAULTS[look])
      continue;
    if (look !== 'fill' && look !== 'stroke') copy.setAttribute(look, value);
    else writeColour(copy, look, value, style);
  }
  const isTransparent =
    /^(path|line|rect|circle|polyline)$/.test(original.tagName) &&
    parseComputedColour(style.fill).opacity === 0 &&
    parseComputedColour(style.stroke).opacity === 0;
  return style.display !== 'none' && style.visibility !== 'hidden' && !isTransparent;
}

const DEFAULTS: Readonly<Record<string, string>> = {
  'fill-opacity': '1',
  'stroke-opacity': '1',
  opacity: '1',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  'text-anchor': 'start',
  'dominant-baseline': 'auto',
};

function writeColour(
  copy: Element,
  look: 'fill' | 'stroke',
  value: string,
  style: CSSStyleDeclaration,
): void {
  const { colour, opacity } = parseComputedColour(value);
  copy.setAttribute(look, colour);
  const whole = opacity * Number(style.getPropertyValue(`${look}-opacity`) || 1);
  if (whole < 1 && colour !== 'none') copy.setAttribute(`${look}-opacity`, String(round(whole)));
}
