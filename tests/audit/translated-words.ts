import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ENGLISH = join(import.meta.dirname, '../../src/ui/kit/i18n/en');

/** A caption may take one of these as a variable, such as "objects". It is wording, not a fact of the run. */
export const TRANSLATED_WORDS: ReadonlySet<string> = new Set(
  readdirSync(ENGLISH)
    .filter((name) => name.endsWith('.json'))
    .flatMap((name) =>
      Object.values(JSON.parse(readFileSync(join(ENGLISH, name), 'utf8')) as Record<string, string>),
    ),
);
