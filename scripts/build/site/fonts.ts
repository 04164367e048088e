/** The app's fonts, cut down to what the pages use. Chinese uses the reader's fonts. */
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import metrics from '../../../src/ui/diagram/font-metrics.json' with { type: 'json' };

const require = createRequire(import.meta.url);
const subsetFont = require('subset-font') as (font: Buffer, text: string, options: object) => Promise<Buffer>;

const SOURCES = {
  sans: '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2',
  mono: '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2',
} as const;
const FAMILIES = ['sans', 'mono'] as const;
const CHARACTERS = `${metrics.characters}\u00a0‘’“”–—…·×`;
/** The OpenType names that hold a font's licence and its address. */
const LICENCE_NAMES = [13, 14];

const subsetOf = (family: keyof typeof SOURCES, targetFormat: string, wght: object | number) =>
  subsetFont(readFileSync(require.resolve(SOURCES[family])), CHARACTERS, {
    targetFormat,
    variationAxes: { wght },
    preserveNameIds: LICENCE_NAMES,
    keepFeatures: ['kern'],
    noHinting: true,
  });

export async function writeFonts(folder: string): Promise<void> {
  for (const family of FAMILIES) {
    const font = await subsetOf(family, 'woff2', { min: 400, max: 700, default: 400 });
    writeFileSync(join(folder, `${family}.woff2`), font);
  }
}

/** The weights of the figures, for a renderer that has no variable fonts. */
export const staticFonts = (): Promise<Buffer[]> =>
  Promise.all(FAMILIES.flatMap((family) => [500, 650].map((weight) => subsetOf(family, 'sfnt', weight))));
