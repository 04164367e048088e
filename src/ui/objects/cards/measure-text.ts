import type { Font, Measure } from './card-size.ts';

const FONTS: Readonly<Record<Font, readonly [style: string, family: string]>> = {
  name: ['650 13px', '--font-mono'],
  'slim-name': ['650 12px', '--font-mono'],
  kind: ['500 12px', '--font-ui'],
  strong: ['600 12px', '--font-ui'],
  status: ['500 12px', '--font-ui'],
  body: ['400 12px', '--font-ui'],
  note: ['500 11px', '--font-ui'],
  mono: ['500 11px', '--font-mono'],
};
const CACHE_SIZE_MAX = 20_000;

/** Measures on a canvas, which needs no page layout. Make a new one after a font has loaded. */
export function createMeasure(): Measure {
  const context = document.createElement('canvas').getContext('2d');
  const theme = getComputedStyle(document.documentElement);
  const fonts = new Map(
    Object.entries(FONTS).map(([name, [style, family]]) => [
      name,
      `${style} ${theme.getPropertyValue(family)}`,
    ]),
  );
  const widths = new Map<string, number>();
  return (text, font) => {
    const id = `${font} ${text}`;
    const known = widths.get(id);
    if (known !== undefined || context === null) return known ?? text.length * 8;
    context.font = fonts.get(font) ?? '';
    // A canvas ignores font features, and the page's single-storey "a" is wider than the default one.
    const extra = FONTS[font][1] === '--font-mono' ? 0 : (text.split('a').length - 1) * 0.7;
    const width = Math.ceil(context.measureText(text).width + extra) + (text === '' ? 0 : 1);
    if (widths.size > CACHE_SIZE_MAX) widths.clear();
    widths.set(id, width);
    return width;
  };
}
