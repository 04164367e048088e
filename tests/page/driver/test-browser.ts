/** A browser with an empty profile, and the tabs that a test opens in it. */
import { expect, onTestFinished } from 'vitest';
import { addLocatorMatchers } from './matchers.ts';
import { Profile } from './profile.ts';
import { TestPage } from './test-page.ts';

addLocatorMatchers();

export const PLAYGROUND = '/?mode=playground';

export interface BrowserOptions {
  readonly width?: number;
  readonly height?: number;
  /** The media features that match, such as `prefers-reduced-motion: reduce`. */
  readonly media?: readonly string[];
  /** What a returning user has chosen, such as `{ depth: 2 }`. */
  readonly preferences?: object;
}

export class TestBrowser extends Profile {
  readonly #options: BrowserOptions;
  readonly #pages: TestPage[] = [];

  /** The browser closes when the test ends, and fails it if a page has reported an error. */
  constructor(options: BrowserOptions = {}) {
    super();
    this.#options = options;
    if (options.preferences !== undefined)
      this.localStorage.setItem('kube-orrery.preferences', JSON.stringify(options.preferences));
    onTestFinished(async () => {
      await Promise.all(this.#pages.map((page) => page.close()));
      expect(this.errors, 'errors on the page').toEqual([]);
    });
  }

  /** Opens a tab. Unless a gate holds, the cluster has booted when this returns. */
  async open(address = PLAYGROUND): Promise<TestPage> {
    const { width = 1440, height = 900, media = [] } = this.#options;
    const page = new TestPage(this, { width, height, media });
    this.#pages.push(page);
    await page.goto(address);
    return page;
  }
}

/** Opens a tab in a new browser. */
export const openPage = (address = PLAYGROUND, options?: BrowserOptions): Promise<TestPage> =>
  new TestBrowser(options).open(address);
