/** Shortens a command's output to the lines and columns that a picture has room for. */
import type { LogEvent } from '../../../protocol/trace.ts';
import { elide } from '../../diagram/measure-text.ts';

export interface OutputLine {
  readonly text: string;
  readonly isError?: boolean;
  /** The object that it is about. */
  readonly key?: string;
  /** It is highlighted, and stays when others are left out. */
  readonly colour?: string;
  /** It stays too, without a highlight. */
  readonly isKept?: boolean;
}

const LINES_MAX = 2000;
const CELL_LETTERS_MAX = 28;
const HEADER = /^[A-Z][A-Z\d()%/_. -]*(?:\([a-z%]+\))?(?: {2,}[A-Z][\w()%/ .-]*)+$/;
/** A table loses these first, in this order. */
const ROUTINE_COLUMNS = [
  'AGE',
  'NOMINATED NODE',
  'READINESS GATES',
  'KERNEL-VERSION',
  'OS-IMAGE',
  'VOLUMEATTRIBUTESCLASS',
  'RESTARTS',
  'LAST SEEN',
  'UP-TO-DATE',
];

export const linesOf = (output: readonly LogEvent[]): readonly OutputLine[] =>
  output
    .flatMap(({ text, stream }) =>
      text.split('\n').map((line) => ({
        text: line.replaceAll('\t', '   ').trimEnd(),
        isError: stream === 'stderr' && !/^(?:Warning|No resources|Found \d|Defaulted|\[\d+\] )/.test(text),
      })),
    )
    .filter(({ text }) => text !== '')
    .slice(0, LINES_MAX);

export const isHeader = ({ text }: OutputLine): boolean => HEADER.test(text);

const cellsOf = ({ text }: OutputLine): readonly string[] => text.split(/ {2,}/);

/** One table, with narrow gaps. Empty and routine columns go first, and then those on the right. */
function fitTable(lines: readonly OutputLine[], lettersMax: number): readonly OutputLine[] {
  const [header] = lines.filter(isHeader);
  const starts = header && [...header.text.matchAll(/(?<=^| {2})\S/g)].map(({ index }) => index);
  const split = (line: OutputLine) =>
    starts?.map((start, i) => line.text.slice(start, starts[i + 1]).trim()) ?? cellsOf(line);
  const count = starts?.length ?? Math.max(...lines.map((line) => cellsOf(line).length));
  const rows = lines.map((line) =>
    split(line).map((cell, i) =>
      elide(
        cell,
        i === count - 1
          ? Math.max(CELL_LETTERS_MAX, lettersMax * 0.55)
          : Math.min(CELL_LETTERS_MAX, lettersMax * 0.6),
      ),
    ),
  );
  const columns = Array.from({ length: count }, (_, i) => {
    const cells = rows.map((row) => row[i] ?? '');
    const isEmpty = cells.slice(header ? 1 : 0).every((cell) => /^(?:<none>|<unset>|0|)$/.test(cell));
    const name = header ? (cells[0] ?? '') : '';
    // Restarts that have happened are no routine.
    const routine = name === 'RESTARTS' && !isEmpty ? -1 : ROUTINE_COLUMNS.indexOf(name);
    const rank =
      i === 0 || name === 'NAME'
        ? 100 + i
        : routine >= 0
          ? routine - 50
          : isEmpty
            ? -60
            : /^(?:NODE|IP|MESSAGE|LABELS|STATUS|PORT\(S\))$/.test(name)
              ? 50 - i
              : -i;
    return { i, rank, width: Math.max(...cells.map((cell) => cell.length)) };
  });
  let kept = columns;
  const widthOf = () => kept.reduce((sum, { width }) => sum + width + 2, kept === columns ? -2 : 1);
  for (const column of columns.toSorted((a, b) => a.rank - b.rank).slice(0, -1))
    if (widthOf() > lettersMax) kept = kept.filter((one) => one !== column);
  return lines.map((line, n) => ({
    ...line,
    text: [
      ...kept.map(({ i, width }) => (rows[n]?.[i] ?? '').padEnd(width)),
      kept !== columns && n === 0 ? '…' : '',
    ]
      .join('  ')
      .trimEnd(),
  }));
}

/** Narrows each table, and the gap between a field and its value. */
export function fitColumns(lines: readonly OutputLine[], lettersMax: number): readonly OutputLine[] {
  const blocks: OutputLine[][] = [];
  for (const line of lines) {
    if (blocks.length === 0 || isHeader(line) || line.isError || blocks.at(-1)?.[0]?.isError) blocks.push([]);
    blocks.at(-1)?.push(line);
  }
  return blocks.flatMap((block) =>
    isHeader(block[0] as OutputLine) || block.every((line) => /^\S+[^\s:] {2,}\S+ {2,}/.test(line.text))
      ? fitTable(block, lettersMax)
      : block.map((line) => ({ ...line, text: line.text.replaceAll(/(?<=\S) {3,}/g, '  ') })),
  );
}

const depthOf = ({ text }: OutputLine): number => text.length - text.trimStart().length;

/**
 * The lines that fit, in their order. Errors and highlighted lines stay, then a table's header, and then the outline of
 * an indented document.
 */
export function foldLines(lines: readonly OutputLine[], max: number): readonly OutputLine[] {
  if (lines.length <= max) return lines;
  const rankOf = (line: OutputLine, i: number) => {
    if (line.isError || (i === 0 && isHeader(line))) return -2;
    if (line.colour) return -1;
    return line.isKept
      ? -0.5
      : depthOf(line) + (/^\s*[\]}],?$|<none>$/.test(line.text) || isHeader(line) ? 20 : 0);
  };
  const kept = new Set(
    lines
      .map((line, i) => ({ line, rank: rankOf(line, i) }))
      .toSorted((a, b) => a.rank - b.rank)
      .slice(0, max - 1)
      .map(({ line }) => line),
  );
  return lines.filter((line) => kept.has(line));
}
