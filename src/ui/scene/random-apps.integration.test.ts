/** Draws every form for random objects that it applies to. `npm run frames -- forms` shows the pictures. */
import { expect, test } from 'vitest';
import { testSize } from '../../base/testing/test-size.ts';
import { FORMS, type FormName } from '../forms/catalog.ts';
import { loadCatalog } from '../kit/catalog.ts';
import { translatorFor } from '../kit/i18n.ts';
import { formCasesOf } from './testing/form-cases.ts';
import { AREAS } from './testing/story-problems.ts';

await loadCatalog('zh-CN');

const SEEDS = Array.from({ length: testSize('FORM_SEEDS', 4, 16) }, (_, i) => i + 1);
const drawnNames = new Set<FormName>();

test.each(SEEDS)('every form is legible, and counts as the API does (seed %i)', (seed) => {
  const cases = formCasesOf(seed, translatorFor(seed % 2 === 0 ? 'zh-CN' : 'en'));
  for (const { name } of cases) drawnNames.add(name);
  expect(
    cases.flatMap(({ title, draw }) =>
      Object.entries(AREAS).flatMap(([size, area]) =>
        draw(area).problems.map((problem) => `${title}, ${size}: ${problem}`),
      ),
    ),
  ).toEqual([]);
});

test('the random apps have something for every form', () => {
  // It needs a lesson's file, and has its own test: `manifest-pictures`.
  drawnNames.add('manifest');
  expect(FORMS.map(({ name }) => name).filter((name) => !drawnNames.has(name))).toEqual([]);
});

test('every form can say what it needs', () => {
  expect(
    FORMS.map(({ name }) => `form.${name}.needs`).filter((code) => !translatorFor('en').has(code)),
  ).toEqual([]);
});
