/** A piece of text that stands on one line. */
export interface TextRun {
  readonly text: string;
  /** Places on the page, in px. */
  readonly left: number;
  readonly width: number;
  /** Where the line's letters stand; `scale` is the px on the page for one px of style. */
  readonly baseline: (scale: number) => number;
}

/** The lines on which a text stands, and of each what is seen of it. */
export function lineRuns(node: Text, parent: Element, style: CSSStyleDeclaration): readonly TextRun[] {
  const range = document.createRange();
  range.selectNodeContents(node);
  const rects = [...range.getClientRects()].filter(({ width }) => width > 0);
  const font = ascentOf(style);
  const run = (text: string, { left, top, width, height }: DOMRect): TextRun => ({
    text,
    left,
    width,
    baseline: (scale) => top + (height - (font.ascent + font.descent) * scale) / 2 + font.ascent * scale,
  });
  const [first] = rects;
  if (first === undefined) return [];
  const box = clipOf(parent);
  if (rects.length === 1 && (box === null || first.right <= box.right + 1))
    return [run(collapsed(node.data), first)];
  return linesOf(node, range).flatMap(({ from, to }) => {
    range.setStart(node, from);
    range.setEnd(node, to);
    const rect = range.getBoundingClientRect();
    const text = collapsed(node.data.slice(from, to));
    if (text === '' || (box !== null && (rect.top >= box.bottom - 1 || rect.left >= box.right))) return [];
    return box !== null && rect.right > box.right + 1
      ? [cutRun(node, range, { from, to, right: box.right }, run)]
      : [run(text, rect)];
  });
}

const collapsed = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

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

/** How far a font reaches above and below its baseline, in px of style. */
function ascentOf({ fontWeight, fontSize, fontFamily }: CSSStyleDeclaration): Ascent {
  const font = `${fontWeight} ${fontSize} ${fontFamily}`;
  const known = ascents.get(font);
  if (known !== undefined) return known;
  measure ??= document.createElement('canvas').getContext('2d');
  if (measure === null) return { ascent: 0, descent: 0 };
  measure.font = font;
  const { fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } = measure.measureText('x');
  ascents.set(font, { ascent, descent });
  return { ascent, descent };
}
