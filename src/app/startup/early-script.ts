/**
 * Runs before the first paint, also in browsers that cannot parse the page. It applies the theme, and says why the page
 * has not started. scripts/build/early-script.ts bundles it on its own.
 */
import en from '../../ui/kit/i18n/en/startup.json';
import zhCn from '../../ui/kit/i18n/zh-CN/startup.json';
import { readPreferences } from '../preferences.ts';
import { isBrowserSupported, OLDEST_BROWSERS } from './browser-support.ts';

const root = document.documentElement;
const preferences = readPreferences();
const locale = /[?&#]lang=(en|zh-CN)(?:[&#]|$)/.exec(location.href)?.[1] ?? preferences.locale;
const texts = locale === 'zh-CN' ? zhCn : en;
const isSupported = isBrowserSupported();
let hasFailed = false;

function noticeText(): string {
  if (!isSupported)
    return texts['startup.tooOld'].replace(
      /\{(\w+)\}/g,
      (_, browser: keyof typeof OLDEST_BROWSERS) => OLDEST_BROWSERS[browser],
    );
  if (!hasFailed) return texts['startup.loading'];
  return texts[location.protocol === 'file:' ? 'startup.folder' : 'startup.failed'];
}

/** The page's first render removes the notice. */
function showNotice(): void {
  const notice = document.querySelector('#start-notice');
  if (notice === null) return;
  notice.textContent = noticeText();
  if (hasFailed || !isSupported) notice.setAttribute('role', 'alert');
}

root.dataset['theme'] = preferences.theme;
root.dataset['browser'] = isSupported ? 'supported' : 'too-old';
root.lang = locale;
// It comes when the body has been parsed, and does not wait for the page's modules.
document.addEventListener('readystatechange', showNotice);
window.addEventListener(
  'error',
  ({ target }) => {
    if (target !== window && !(target instanceof HTMLScriptElement)) return;
    hasFailed = true;
    showNotice();
  },
  true,
);
