/**
 * Writes what a figure embeds: the theme's colours, and the page's fonts cut down to the measured characters.
 * It is a program of its own because subsetting is asynchronous, and the bundler's configuration is not.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import subsetFont from 'subset-font';

const [output, theme, metrics] = process.argv.slice(2);
/** The OpenType names that hold a font's licence and its address. */
const LICENCE_NAMES = [13, 14];

async function subsetOf(file) {
  const { characters } = JSON.parse(readFileSync(metrics, 'utf8'));
  const font = readFileSync(createRequire(import.meta.url).resolve(`@fontsource-variable/${file}`));
  const subset = await subsetFont(font, `${characters}\u00a0`, {
    targetFormat: 'woff2',
    variationAxes: { wght: { min: 500, max: 650, default: 500 } },
    preserveNameIds: LICENCE_NAMES,
    keepFeatures: [],
    noHinting: true,
  });
  return subset.toString('base64');
}

function coloursOf(name) {
  const [, rest] = readFileSync(theme, 'utf8').split(`[data-theme="${name}"] {`);
  const colours = rest.slice(0, rest.indexOf('}')).matchAll(/--([\w-]+): (#[\da-f]{6});/g);
  return Object.fromEntries([...colours].map(([, token, value]) => [token, value]));
}

const fonts = {
  sans: await subsetOf('inter/files/inter-latin-wght-normal.woff2'),
  mono: await subsetOf('jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2'),
};
writeFileSync(output, JSON.stringify({ light: coloursOf('light'), dark: coloursOf('dark'), fonts }));
