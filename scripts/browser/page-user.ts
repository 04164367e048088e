/** Uses the page as a person does, in any driven browser. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { DrivenBrowser } from './driven-browser.ts';

/** Only ends a run that hangs. It allows for a very busy machine. */
const PATIENCE_IN_MS = 120_000;
const POLL_IN_MS = 250;

/** The last visible match, which is the topmost. `words` must be in its text or its label. */
const finderOf = (selector: string, words: string): string => `
  const found = [...document.querySelectorAll(${JSON.stringify(selector)})].findLast((element) =>
    (element.textContent + ' ' + element.getAttribute('aria-label')).includes(${JSON.stringify(words)}) &&
    element.getBoundingClientRect().width > 0 && getComputedStyle(element).visibility === 'visible');`;

export class PageUser {
  readonly browser: DrivenBrowser;

  constructor(browser: DrivenBrowser) {
    this.browser = browser;
  }

  /** Runs `body` in the page until it returns something truthy, and calls `meanwhile` between the tries. */
  async until(what: string, body: string, meanwhile?: () => Promise<unknown>): Promise<unknown> {
    const untilMs = Date.now() + PATIENCE_IN_MS;
    let reason = '';
    while (Date.now() < untilMs) {
      // A script fails while the page navigates.
      const result = await this.browser
        .run(body)
        .catch((error: unknown) => void (reason = ` ${String(error)}`));
      if (result) return result;
      await meanwhile?.();
      await sleep(POLL_IN_MS);
    }
    throw new Error(`Waited in vain for ${what}.${reason}`);
  }

  async see(selector: string, words = '', meanwhile?: () => Promise<unknown>): Promise<void> {
    await this.until(
      `${selector} "${words}"`,
      `${finderOf(selector, words)} return found !== undefined;`,
      meanwhile,
    );
  }

  /** Waits until the element is enabled, at rest and not covered. */
  async click(selector: string, words = ''): Promise<void> {
    const body = `${finderOf(selector, words)}
      if (found === undefined || found.disabled) return null;
      found.scrollIntoView({ block: 'nearest' });
      const { left, top, width, height } = found.getBoundingClientRect();
      const point = [left + width / 2, top + height / 2];
      const isAtRest = String(point) === found.lastPoint;
      found.lastPoint = String(point);
      return isAtRest && found.contains(document.elementFromPoint(...point)) ? point : null;`;
    const [x, y] = (await this.until(`a click on ${selector} "${words}"`, body)) as [number, number];
    await this.browser.click(x, y);
  }

  /** Presses the clicker's Next until the element is there. */
  stepUntil(selector: string, words = ''): Promise<void> {
    return this.see(selector, words, async () => {
      await this.browser.press(['PageDown']);
      // Otherwise a slow page would be stepped past the element.
      await this.browser.run(
        'window.isDrawn = false; requestAnimationFrame(() => requestAnimationFrame(() => (window.isDrawn = true)));',
      );
      await this.until('the next frame', 'return window.isDrawn;');
    });
  }

  async typeLine(line: string): Promise<void> {
    await this.browser.press([...line.split(''), 'Enter']);
  }

  /** Loads the address as a new document, even if only its fragment differs. */
  async visit(address: string): Promise<void> {
    await this.browser.open('about:blank');
    await this.until('a blank page', `return location.href === 'about:blank';`);
    await this.browser.open(address);
  }

  async reload(): Promise<void> {
    await this.browser.run('window.isOld = true; setTimeout(() => location.reload());');
    await this.until('the reload', 'return window.isOld === undefined;');
  }
}
