import { fullWidthCharacterIn } from '../base/encoding/full-width.ts';
import { lookupTable } from '../base/lookup.ts';
import type { Text } from '../protocol/text.ts';
import { text } from './texts.ts';

/** Chinese input methods and word processors put these in place of hyphens and quotes. */
const ASCII_OF: Readonly<Record<string, string>> = lookupTable({
  '—': '-',
  '–': '-',
  '“': '"',
  '”': '"',
  '‘': "'",
  '’': "'",
});

const typoIn = (quoted: string): string | undefined =>
  fullWidthCharacterIn(quoted) ?? Object.keys(ASCII_OF).find((one) => quoted.includes(one));

/** For an error that quotes a full-width or typographic character of the command line. In Chinese text, it is intended. */
export function fullWidthAdvice(line: string, error: string): Text | undefined {
  const [character] = [...error.matchAll(/"([^"]*)"/g)].flatMap(([, quoted = '']) =>
    /\p{sc=Han}/u.test(quoted) ? [] : (typoIn(quoted) ?? []),
  );
  const word = character && line.split(/\s+/).find((one) => one.includes(character));
  if (!word || !character) return undefined;
  const ascii = ASCII_OF[character];
  return ascii === undefined
    ? text('cause.full-width', { word, character })
    : text('cause.typographic', { word, character, ascii });
}
