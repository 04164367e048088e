import type { Page } from '@playwright/test';

/**
 * Texts in sight that are drawn smaller than `leastInPx`: the size their style gives them times every scale above them, the map's
 * zoom and a picture's viewBox included. What is scrolled out of sight counts, too, since it can be scrolled to.
 */
export function smallTexts(page: Page, leastInPx: number): Promise<readonly string[]> {
  return page.evaluate((least) => {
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
    const found = new Set<string>();
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const parent = node.parentElement;
      const text = (node.textContent ?? '').trim();
      if (parent === null || text === '' || parent.closest('.unseen, script, style, title, option') !== null)
        continue;
      if (!parent.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      const size = Number.parseFloat(getComputedStyle(parent).fontSize) * scaleOf(parent);
      // Browsers round what a zoom makes of a size.
      if (size > 0 && size < least - 0.05) {
        const box = parent.closest('[class]')?.getAttribute('class') ?? '';
        found.add(`${size.toFixed(1)} px: ${text.slice(0, 60)} (${box})`);
      }
    }
    return [...found];
  }, leastInPx);
}
