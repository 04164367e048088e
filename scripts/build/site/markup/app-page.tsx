/** Adds link previews to the app's index.html, and links for readers without JavaScript. */
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { translatorFor } from '../../../../src/ui/kit/i18n.ts';
import { INDEX_PATH, LOCALES, localPath, MAP_PATH, manualPath } from '../addresses.ts';
import { PreviewTags, PRODUCT } from './preview-tags.tsx';

const marked = (content: ReactNode): string => `<!--site-->${renderToStaticMarkup(content)}<!--/site-->`;

/** It replaces what an earlier run has added. */
export function withSiteTags(html: string, siteUrl: string | undefined): string {
  const description = translatorFor('en')('site.about');
  const tags = (
    <PreviewTags title={PRODUCT} locale="en" path="" pictureOf={MAP_PATH} {...{ description, siteUrl }} />
  );
  const links = LOCALES.map(translatorFor).map((t) => (
    <p key={t.locale} lang={t.locale}>
      <a href={localPath(INDEX_PATH, t.locale)}>{t('site.lessons')}</a>
      {' · '}
      <a href={localPath(MAP_PATH, t.locale)}>{t('site.architecture')}</a>
      {' · '}
      <a href={manualPath(t.locale)}>{t('site.manual')}</a>
    </p>
  ));
  return html
    .replaceAll(/<!--site-->.*?<!--\/site-->/gs, '')
    .replace('</head>', (end) => marked(tags) + end)
    .replace('</noscript>', (end) => marked(links) + end);
}
