import { readdirSync } from 'node:fs';
import { sep } from 'node:path';

/** Relative to `dist`, with slashes. */
export const htmlFilesIn = (dist: string): readonly string[] =>
  readdirSync(dist, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.html'))
    .map((path) => path.replaceAll(sep, '/'))
    .toSorted();

export function sitemapOf(files: readonly string[], siteUrl: string): string {
  const entries = files
    .filter((file) => !/(?:^|\/)404\.html$/.test(file))
    .map((file) => siteUrl + encodeURI(file.replace(/(?<=^|\/)index\.html$/, '')))
    .map((url) => `<url><loc>${url.replaceAll('&', '&amp;').replaceAll("'", '&apos;')}</loc></url>\n`);
  return `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${entries.join('')}</urlset>
`;
}
