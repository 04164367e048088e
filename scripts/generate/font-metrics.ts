/** `npm run font-metrics` measures the page's font in a browser, so that layouts need none. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openBlankPage } from '../browser/blank-page.ts';

const TARGET = join(import.meta.dirname, '../../src/ui/diagram/font-metrics.json');
const CHARACTERS = `${String.fromCodePoint(...Array.from({ length: 95 }, (_, i) => 32 + i))}×·•…’“”−`;

const { page, close } = await openBlankPage();
const advances = await page.evaluate((characters) => {
  const span = document.body.appendChild(document.createElement('span'));
  span.style.cssText = 'font-size: 1000px; white-space: pre; text-rendering: geometricPrecision';
  return ['500', '650'].map((weight) =>
    Array.from(characters, (character) => {
      span.style.fontWeight = weight;
      span.textContent = character;
      return Math.round(span.getBoundingClientRect().width);
    }),
  );
}, CHARACTERS);
await close();
const [regular, bold] = advances;
writeFileSync(TARGET, `${JSON.stringify({ characters: CHARACTERS, regular, bold })}\n`);
