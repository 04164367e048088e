/** Writes a sequence diagram in Mermaid's syntax. */
import { plainText } from './plain-text.ts';
import type { SequenceLine } from './sequence.ts';
import { wrapLines } from './wrap-lines.ts';

const ARROWS = { request: '->>', response: '-->>', event: '--)', lost: '-x' } as const;
const FONT = { size: 16 };
const WIDTH = { message: 440, note: 560, participant: 230 } as const;
const LINES_MAX = 12;

const entity = (character: string): string => `#${character.codePointAt(0)};`;

/**
 * What is not known to be harmless becomes an entity code. Mermaid reads a leading `wrap:` as a setting, and
 * `style…:…#…;` as a colour, so some colons do too.
 */
const escaped = (text: string): string =>
  text
    .replaceAll(/[^\p{L}\p{N} .,:/=_()[\]'"?!+×…·→’“”，。：；？！、（）-]/gu, entity)
    .replaceAll(/(?<=wrap):|:(?=\S*#)/g, entity);

const label = (text: string, width: number): string =>
  wrapLines(text, FONT, width, LINES_MAX).map(escaped).join('<br/>');

export function mermaidOf(lines: readonly SequenceLine[]): string {
  const names = [...new Set(lines.flatMap(({ from, to }) => [from, to]))];
  const idOf = (name: string) => `P${names.indexOf(name) + 1}`;
  // Mermaid widens a note over one participant to fit its text, but not a note over several.
  const spanOf = (from: string, to: string) => Math.abs(names.indexOf(to) - names.indexOf(from)) || Infinity;
  const statements = lines.map(({ kind, from, to, text }) =>
    kind === 'note'
      ? `Note over ${[...new Set([from, to])].map(idOf).join(',')}: ${label(text, Math.min(WIDTH.note, spanOf(from, to) * WIDTH.participant))}`
      : `${idOf(from)}${ARROWS[kind]}${idOf(to)}: ${label(text, WIDTH.message)}`,
  );
  const participants = names.map((name) => `participant ${idOf(name)} as ${escaped(plainText(name))}`);
  return `sequenceDiagram\n${[...participants, ...statements].map((line) => `  ${line}\n`).join('')}`;
}
