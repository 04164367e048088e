import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { translationFiles } from '../../../scripts/check/translation-files.ts';
import type { TestPage } from '../driver/test-page.ts';

const ROOT = join(import.meta.dirname, '../../..');
const LABELS = ['aria-label', 'title', 'placeholder'];

/** The first parts of all translation codes. They tell a code from a name such as `deployments.apps`. */
const AREAS = new Set(
  translationFiles('en')
    .flatMap((file) => Object.keys(JSON.parse(readFileSync(join(ROOT, file), 'utf8')) as object))
    .map((code) => code.split('.')[0]),
);

// The scene shows a ConfigMap's key `index.html`, which is not a code of the area `index`.
const isCode = (word: string): boolean =>
  /^[a-z]+(\.[a-zA-Z0-9-]+)+$/.test(word) && AREAS.has(word.split('.')[0]) && word !== 'index.html';

/** The translation codes that the page shows in place of a text or a label. */
export function untranslatedCodes(page: TestPage): readonly string[] {
  return page
    .locator('body :not(script, style)')
    .elements()
    .flatMap((element) => [
      ...LABELS.map((name) => element.getAttribute(name)),
      ...[...element.childNodes].map((node) => (node.nodeType === node.TEXT_NODE ? node.textContent : null)),
    ])
    .flatMap((text) => text?.split(/\s+/) ?? [])
    .map((word) => word.replaceAll(/^\(+|[:,.…)]+$/g, ''))
    .filter(isCode);
}
