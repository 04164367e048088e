import { expect, test } from 'vitest';
import { parseSiteUrl } from './addresses.ts';
import { sitemapOf } from './sitemap.ts';

test.each([
  [undefined, undefined],
  [' ', undefined],
  ['https://example.org', 'https://example.org/'],
  ['https://example.org/orrery', 'https://example.org/orrery/'],
  ['http://Example.org:8080/a b//', 'http://example.org:8080/a%20b/'],
])('SITE_URL %j is %j', (given, url) => expect(parseSiteUrl(given)).toBe(url));

test.each([
  'example.org/orrery',
  '/orrery/',
  'ftp://example.org/',
  'https://example.org/?a=1',
  'https://example.org/#top',
  'https://example.org/index.html',
  'https://me:secret@example.org/',
])('SITE_URL %j is refused with an example', (given) =>
  expect(() => parseSiteUrl(given)).toThrow('such as https://example.org/orrery/'),
);

test('the sitemap names a folder for its index, escapes addresses and has no error page', () => {
  const files = ['index.html', 'lessons/canary/index.html', 'manual/404.html', 'manual/q&a index.html'];
  expect(sitemapOf(files, 'https://example.org/a/').match(/(?<=<loc>)[^<]+/g)).toEqual([
    'https://example.org/a/',
    'https://example.org/a/lessons/canary/',
    'https://example.org/a/manual/q&amp;a%20index.html',
  ]);
});
