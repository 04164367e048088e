/** Tells the app which static pages are beside it, so that it links only to those (src/ui/kit/site-pages.ts). */
import { existsSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const SITE_PAGES = ['manual', 'lessons'] as const;

export const sitePagesTag = (pages: readonly string[]): string =>
  `<meta name="site-pages" content="${pages.join(' ')}">`;

/** The tag precedes the scripts, because an async one reads it and may run before the head has been parsed. */
export const withSitePages = (html: string, pages: readonly string[]): string =>
  html.replace(/<meta name="site-pages"[^>]*>/, '').replace(/(?=<script|<\/head>)/, sitePagesTag(pages));

/** For static hosts: lists the pages that `dist` has now. Our own server looks for them on each request instead. */
export function writeSitePagesTag(dist: string, written?: (typeof SITE_PAGES)[number]): void {
  const index = join(dist, 'index.html');
  // `npm run manual` also works without the app.
  if (!existsSync(index)) return;
  const { atime, mtime } = statSync(index);
  const pages = SITE_PAGES.filter((name) => name === written || existsSync(join(dist, name, 'index.html')));
  writeFileSync(index, withSitePages(readFileSync(index, 'utf8'), pages));
  // This time tells `npm start` whether the app is older than its sources.
  utimesSync(index, atime, mtime);
}
