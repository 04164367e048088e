/** Lays screenshots out on one image. */
import type { Page } from '@playwright/test';

export interface Screenshot {
  readonly caption: string;
  readonly png: Buffer;
  readonly widthInPx: number;
  readonly hasProblems: boolean;
}

const SCALE = 0.5;

const STYLE = `
  body { margin: 0; background: #777; color: #fff; font: 16px sans-serif }
  table { border-spacing: 8px }
  td { vertical-align: top }
  img { display: block }
  .problem { outline: 4px solid red }`;

const cellOf = ({ caption, png, widthInPx, hasProblems }: Screenshot): string =>
  `<td>${caption}<img class="${hasProblems ? 'problem' : ''}" width="${widthInPx * SCALE}"
    src="data:image/png;base64,${png.toString('base64')}">`;

/** Replaces the content of `page`. A screenshot with problems gets a red frame. */
export async function saveContactSheet(
  page: Page,
  rows: readonly (readonly Screenshot[])[],
  path: string,
): Promise<void> {
  await page.goto('about:blank');
  await page.setViewportSize({ width: 2400, height: 1000 });
  const table = rows.map((row) => `<tr>${row.map(cellOf).join('')}`).join('');
  await page.setContent(`<style>${STYLE}</style><table>${table}</table>`);
  await page.locator('table').screenshot({ path });
}
