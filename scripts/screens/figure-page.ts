/** A page that lays out frames with their captions, and saves them as PNG files. */
import { join } from 'node:path';
import { createElement as h } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import type { Text } from '../../src/protocol/text.ts';
import { openBlankPage } from '../browser/blank-page.ts';
import type { PictureSettings, StepPicture } from './step-pictures.ts';

export type Figure = StepPicture<{ readonly what: Text; readonly why: Text }>;

export interface FigurePage {
  /** Prints the problems of the figures, which make the process fail. */
  readonly save: (path: string, figures: readonly Figure[], title?: string) => Promise<void>;
  /** Saves the same figures again, each as a file of its own. */
  readonly saveEach: (folder: string) => Promise<void>;
  readonly close: () => Promise<void>;
}

export async function openFigurePage(
  { t, area }: PictureSettings,
  columns: number,
  theme: 'light' | 'dark',
): Promise<FigurePage> {
  const { page, close } = await openBlankPage();
  await page.addStyleTag({
    content: `main { display: inline-grid; grid-template-columns: repeat(${columns}, ${area.width}px); gap: 8px; background: #777 }
      main > p { grid-column: 1 / -1; margin: 0; padding: 6px 16px; background: #111; color: #eee; font: 15px monospace; white-space: pre-wrap; overflow-wrap: anywhere }
      figure { margin: 0; background: var(--bg) }
      figcaption { padding: 8px 16px; background: var(--s1); font-size: 16px; line-height: 1.3 }
      b { display: block; font-size: 22px; font-weight: 600 }`,
  });
  function markupOf({ step: { what, why }, svg, problems }: Figure): string {
    for (const problem of problems) console.log(`    ${t.say(what)} ${problem}`);
    if (problems.length > 0) process.exitCode = 1;
    return `<figure>${svg}${renderToStaticMarkup(h('figcaption', null, h('b', null, t.say(what)), t.say(why)))}</figure>`;
  }
  return {
    async save(path, figures, title) {
      const heading = title === undefined ? '' : renderToStaticMarkup(h('p', null, title));
      await page.evaluate(
        ([markup, themeName, lang]) => {
          Object.assign(document.documentElement, { lang }).dataset['theme'] = themeName;
          document.body.innerHTML = `<main>${markup}</main>`;
        },
        [heading + (figures.map(markupOf).join('') || 'No step is in the Cluster view.'), theme, t.locale],
      );
      await page.locator('main').screenshot({ path });
    },
    async saveEach(folder) {
      for (const [i, figure] of (await page.locator('figure').all()).entries())
        await figure.screenshot({ path: join(folder, `${i + 1}.png`) });
    },
    close,
  };
}
