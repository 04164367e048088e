/** An empty page with the product's colours and fonts. It needs neither a build nor a server. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { BROWSER_FLAGS, findBrowser } from './browser.ts';

const ROOT = join(import.meta.dirname, '../..');

function styleSheet(): string {
  const read = (name: string) => readFileSync(join(ROOT, 'src/ui/kit', name), 'utf8');
  const fonts = read('fonts.css').replaceAll(
    /@fontsource[^"]+/g,
    (path) => `data:font/woff2;base64,${readFileSync(join(ROOT, 'node_modules', path), 'base64')}`,
  );
  return fonts + read('theme.css').replace(/@import .*/, '');
}

export async function openBlankPage(): Promise<{ readonly page: Page; readonly close: () => Promise<void> }> {
  const browser = await chromium.launch({ executablePath: findBrowser(), args: BROWSER_FLAGS });
  const page = await browser.newPage();
  await page.addStyleTag({ content: styleSheet() });
  await page.evaluate(async () => {
    await document.fonts.load('16px "Inter Variable"');
    await document.fonts.load('16px "JetBrains Mono Variable"');
  });
  return { page, close: () => browser.close() };
}
