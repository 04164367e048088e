import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { offlinePage } from './offline-page.ts';

const parts = {
  html: readFileSync(join(import.meta.dirname, '../../index.html'), 'utf8'),
  early: 'early()',
  page: 'const found = "</script><!--$&";',
  engine: 'postMessage("</SCRIPT>")',
  style: 'p { content: "</style>$`" }',
  icon: '<svg viewBox="0 0 1 1"/>',
};
const textsOf = (html: string, element: string): string[] =>
  [...html.matchAll(new RegExp(`<${element}\\b[^>]*>(.*?)</${element}>`, 'gis'))].map(
    ([, text = '']) => text,
  );

test('the page that opens from a folder asks for no other file', () => {
  const html = offlinePage(parts);
  expect([...html.matchAll(/(?:src|href)="([^"]*)"/g)].map(([, address]) => address?.slice(0, 19))).toEqual([
    'data:image/svg+xml,',
  ]);
  expect(html).not.toContain('npm start');
});

test('programs and styles stand in it as they were, whatever signs they hold', () => {
  const html = offlinePage(parts);
  const [, engine = '', page = ''] = textsOf(html, 'script');
  const saidBy = (script: string): unknown => {
    let said: unknown;
    runInNewContext(script, { postMessage: (word: unknown) => (said = word) });
    return said;
  };
  expect(saidBy(engine)).toBe('</SCRIPT>');
  expect(saidBy(`${page}; postMessage(found)`)).toBe('</script><!--$&');
  expect(textsOf(html, 'style').at(-1)).toContain('$`');
});

test('its policy lets it run the two scripts that it carries', () => {
  const html = offlinePage(parts);
  const [early, , page] = textsOf(html, 'script').map((text) =>
    createHash('sha256').update(text).digest('base64'),
  );
  expect(html).toContain(`script-src 'sha256-${early}' 'sha256-${page}' 'wasm-unsafe-eval';`);
});

test('an index.html without one of the places is refused by name', () => {
  expect(() => offlinePage({ ...parts, html: parts.html.replace('rel="icon"', 'rel="other"') })).toThrow(
    /index\.html has no place for .*icon/,
  );
});
