import { fullWidthCharacterIn } from '../base/encoding/full-width.ts';
import { lookupTable } from '../base/lookup.ts';
import type { ProgramCall } from '../protocol/program-call.ts';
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
  return adviceFor(line.split(/\s+/), character);
}

const IMAGE_COMMANDS = new Set([
  'docker pull',
  'docker push',
  'docker tag',
  'docker rmi',
  'minikube image load',
]);

function imageNamesOf(line: string, { command, words }: ProgramCall): readonly string[] {
  const typed = words.map(([start, end]) => line.slice(start, end));
  if (command === 'docker build') return typed.filter((_, i) => ['-t', '--tag'].includes(typed[i - 1] ?? ''));
  return IMAGE_COMMANDS.has(command) ? typed : [];
}

/** Most errors of docker and minikube do not quote the image name, which must be ASCII. */
export function imageNameAdvice(line: string, calls: readonly ProgramCall[]): Text | undefined {
  const names = calls.flatMap((call) => (call.exitCode === 0 ? [] : imageNamesOf(line, call)));
  return adviceFor(names, typoIn(names.join(' ')));
}

function adviceFor(words: readonly string[], character: string | undefined): Text | undefined {
  const word = character && words.find((one) => one.includes(character));
  if (!word || !character) return undefined;
  const ascii = ASCII_OF[character];
  return ascii === undefined
    ? text('cause.full-width', { word, character })
    : text('cause.typographic', { word, character, ascii });
}
