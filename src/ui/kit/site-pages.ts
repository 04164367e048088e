/** Addresses of the static pages beside the app. Undefined where this copy has none, such as the offline zip. */
import type { Locale } from './i18n.ts';

/** The build or the server writes the tag. The service worker does not keep these pages. */
const has = (pages: 'manual' | 'lessons'): boolean =>
  document.querySelector(`meta[name="site-pages"][content~="${pages}"]`) !== null &&
  (navigator.onLine || location.hostname === 'localhost');

export const hasLessonPages = (): boolean => has('lessons');

const folderOf = (locale: Locale): string => (locale === 'en' ? '' : `${locale}/`);

export const manualUrl = (locale: Locale): string | undefined =>
  has('manual') ? `manual/${folderOf(locale)}` : undefined;

/** One lesson's page, or the list of all. */
export const lessonPageUrl = (locale: Locale, id = ''): string | undefined =>
  has('lessons') ? `${folderOf(locale)}lessons/${id && `${id}/`}` : undefined;

/** In a new tab, so that the cluster keeps running. */
export const openSitePage = (url: string): void => void window.open(url, '_blank', 'noopener');
