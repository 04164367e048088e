/** Finds text on a page that is cut off or printed over other text. */
import type { Page } from '@playwright/test';

interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** A text node, with the part of each of its lines that is on screen. */
interface VisibleText {
  readonly label: string;
  readonly lines: readonly Box[];
  /** Partly hidden by a box that cannot be scrolled or panned. */
  readonly isClipped: boolean;
  /** Numbers the dialog, menu or sticky header that holds it. These cover the page on purpose. */
  readonly layer: number;
}

/** Line boxes of neighbouring rows touch, and zooming rounds their edges. */
const TOLERANCE_IN_PX = 2;

function readVisibleTexts(page: Page): Promise<readonly VisibleText[]> {
  return page.evaluate((tolerance) => {
    const IGNORED = '.unseen, script, style, title, option, .xterm-accessibility, .xterm-helpers';
    const POPUPS =
      'dialog, [role=dialog], [role=menu], [role=tooltip], [role=listbox], [data-evidence], [data-inside-panel], [data-view-switch][data-compact=true]';
    const layers: Element[] = [];

    const layerOf = (element: Element): number => {
      let at: Element | null = element;
      while (at !== null && !at.matches(POPUPS) && getComputedStyle(at).position !== 'sticky')
        at = at.parentElement;
      if (at === null) return -1;
      if (!layers.includes(at)) layers.push(at);
      return layers.indexOf(at);
    };

    /** Cuts a line to each ancestor's box on one axis. `isCut` ignores what scrolling would reveal. */
    const clip = (element: Element, line: Box, axis: 'x' | 'y') => {
      const [from, to] = axis === 'x' ? (['left', 'right'] as const) : (['top', 'bottom'] as const);
      let [start, end] = [line[from], line[to]];
      let [isCut, isScrollable] = [false, false];
      const cutTo = (low: number, high: number) => {
        isCut ||= !isScrollable && (low - start > tolerance || end - high > tolerance);
        [start, end] = [Math.max(start, low), Math.min(end, high)];
      };
      for (let at: Element | null = element; at !== null && at !== document.body; at = at.parentElement) {
        const style = getComputedStyle(at);
        const overflow = axis === 'x' ? style.overflowX : style.overflowY;
        isScrollable ||=
          overflow === 'auto' || overflow === 'scroll' || at.matches('.react-flow, .xterm-rows');
        if (overflow !== 'visible' && !['inline', 'contents'].includes(style.display)) {
          const box = at.getBoundingClientRect();
          cutTo(box[from], box[to]);
        }
        if (style.position === 'fixed') break;
      }
      cutTo(0, axis === 'x' ? innerWidth : innerHeight);
      return { start, end, isCut };
    };

    const texts: VisibleText[] = [];
    const range = document.createRange();
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const parent = node.parentElement;
      const content = node.textContent ?? '';
      if (parent === null || content.trim() === '' || parent.closest(IGNORED) !== null) continue;
      if (!parent.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      range.setStart(node, content.length - content.trimStart().length);
      range.setEnd(node, content.trimEnd().length);
      const clipped = [...range.getClientRects()].map(({ left, right, top, bottom, height }) => {
        // A line's box is taller than its letters.
        const ink = { left, right, top: top + height * 0.15, bottom: bottom - height * 0.15 };
        return { x: clip(parent, ink, 'x'), y: clip(parent, ink, 'y') };
      });
      const lines = clipped
        .filter(({ x, y }) => x.end - x.start > tolerance && y.end - y.start > tolerance)
        .map(({ x, y }) => ({ left: x.start, right: x.end, top: y.start, bottom: y.end }));
      if (lines.length === 0) continue;
      texts.push({
        label: `"${content.trim().slice(0, 60)}" (${parent.closest('[class]')?.classList[0] ?? ''})`,
        lines,
        isClipped: clipped.some(({ x, y }) => x.isCut || y.isCut),
        layer: layerOf(parent),
      });
    }
    return texts;
  }, TOLERANCE_IN_PX);
}

const intersect = (a: Box, b: Box): boolean =>
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > TOLERANCE_IN_PX &&
  Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > TOLERANCE_IN_PX;

const overlap = (a: VisibleText, b: VisibleText): boolean =>
  a.layer === b.layer && a.lines.some((line) => b.lines.some((other) => intersect(line, other)));

/** One line for each text that is clipped, and for each pair that overlaps. */
export async function textProblems(page: Page): Promise<readonly string[]> {
  const texts = await readVisibleTexts(page);
  const problems = texts.flatMap((text, i) => [
    ...(text.isClipped ? [`clipped: ${text.label}`] : []),
    ...texts
      .slice(i + 1)
      .filter((other) => overlap(text, other))
      .map((other) => `overlapping: ${text.label} and ${other.label}`),
  ]);
  return [...new Set(problems)];
}
