/** A piece of text that stands on one line. */
export interface TextRun {
  readonly text: string;
  /** Places on the page, in px. */
  readonly left: number;
  readonly width: number;
  /** Where the line's letters stand; `scale` is the px on the page for one px of style. */
  readonly baseline: (scale: number) => number;
}

function runIn(style: CSSStyleDeclaration): (text: string, rect: DOMRect) => TextRun {
  const font = ascentOf(style);
  return (text, { left, top, width, height }) => ({
    text,
    left,
    width,
    baseline: (scale) => top + (height - (font.ascent + font.descent) * scale) / 2 + font.ascent * scale,
  });
}

/** The visible part of each line of a text. Spaces at the ends of a line only affect its position. */
export function lineRuns(node: Text, parent: Element, style: CSSStyleDeclaration): readonly TextRun[] {
  if (node.data.trim() === '') return [];
  const range = document.createRange();
  range.selectNodeContents(node);
  const rects = [...range.getClientRects()].filter(({ width }) => width > 0);
  if (rects.length === 0) return [];
  const run = runIn(style);
  const box = clipOf(parent);
  const keepsSpaces = /^(pre|pre-wrap|break-spaces)$/.test(style.whiteSpace);
  const lines = rects.length === 1 ? [{ from: 0, to: node.length }] : linesOf(node, range);
  return lines.flatMap((line) => {
    const whole = node.data.slice(line.from, line.to);
    const text = whole.trim();
    if (text === '') return [];
    const from = line.from + whole.indexOf(text);
    const to = from + text.length;
    range.setStart(node, from);
    range.setEnd(node, to);
    const rect = range.getBoundingClientRect();
    if (box !== null && (rect.top >= box.bottom - 1 || rect.left >= box.right)) return [];
    return box !== null && rect.right > box.right + 1
      ? [cutRun(node, range, { from, to, right: box.right }, run)]
      : [run(keepsSpaces ? text : text.replaceAll(/\s+/g, ' '), rect)];
  });
}

/** The chosen option of a drop-down. The browser draws it, so it has no position to measure. */
export function selectedRun(select: HTMLSelectElement, style: CSSStyleDeclaration): TextRun {
  const text = select.selectedOptions[0]?.label ?? '';
  const { left, top, width, height } = select.getBoundingClientRect();
  const inset = select.clientLeft + Number.parseFloat(style.paddingLeft);
  const textWidth = Math.min(width - 2 * inset, measureText(text, fontOf(style))?.width ?? 0);
  return runIn(style)(text, new DOMRect(left + inset, top, textWidth, height));
}

/** Lines begin where a letter stands lower than the one before. Only texts that break are read letter by letter. */
function linesOf(node: Text, range: Range): readonly { readonly from: number; readonly to: number }[] {
  const lines: { from: number; to: number }[] = [];
  let bottom = Number.NEGATIVE_INFINITY;
  for (let at = 0; at < node.length; at += 1) {
    range.setStart(node, at);
    range.setEnd(node, at + 1);
    const rect = range.getBoundingClientRect();
    if (rect.width > 0 && rect.top > bottom - rect.height / 2) {
      lines.push({ from: at, to: at + 1 });
      bottom = rect.bottom;
    }
    const last = lines.at(-1);
    if (last !== undefined) last.to = at + 1;
  }
  return lines;
}

/** The nearest box that hides what runs out of it. */
function clipOf(parent: Element): DOMRect | null {
  for (
    let element: Element | null = parent, i = 0;
    element !== null && i < 3;
    element = element.parentElement, i += 1
  )
    if (getComputedStyle(element).overflowX !== 'visible') return element.getBoundingClientRect();
  return null;
}

/** As much of a line as fits, with the dots that say that there is more. */
function cutRun(
  node: Text,
  range: Range,
  { from, to, right }: { readonly from: number; readonly to: number; readonly right: number },
  run: (text: string, rect: DOMRect) => TextRun,
): TextRun {
  range.setStart(node, from);
  let low = from;
  let high = to;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    range.setEnd(node, middle);
    const { left, width, height } = range.getBoundingClientRect();
    // Dots take about half of a letter's height.
    if (left + width + height / 2 <= right) low = middle;
    else high = middle - 1;
  }
  range.setEnd(node, Math.max(low, from + 1));
  const rect = range.getBoundingClientRect();
  const width = Math.min(right - rect.left, rect.width + rect.height / 2);
  return run(
    `${node.data.slice(from, low).trimEnd()}…`,
    new DOMRect(rect.left, rect.top, width, rect.height),
  );
}

interface Ascent {
  readonly ascent: number;
  readonly descent: number;
}

const ascents = new Map<string, Ascent>();
let measure: CanvasRenderingContext2D | null = null;

const fontOf = ({ fontWeight, fontSize, fontFamily }: CSSStyleDeclaration): string =>
  `${fontWeight} ${fontSize} ${fontFamily}`;

function measureText(text: string, font: string): TextMetrics | null {
  measure ??= document.createElement('canvas').getContext('2d');
  if (measure === null) return null;
  measure.font = font;
  return measure.measureText(text);
}

/** How far a font extends above and below its baseline, in CSS pixels. */
function ascentOf(style: CSSStyleDeclaration): Ascent {
  const font = fontOf(style);
  const known = ascents.get(font);
  if (known !== undefined) return known;
  const metrics = measureText('x', font);
  if (metrics === null) return { ascent: 0, descent: 0 };
  const { fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } = metrics;
  ascents.set(font, { ascent, descent });
  return { ascent, descent };
}
