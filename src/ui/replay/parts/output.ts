/** Shortens a command's output to the lines and columns that a picture has room for. */
import type { LogEvent } from '../../../protocol/trace.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Note } from '../../shapes/poses/pose.ts';

export interface OutputLine {
  readonly text: string;
  readonly isError?: boolean;
  /** The object that it is about. */
  readonly key?: string;
  /** It is highlighted, and stays when others are left out. */
  readonly colour?: string;
  /** It stays too, without a highlight. */
  readonly isKept?: boolean;
  /** Lines of a lower rank stay longer. A highlighted one has -1, and a plain one its indentation. */
  readonly rank?: number;
  /** It continues on further lines, as an error does. */
  readonly isWrapped?: boolean;
  /** Only its first cell takes the highlight's colour. */
  readonly isRow?: boolean;
  /** A cell to point out: `plain` for a new value, or the tone of a doubtful one. */
  readonly stamp?: Pick<Note, 'text' | 'tone'>;
}

const LINES_MAX = 2000;
const LINE_LETTERS_MAX = 100;
const PROSE_LETTERS_MAX = 46;
/** The lowest ranks of these classes of columns. */
const [ORDINARY, DECISIVE] = [-30, 40];
const DECISIVE_COLUMN =
  /^(?:NODE|IP|MESSAGE|REASON|LABELS|STATUS|PORT\(S\)|ENDPOINTS|TARGETS|KIND|APIVERSION|SHORTNAMES)$/;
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
  'UPDATED',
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

export const isHeader = ({ text }: OutputLine): boolean => HEADER.test(text.replace(/ +…$/, ''));

const cellsOf = ({ text }: OutputLine): readonly string[] => text.split(/ {2,}/);

interface Column {
  readonly index: number;
  /** The lowest is left out first. */
  readonly rank: number;
  width: number;
}

interface Table {
  readonly rows: ReadonlyMap<OutputLine, readonly string[]>;
  readonly columns: readonly Column[];
}

function rankOfColumn(names: readonly string[], index: number, cells: readonly string[]): number {
  const name = names[index] ?? '';
  const isEmpty = cells.every((cell) => /^(?:<none>|<unset>|)$/.test(cell));
  const hasRestarts = name === 'RESTARTS' && cells.some((cell) => cell !== '0');
  if (hasRestarts || DECISIVE_COLUMN.test(name)) return DECISIVE + index;
  if (ROUTINE_COLUMNS.includes(name)) return ROUTINE_COLUMNS.indexOf(name) - 50;
  if (index === 0 || name === 'NAME') return 100 + index;
  if (isEmpty) return -60;
  // Flags such as -o wide add their columns after AGE.
  const isAdded = names.slice(0, index).includes('AGE');
  const isMessage = names.length === 0 && cells.some((cell) => cell.split(' ').length > 3);
  return isAdded || isMessage ? DECISIVE + index : -index;
}

/** Undefined for a block that is no table. Its header names the columns even if it is not shown. */
function tableOf(block: readonly OutputLine[], shown: readonly OutputLine[]): Table | undefined {
  const header = block.slice(0, 1).find(isHeader);
  if (!header && !block.every(({ text }) => /^\S*[^\s:] {2,}\S.* {2,}/.test(text))) return undefined;
  const names = header ? cellsOf(header) : [];
  const starts = [...(header?.text ?? '').matchAll(/(?<=^| {2})\S/g)].map(({ index }) => index);
  // Only its position shows where an empty cell is.
  const split = (line: OutputLine) =>
    !header || cellsOf(line).length === names.length
      ? cellsOf(line)
      : starts.map((start, i) => line.text.slice(start, starts[i + 1]).trim());
  const rows = new Map(shown.map((line) => [line, split(line)]));
  const count = Math.max(0, ...[...rows.values()].map((cells) => cells.length));
  const columns = Array.from({ length: count }, (_, index) => {
    const cellOf = (line: OutputLine) => rows.get(line)?.[index] ?? '';
    return {
      index,
      rank: rankOfColumn(names, index, shown.filter((line) => line !== header).map(cellOf)),
      width: Math.min(LINE_LETTERS_MAX, Math.max(...shown.map((line) => cellOf(line).length))),
    };
  });
  return { rows, columns };
}

const lettersOfColumns = (columns: readonly Column[], isWhole: boolean): number =>
  columns.reduce((sum, { width }) => sum + width + 2, isWhole ? -2 : 1);

/** Routine columns go first. Long cells are shortened before a column that matters is left out. */
function narrowed(columns: readonly Column[], lettersMax: number): readonly Column[] {
  let kept = columns.map((column) => ({ ...column }));
  const isTooWide = () => lettersOfColumns(kept, kept.length === columns.length) > lettersMax;
  const drop = (below: number) => {
    for (const column of kept.toSorted((a, b) => a.rank - b.rank).slice(0, -1))
      if (column.rank < below && isTooWide()) kept = kept.filter((one) => one !== column);
  };
  const shrink = (min: number) => {
    while (isTooWide()) {
      const [widest] = kept.toSorted((a, b) => b.width - a.width);
      if (widest === undefined || widest.width <= min) return;
      widest.width -= 1;
    }
  };
  drop(ORDINARY);
  shrink(24);
  drop(DECISIVE);
  shrink(16);
  drop(Number.POSITIVE_INFINITY);
  // A column that was left out may have freed more than was needed.
  for (const column of kept.toReversed()) {
    const slack = lettersMax - lettersOfColumns(kept, kept.length === columns.length);
    column.width = Math.min(columns[column.index]?.width ?? 0, column.width + Math.max(0, slack));
  }
  return kept;
}

/** A name loses its middle, and a sentence or a list its end. */
const shortened = (cell: string, width: number): string =>
  cell.length > width && /[ ,=]/.test(cell) ? `${cell.slice(0, width - 1)}…` : elide(cell, width);

function fitTable({ rows, columns }: Table, lettersMax: number): readonly OutputLine[] {
  const kept = narrowed(columns, lettersMax);
  return [...rows].map(([line, cells], n) => ({
    ...line,
    text: [
      ...kept.map(({ index, width }) => shortened(cells[index] ?? '', width).padEnd(width)),
      kept.length < columns.length && n === 0 ? '…' : '',
    ]
      .join('  ')
      .trimEnd(),
  }));
}

function blocksOf(lines: readonly OutputLine[]): readonly (readonly OutputLine[])[] {
  const blocks: OutputLine[][] = [];
  for (const line of lines) {
    const first = blocks.at(-1)?.[0];
    const endsTable = first && isHeader(first) && cellsOf(line).length < 2;
    if (!first || endsTable || isHeader(line) || line.isError || first.isError) blocks.push([]);
    blocks.at(-1)?.push(line);
  }
  return blocks;
}

const squeezed = (line: OutputLine): OutputLine => ({
  ...line,
  text: line.text.replaceAll(/(?<=\S) {3,}/g, '  '),
});

/** Narrows each table, and the gap between a field and its value. It returns only the `shown` lines. */
export function fitColumns(
  lines: readonly OutputLine[],
  lettersMax: number,
  shown: readonly OutputLine[] = lines,
): readonly OutputLine[] {
  const isShown = new Set(shown);
  return blocksOf(lines).flatMap((block) => {
    const own = block.filter((line) => isShown.has(line));
    const table = tableOf(block, own);
    return table ? fitTable(table, lettersMax) : own.map(squeezed);
  });
}

/** The width that the output should get: a small table as a whole, and a larger one without its routine columns. */
export function lettersOf(lines: readonly OutputLine[]): number {
  const widths = blocksOf(lines).map((block) => {
    const columns = tableOf(block, block)?.columns;
    if (!columns)
      return Math.min(PROSE_LETTERS_MAX, Math.max(...block.map((line) => squeezed(line).text.length)));
    const whole = lettersOfColumns(columns, true);
    const wanted = columns.filter(({ rank }) => rank >= ORDINARY);
    return whole <= PROSE_LETTERS_MAX ? whole : lettersOfColumns(wanted, wanted.length === columns.length);
  });
  return Math.max(0, ...widths);
}

/** The dash of a list item counts as half a level. */
export const depthOf = ({ text }: OutputLine): number =>
  text.length - text.trimStart().length + Number(/^ *- /.test(text));

/** The outline of a document stays longest, and lines that say nothing go first. */
export const rankByOutline = (line: OutputLine): number =>
  depthOf(line) + (/^\s*[\]}],?$|<none>$/.test(line.text) || isHeader(line) ? 20 : 0);

/**
 * The lines that fit, in their order. Errors and highlighted lines stay, then a table's header, and then the outline of
 * an indented document.
 */
export function foldLines(lines: readonly OutputLine[], max: number): readonly OutputLine[] {
  if (lines.length <= max) return lines;
  const headers = lines.filter(isHeader);
  const rankOf = (line: OutputLine) => {
    // One header among the rows of several tables would mislead.
    if (line.isError || (headers.length === 1 && headers[0] === line)) return -2;
    if (line.rank !== undefined) return line.rank;
    if (line.colour) return -1;
    return line.isKept ? -0.5 : rankByOutline(line);
  };
  const kept = new Set(
    lines
      .map((line) => ({ line, rank: rankOf(line) }))
      .toSorted((a, b) => a.rank - b.rank)
      .slice(0, max - 1)
      .map(({ line }) => line),
  );
  return lines.filter((line) => kept.has(line));
}
