/** Tells the app which static pages are beside it, so that it links only to those (src/ui/kit/site-pages.ts). */
import type { Plugin } from 'vite';

export const SITE_PAGES = ['manual', 'lessons'] as const;

export const withSitePages = (html: string, pages: readonly string[]): string =>
  html
    .replace(/<meta name="site-pages"[^>]*>/, '')
    .replace('</head>', `<meta name="site-pages" content="${pages.join(' ')}"></head>`);

/** For static hosts: `npm run build` writes all of the pages after the app. Our own server looks for them instead. */
export const sitePagesPlugin: Plugin = {
  name: 'site-pages',
  apply: (_, { command, mode }) => command === 'build' && mode === 'prepared',
  transformIndexHtml: (html) => withSitePages(html, SITE_PAGES),
};
