import { readdirSync } from 'node:fs';
import { join, sep } from 'node:path';

const UI = join(import.meta.dirname, '../../src/ui');

/** The translation files of a language, the kit's and the add-ons', as paths from the repository's root. */
export function translationFiles(language: string): string[] {
  return readdirSync(UI, { recursive: true, encoding: 'utf8' })
    .map((path) => `src/ui/${path.replaceAll(sep, '/')}`)
    .filter((path) => path.includes(`/i18n/${language}/`) && path.endsWith('.json'))
    .sort();
}
