import { expect, test } from 'vitest';
import { sitePagesTag, withSitePages } from './site-pages-tag.ts';

test('the tag replaces an earlier one, and comes before the first script', () => {
  const script = '<script type="module" async src="start.js"></script>';
  const html = `<head><meta charset="utf-8">${script}${sitePagesTag(['manual'])}</head>`;
  expect(withSitePages(html, ['lessons'])).toBe(
    `<head><meta charset="utf-8">${sitePagesTag(['lessons'])}${script}</head>`,
  );
});
