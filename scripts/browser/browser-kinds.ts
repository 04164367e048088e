/** The three engines that people's browsers are made of, by the names that commands take. */
import { chromium } from '@playwright/test';
import { BROWSER_FLAGS, findBrowser } from './browser.ts';
import type { DrivenBrowser } from './driven-browser.ts';
import { findFirefox, openFirefox } from './firefox.ts';
import { findWebKit, openWebKit } from './webkit.ts';

export interface BrowserKind {
  readonly title: string;
  /** Throws with what to install. */
  readonly find: () => unknown;
  readonly launch: () => Promise<DrivenBrowser>;
  /** Its network is switched off for a page from a folder; WebKitGTK has no such switch. */
  readonly isOffline: boolean;
}

const KINDS: ReadonlyMap<string, BrowserKind> = new Map([
  ['chromium', { title: 'Chromium', find: findBrowser, launch: openChromium, isOffline: true }],
  ['firefox', { title: 'Firefox', find: findFirefox, launch: openFirefox, isOffline: true }],
  ['webkit', { title: 'WebKit', find: findWebKit, launch: openWebKit, isOffline: false }],
]);

export const ALL_BROWSERS = [...KINDS.keys()].join(',');

/** The browsers of a list such as `firefox,webkit`. Ends the program, before anything slow begins, with all that is unknown or has to be installed. */
export function browsersNamed(list: string): readonly BrowserKind[] {
  const names = list.split(',');
  const problems = names.flatMap(browserProblems);
  if (problems.length > 0) {
    console.error(problems.join('\n'));
    process.exit(2);
  }
  return names.flatMap((name) => KINDS.get(name) ?? []);
}

/** Why a browser cannot be used, with what to install. Empty if it can. */
export function browserProblems(name: string): readonly string[] {
  const kind = KINDS.get(name);
  if (kind === undefined) return [`There is no browser "${name}"; name some of ${ALL_BROWSERS}.`];
  try {
    kind.find();
    return [];
  } catch (error) {
    return [error instanceof Error ? error.message : String(error)];
  }
}

async function openChromium(): Promise<DrivenBrowser> {
  const browser = await chromium.launch({ executablePath: findBrowser(), args: BROWSER_FLAGS });
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  return {
    open: async (address) => {
      await page.context().setOffline(address.startsWith('file:'));
      await page.goto(address);
    },
    click: (x, y) => page.mouse.click(x, y),
    press: async (keys) => {
      for (const key of keys) await page.keyboard.press(key);
    },
    screenshot: () => page.screenshot(),
    run: (body) => page.evaluate(`(() => { ${body} })()`),
    close: () => browser.close(),
  };
}
