import { expect, test } from 'vitest';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { formatNames } from './fault-impact-card.tsx';

test.each([
  ['en', 'web, db, api'],
  ['zh-CN', 'web、db、api'],
] as const)('the names in a shortened list are separated in %s', async (locale, names) => {
  await loadCatalog(locale);
  expect(formatNames('web db api', 5, translatorFor(locale))).toContain(names);
});
