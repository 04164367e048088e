/** Where the site's pages are. Every path is relative to the site's root. */
import type { Locale } from '../../../src/ui/kit/i18n.ts';

export const LOCALES: readonly Locale[] = ['en', 'zh-CN'];

export const INDEX_PATH = 'lessons/';
export const MAP_PATH = 'architecture/';
/** The fonts, the script and the link previews. */
export const FILES_PATH = 'site/';

export const lessonPath = (id: string): string => `${INDEX_PATH}${id}/`;

export const localPath = (path: string, locale: Locale): string =>
  locale === 'en' ? path : `${locale}/${path}`;

export const manualPath = (locale: Locale): string => (locale === 'en' ? 'manual/' : `manual/${locale}/`);

export const PREVIEW_SIZE = { width: 1200, height: 630 } as const;

export const previewPath = (path: string): string => `${FILES_PATH}${path.slice(0, -1)}.png`;

/** A place of the app, such as `#canary:5` or `?mode=playground`, in one language. */
export const appPath = (place: string, locale: Locale): string =>
  place.startsWith('?') ? `${place}&lang=${locale}` : `?lang=${locale}${place}`;

/** Returns the address with a slash at its end, or undefined if there is none. */
export function parseSiteUrl(text = ''): string | undefined {
  if (text.trim() === '') return undefined;
  const url = URL.canParse(text) ? new URL(text) : undefined;
  const isFolder = url && url.href === url.origin + url.pathname && !url.pathname.endsWith('.html');
  if (!url || !isFolder || !/^https?:$/.test(url.protocol))
    throw new Error(
      `SITE_URL must be the address of the site's folder, such as https://example.org/orrery/, not "${text}".`,
    );
  return url.href.replace(/\/*$/, '/');
}
