/** Wraps a table that is wider than the terminal between its columns, and at the same column in every row. */
import { displayWidth } from '../../widgets/terminal-input/line-editor.ts';
import type { TranscriptLine } from '../../widgets/terminal-input/transcript.ts';

/** Marks the rest of a row. */
const INDENT = 4;
const GUTTER = 3;
const HEADER = /^[A-Z][A-Z-]+(?: [A-Z]+)* {2,}[A-Z]/;

const columnStartsOf = (header: string): readonly number[] =>
  [...header.matchAll(/ {2,}(?=\S)/g)].map((gap) => gap.index + gap[0].length);

/** Where the next piece starts: at a column, or else at a word. */
function breakOf(text: string, starts: readonly number[], from: number, room: number): number {
  const column = starts.findLast(
    (start) =>
      start > from &&
      start - GUTTER <= from + room &&
      /^ +$/.test(text.slice(Math.min(from + room, start - 1), start)),
  );
  const word = text.lastIndexOf(' ', from + room) + 1;
  return column ?? (word > from ? word : from + room);
}

/** It pads instead of breaking the line, so a row is still copied as one line. */
function wrapRow(text: string, starts: readonly number[], columns: number): string {
  let [wrapped, from] = ['', 0];
  for (let room = columns; text.trimEnd().length - from > room; room = columns - INDENT) {
    const next = breakOf(text, starts, from, room);
    // A cell that is wider than the terminal must stay in one piece.
    if (text[next - 1] !== ' ') break;
    wrapped += text
      .slice(from, next)
      .trimEnd()
      .padEnd(room + INDENT);
    from = next;
  }
  return wrapped + text.slice(from);
}

/** A table runs from its header to an empty line or the end of its command. */
export function withWrappedTables(lines: readonly TranscriptLine[], columns: number): readonly string[] {
  let starts: readonly number[] = [];
  return lines.map(({ text, command, isPrompt }) => {
    if (command === undefined || isPrompt === true || text === '') starts = [];
    else if (HEADER.test(text)) starts = columnStartsOf(text);
    const isWide = starts.length > 0 && text.length > columns && columns > 2 * INDENT;
    return isWide && displayWidth(text) === text.length && !text.includes('\t')
      ? wrapRow(text, starts, columns)
      : text;
  });
}
