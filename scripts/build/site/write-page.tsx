/** Writes one page in both languages. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import type { Frame } from '../../../src/ui/diagram/frame.ts';
import { type Locale, TextProvider, translatorFor } from '../../../src/ui/kit/i18n.ts';
import { INDEX_PATH, lessonPath, LOCALES, localPath, MAP_PATH, previewPath } from './addresses.ts';
import { catalog } from './content/catalog.ts';
import { readMap } from './content/map.ts';
import { playFirstPage } from './content/play-first-page.ts';
import { playLesson } from './content/play-lesson.ts';
import { withSiteTags } from './markup/app-page.tsx';
import { IndexPage } from './markup/index-page.tsx';
import { LessonPage } from './markup/lesson-page.tsx';
import { type PageAddress, PageContext } from './markup/links.ts';
import { MapPage } from './markup/map-page.tsx';
import { previewPng } from './preview.ts';
import { writeStepPosters } from './step-posters.ts';
import './texts.ts';

export interface Site {
  readonly dist: string;
  readonly siteUrl: string | undefined;
}

export const htmlOf = (page: ReactNode, address: PageAddress, locale: Locale): string =>
  `<!doctype html>${renderToStaticMarkup(
    <PageContext value={address}>
      <TextProvider locale={locale}>{page}</TextProvider>
    </PageContext>,
  )}\n`;

function write({ dist }: Site, path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(dist, path)), { recursive: true });
  writeFileSync(join(dist, path), content);
}

async function writeBoth(site: Site, path: string, pageIn: (locale: Locale) => ReactNode, preview?: Frame) {
  const { siteUrl } = site;
  for (const locale of LOCALES)
    write(site, `${localPath(path, locale)}index.html`, htmlOf(pageIn(locale), { path, siteUrl }, locale));
  if (siteUrl !== undefined && preview) write(site, previewPath(path), await previewPng(preview));
}

/** `name` is a lesson's ID, `architecture`, or `index`, which includes the tags of the app's page. */
export async function writePage(name: string, site: Site): Promise<void> {
  const entry = catalog().find(({ id }) => id === name);
  if (entry) {
    const { steps, posters, keyFrame } = entry.lesson ? await playLesson(entry.lesson) : playFirstPage();
    if (entry.lesson && posters) writeStepPosters(site.dist, entry.lesson, posters);
    await writeBoth(
      site,
      lessonPath(name),
      (locale) => <LessonPage entry={entry} steps={steps[locale]} />,
      keyFrame,
    );
  } else if (name === 'architecture') {
    const mapIn = await readMap();
    const maps = { en: mapIn(translatorFor('en')), 'zh-CN': mapIn(translatorFor('zh-CN')) };
    await writeBoth(site, MAP_PATH, (locale) => <MapPage map={maps[locale]} />, maps.en.overview.wide);
  } else {
    await writeBoth(site, INDEX_PATH, () => <IndexPage />);
    write(
      site,
      'index.html',
      withSiteTags(readFileSync(join(site.dist, 'index.html'), 'utf8'), site.siteUrl),
    );
  }
}
