import { readFileSync } from 'node:fs';
import { JSDOM } from 'jsdom';
import { expect, test } from 'vitest';
import { OLDEST_BROWSERS } from '../../src/app/startup/browser-support.ts';
import { buildEarlyScript } from './early-script.ts';

const SCRIPT = await buildEarlyScript();
const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

interface Visit {
  readonly url?: string;
  readonly isLight?: boolean;
  readonly isOld?: boolean;
  readonly saved?: object;
}

function visit({ url = 'https://example.org/', isLight = false, isOld = false, saved }: Visit): Document {
  const { window } = new JSDOM(read('../../index.html'), { url, runScripts: 'outside-only' });
  Object.assign(window, {
    matchMedia: (query: string) => ({ matches: isLight && query.includes('light') }),
    CSS: { supports: (feature: string) => !(isOld && feature.includes(':has')) },
  });
  if (saved) window.localStorage.setItem('kube-orrery.preferences', JSON.stringify(saved));
  window.eval(SCRIPT);
  window.document.dispatchEvent(new window.Event('readystatechange'));
  return window.document;
}

const noticeOf = (page: Document): string => page.querySelector('#start-notice')?.textContent ?? '';

test.each([
  [{ isLight: true }, 'light'],
  [{ isLight: false }, 'dark'],
  [{ isLight: false, saved: { theme: 'light' } }, 'light'],
])('%o gets the %s theme before the page loads', (given, theme) => {
  expect(visit(given).documentElement.dataset['theme']).toBe(theme);
});

test('an old browser is told the oldest versions, in one language', () => {
  const page = visit({ isOld: true });
  expect(page.documentElement.dataset['browser']).toBe('too-old');
  expect(noticeOf(page)).toMatch(/^This browser is too old.*Firefox 121, Safari 16\.4/);
  expect(noticeOf(visit({ isOld: true, url: 'https://example.org/?lang=zh-CN' }))).toMatch(
    /^此浏览器版本过旧/,
  );
});

test.each([
  ['https://example.org/', 'Check your connection'],
  ['file:///orrery/index.html', 'Open it from a web server'],
])('at %s, a script that fails to load gets the advice "%s"', (url, advice) => {
  const page = visit({ url });
  expect(noticeOf(page)).toBe('Loading Kube Orrery…');
  const event = page.createEvent('Event');
  event.initEvent('error');
  page.querySelector('script')?.dispatchEvent(event);
  expect(noticeOf(page)).toContain(advice);
});

test('the manual names the oldest browsers', () => {
  const { chrome, firefox, safari } = OLDEST_BROWSERS;
  const manual = read('../../docs/guide/hosting-and-offline.md');
  for (const row of [`Edge | ${chrome} |`, `Firefox | ${firefox} |`, `Safari | ${safari} |`])
    expect(manual).toContain(row);
});
