import type { Page } from '@playwright/test';

interface DrawnText {
  readonly text: string;
  readonly sizeInPx: number;
  /** The class of the nearest element that has one. */
  readonly box: string;
}

/**
 * The texts in sight, as large as they are drawn: the size their style gives them times every scale above them, the map's
 * zoom and a picture's viewBox included. What is scrolled out of sight counts, too, since it can be scrolled to.
 */
export function drawnTexts(page: Page): Promise<readonly DrawnText[]> {
  return page.evaluate(() => {
    /** How many px on the screen a px of this element is, upwards from it. */
    const scaleOf = (element: Element): number => {
      const inPicture = element instanceof SVGGraphicsElement ? (element.getCTM()?.a ?? 1) : 1;
      let scale = inPicture;
      let at: Element | null =
        element instanceof SVGElement ? element.closest('svg')!.parentElement : element;
      for (; at !== null; at = at.parentElement) {
        const { transform } = getComputedStyle(at);
        if (transform !== 'none') scale *= new DOMMatrix(transform).a;
      }
      return scale;
    };
    const found: DrawnText[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const parent = node.parentElement;
      const text = (node.textContent ?? '').trim();
      if (parent === null || text === '' || parent.closest('.unseen, script, style, title, option') !== null)
        continue;
      if (!parent.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      const sizeInPx = Number.parseFloat(getComputedStyle(parent).fontSize) * scaleOf(parent);
      const box = parent.closest('[class]')?.getAttribute('class') ?? '';
      if (sizeInPx > 0) found.push({ text, sizeInPx, box });
    }
    return found;
  });
}

export async function smallTexts(page: Page, leastInPx: number): Promise<readonly string[]> {
  // Browsers round what a zoom makes of a size.
  const small = (await drawnTexts(page)).filter(({ sizeInPx }) => sizeInPx < leastInPx - 0.05);
  return [
    ...new Set(
      small.map(({ text, sizeInPx, box }) => `${sizeInPx.toFixed(1)} px: ${text.slice(0, 60)} (${box})`),
    ),
  ];
}
