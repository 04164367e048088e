import type { TestPage } from '../driver/test-page.ts';

/**
 * Gives the view switch a realistic size, until the next load. In the driver it covers the whole scene, which
 * then has no room to draw Pods on their nodes.
 */
export async function makeRoomForScene(page: TestPage): Promise<void> {
  const { window, session } = page;
  const { getBoundingClientRect } = window.Element.prototype;
  window.Element.prototype.getBoundingClientRect = function measure(this: Element): DOMRect {
    return this.hasAttribute('data-view-switch')
      ? new window['DOMRect'](12, 12, 240, 32)
      : getBoundingClientRect.call(this);
  };
  // The scene measures the switch again when the language changes.
  for (const locale of ['zh-CN', session.state.locale] as const) {
    session.set({ locale });
    await page.wait(0);
  }
}
