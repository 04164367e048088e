/** The image of a link preview. Chat programs and search engines take no SVG. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import { lazy } from '../../../src/base/lazy.ts';
import type { Frame } from '../../../src/ui/diagram/frame.ts';
import { resolveColour } from '../../../src/ui/figure/colours.ts';
import { frameSvg } from '../../../src/ui/figure/still-svg.ts';
import { PREVIEW_SIZE } from './addresses.ts';
import { staticFonts } from './fonts.ts';

const MARGIN = 40;

const loadRenderer = lazy(async () => {
  await initWasm(readFileSync(createRequire(import.meta.url).resolve('@resvg/resvg-wasm/index_bg.wasm')));
  return staticFonts();
});

/** Only for a frame in English, because the build has no Chinese font. */
export async function previewPng(frame: Frame): Promise<Uint8Array> {
  const { width, height } = PREVIEW_SIZE;
  const { size } = frame;
  const scale = Math.min((width - 2 * MARGIN) / size.width, (height - 2 * MARGIN) / size.height);
  const [x, y] = [(width - size.width * scale) / 2, (height - size.height * scale) / 2];
  // The renderer knows only weights in hundreds, and the fonts by their own names.
  const picture = frameSvg(frame, '', 'en', { theme: 'light', isInline: true })
    .replaceAll('font-weight="650"', 'font-weight="700"')
    .replaceAll('class="m"', 'font-family="JetBrains Mono"')
    .replace(/<style>.*?<\/style>/s, '');
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"><g transform="translate(${x} ${y}) scale(${scale})">${picture}</g></svg>`;
  const fontBuffers = await loadRenderer();
  return new Resvg(svg, {
    background: resolveColour('var(--bg)', 'light').hex,
    font: { fontBuffers, defaultFontFamily: 'Inter' },
  })
    .render()
    .asPng();
}
