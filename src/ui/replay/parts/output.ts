/** A command's output as lines, and its tables narrowed to the room that a picture has. */
import { isNotice } from '../command/notice.ts';
import { elide, type Font, measureText, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import type { Printed } from '../command/printed.ts';

export interface OutputLine {
  readonly text: string;
  readonly isError?: boolean;
  /** On stderr: whether the client has printed it, or a later stage of its pipeline. */
  readonly stderrOf?: 'client' | 'stage';
  /** A Secret's value in it has been hidden. */
  readonly hasSecret?: boolean;
  /** The object that it is about. */
  readonly key?: string;
  /** It is highlighted, and stays when others are left out. */
  readonly colour?: string;
  /** Its colour only says where it comes from, and does not make it stay. */
  readonly isFaint?: boolean;
  /** It names the columns of a table, or some of them. */
  readonly isHeading?: boolean;
  /** A row of dashes follows it, as in the tables of `kubectl describe`. */
  readonly isUnderlined?: boolean;
  /** It stays too, without a highlight. On a table's header: the user chose every column. */
  readonly isKept?: boolean;
  /** Lines of a lower rank stay longer. A highlighted one has -1, and a plain one its indentation. */
  readonly rank?: number;
  /** It continues on further lines, as an error does. */
  readonly isWrapped?: boolean;
  /** Only its first cell takes the highlight's colour. */
  readonly isRow?: boolean;
  /** A cell to point out: `plain` for a new value, or the tone of a doubtful one. */
  readonly stamp?: Pick<Note, 'text' | 'tone'>;
  /** Explains it, at its right end. */
  readonly note?: string;
  /** Counts the lines after it that are left out. */
  readonly cut?: string;
}

const LINES_MAX = 2000;
const LINE_LETTERS_MAX = 100;
/** The widths that output asks for: where it can wrap, and where it would be clipped. */
const [WRAPPED_LETTERS_MAX, PROSE_LETTERS_MAX] = [44, 58];
/** The lowest ranks of these classes of columns. */
const [ORDINARY, DECISIVE, ASKED, NAMING] = [-30, 40, 70, 100];
const DECISIVE_COLUMN =
  /^(?:NODE|IP|MESSAGE|DESCRIPTION|REASON|STATUS|PORT\(S\)|ENDPOINTS|TARGETS|CLAIM|KIND|APIVERSION|SHORTNAMES)$/;
const HEADER = /^[A-Z][A-Z\d()%/_. -]*(?:\([a-z%]+\))?(?: {2,}[A-Z][\w()%/ .-]*)+$/;
const UNDERLINE = /^-+(?: {2,}-+)+$/;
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

/** Lines from this rank on are not worth their room, once anything is left out. */
export const NOISE = 15;

/** The terminal has the advice that follows. In a picture, it would bury the command's result. */
const GAP_ADVICE = /(?<=^Warning: .* not simulated by Kube Orrery); .*/;

export function linesOf(output: readonly Printed[]): readonly OutputLine[] {
  // With -v, kubectl logs its requests on stderr.
  const isVerbose = output.some(
    (one) => one.isVerbose && one.stream === 'stderr' && /^I\d{4} /.test(one.text),
  );
  return output
    .flatMap((event) => {
      const { text, stream, isHarmless, isFromStage } = event;
      const isLogged = isVerbose && stream === 'stderr' && !/^(?:error|The )/i.test(text);
      return text.split('\n').map((line, i, all) => ({
        text: line.replaceAll('\t', '   ').replace(GAP_ADVICE, ' …').trimEnd(),
        isError: stream === 'stderr' && !isHarmless && !isLogged && !isNotice(event),
        ...(stream === 'stderr' && { stderrOf: isFromStage ? ('stage' as const) : ('client' as const) }),
        ...(isLogged && { rank: NOISE }),
        ...(UNDERLINE.test(all[i + 1] ?? '') && { isUnderlined: true }),
      }));
    })
    .filter(({ text }) => text !== '')
    .slice(0, LINES_MAX);
}

export const isHeader = ({ text, isUnderlined = false }: OutputLine): boolean =>
  isUnderlined || HEADER.test(text.replace(/ +…$/, ''));

/** Breaks code after a space or a comma, or else inside a word. The last line gets all that is left. */
export function wrapCode(text: string, font: Font, width: number, linesMax: number): readonly string[] {
  let [fit, used] = [0, 0];
  for (const character of text) {
    used += measureText(character, font);
    if (used > width + 0.01) break;
    fit += character.length;
  }
  if (fit === text.length || fit === 0 || linesMax === 1) return [text];
  const breaks = [/^.*[ ,]/, /^.*[/.:=-]/].map(
    (pattern) => pattern.exec(text.slice(0, fit))?.[0].length ?? 0,
  );
  const end = text[fit] === ' ' ? fit : (breaks.find((at) => at > fit * 0.4) ?? fit);
  const rest = text.slice(end).trimStart();
  return [text.slice(0, end).trimEnd(), ...(rest === '' ? [] : wrapCode(rest, font, width, linesMax - 1))];
}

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
  const isUnset = cells.length > 0 && cells.every((cell) => /^(?:<none>|<unset>)$/.test(cell));
  const hasRestarts = name === 'RESTARTS' && cells.some((cell) => cell !== '0');
  // -o wide, -L and --show-labels add their columns after AGE.
  const isAdded = names.slice(0, index).includes('AGE');
  const isMessage = names.length === 0 && cells.some((cell) => cell.split(' ').length > 3);
  const rules = [
    [hasRestarts || cells.includes('<pending>'), DECISIVE],
    [ROUTINE_COLUMNS.includes(name), ROUTINE_COLUMNS.indexOf(name) - 50],
    [isAdded && (!isUnset || index === names.length - 1), ASKED + index],
    [index === 0 || name === 'NAME', NAMING + index],
    [cells.length > 0 && cells.join('') === '', -60],
    [isMessage || DECISIVE_COLUMN.test(name), DECISIVE + index],
    [isUnset, -60],
  ] as const;
  return rules.find(([applies]) => applies)?.[1] ?? -index;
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
    const rank = rankOfColumn(names, index, shown.filter((line) => line !== header).map(cellOf));
    const isStamped = shown.some((line) => line.stamp?.text === cellOf(line));
    return {
      index,
      rank: header?.isKept ? NAMING - index : isStamped ? Math.max(rank, ASKED - 1) : rank,
      width: Math.min(LINE_LETTERS_MAX, Math.max(...shown.map((line) => cellOf(line).length))),
    };
  });
  return { rows, columns };
}

const lettersOfColumns = (columns: readonly Column[], isWhole: boolean): number =>
  columns.reduce((sum, { width }) => sum + width + 2, isWhole ? -2 : 1);

/** Routine columns go first, and those that the user asked for last. Long cells are shortened in between. */
function narrowed(columns: readonly Column[], lettersMax: number): readonly Column[] {
  let kept = columns.map((column) => ({ ...column }));
  const isTooWide = () => lettersOfColumns(kept, kept.length === columns.length) > lettersMax;
  const drop = (below: number) => {
    for (const column of kept.toSorted((a, b) => a.rank - b.rank).slice(0, -1))
      if (column.rank < below && isTooWide()) kept = kept.filter((one) => one !== column);
  };
  const shrink = (min: number, isAsked = false) => {
    while (isTooWide()) {
      const [widest] = kept
        .filter(({ rank }) => isAsked || rank < ASKED || rank >= NAMING)
        .toSorted((a, b) => b.width - a.width);
      if (widest === undefined || widest.width <= min) return;
      widest.width -= 1;
    }
  };
  drop(ORDINARY);
  // A whole name matters more than an ordinary column after the third.
  shrink(40);
  drop(-2);
  shrink(24);
  drop(DECISIVE);
  shrink(30, true);
  if (kept.some(({ rank }) => rank >= ASKED && rank < NAMING)) drop(ASKED);
  shrink(14, true);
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

/** A cell may take `depth` lines, which are joined by line feeds. */
function printed(
  { rows }: Table,
  columns: readonly Column[],
  depth: number,
  mark = '',
): readonly OutputLine[] {
  const font = { size: 1 / MONO_ADVANCE_IN_EM, isMono: true };
  return [...rows].map(([line, cells], n) => {
    const parts = columns.map(({ index, width }) =>
      wrapCode(cells[index] ?? '', font, width, isHeader(line) ? 1 : depth),
    );
    const texts = Array.from({ length: Math.max(...parts.map(({ length }) => length)) }, (_, i) =>
      [
        ...columns.map(({ width }, k) => shortened(parts[k]?.[i] ?? '', width).padEnd(width)),
        n + i === 0 ? mark : '',
      ].join('  '),
    );
    return { ...line, isHeading: isHeader(line), text: texts.map((text) => text.trimEnd()).join('\n') };
  });
}

/** Columns that do not fit become an ellipsis, so that each value stays under its heading. */
function fitTable(table: Table, lettersMax: number, depth: number): readonly OutputLine[] {
  const kept = narrowed(table.columns, lettersMax);
  return printed(table, kept, depth, kept.length < table.columns.length ? '…' : '');
}

/** The cells of a table's row, each with the name of its column. */
export function namedCellsOf(
  lines: readonly OutputLine[],
  line: OutputLine,
): readonly (readonly [string, string])[] {
  const block = blocksOf(lines).find((one) => one.includes(line)) ?? [];
  const header = block.slice(0, 1).find(isHeader);
  const cells = tableOf(block, [line])?.rows.get(line) ?? [];
  return header ? cellsOf(header).map((name, i) => [name, cells[i] ?? '']) : [];
}

/** Tables, errors, and the text between them. */
export function blocksOf(lines: readonly OutputLine[]): readonly (readonly OutputLine[])[] {
  const blocks: OutputLine[][] = [];
  for (const line of lines) {
    const first = blocks.at(-1)?.[0];
    const endsTable = first && isHeader(first) && cellsOf(line).length < 2;
    if (!first || endsTable || isHeader(line) || line.isError || first.isError) blocks.push([]);
    blocks.at(-1)?.push(line);
  }
  return blocks;
}

/** The gaps between fields and their values shrink together, if one is very wide or a line is too long. */
function squeezed(lines: readonly OutputLine[], lettersMax: number): readonly OutputLine[] {
  const isLoose = ({ text }: OutputLine) =>
    /\S {24}/.test(text) || (text.length > lettersMax - 2 && /\S {3}/.test(text));
  if (!lines.some(isLoose)) return lines;
  const label = /^[^:]{1,20}: {2}(?=\S)/;
  // The rows of an indented table keep their columns, if they fit.
  const tight = lines.map((line) =>
    line.text.length > lettersMax || /\S {24}|: {2}/.test(line.text)
      ? { ...line, text: line.text.replaceAll(/(?<=\S) {3,}/g, '  ') }
      : line,
  );
  const column = Math.max(0, ...tight.map(({ text }) => label.exec(text)?.[0].length ?? 0));
  // The values stay aligned, except one that would then no longer fit.
  return tight.map((line) => {
    const text = line.text.replace(label, (start) => start.padEnd(column));
    return text.length <= lettersMax || line.text.length > lettersMax ? { ...line, text } : line;
  });
}

/** Fits the `shown` lines into a width. With a `depth` above 1, there is room for a table's cells to wrap. */
export function fitColumns(
  lines: readonly OutputLine[],
  lettersMax: number,
  shown: readonly OutputLine[] = lines,
  depth = 1,
): readonly OutputLine[] {
  const isShown = new Set(shown);
  return blocksOf(lines).flatMap((block) => {
    const own = block.filter((line) => isShown.has(line));
    const table = tableOf(block, own);
    return table ? fitTable(table, lettersMax, depth) : squeezed(own, lettersMax);
  });
}

/** The width that the output should get: a table of up to `wholeMax` letters as a whole, and a larger one without its routine columns. */
export function lettersOf(lines: readonly OutputLine[], wholeMax = PROSE_LETTERS_MAX): number {
  const proseOf = ({ text, isError, isWrapped }: OutputLine) =>
    Math.min(
      text.length,
      isError || (isWrapped && lines.length < 6) ? WRAPPED_LETTERS_MAX : PROSE_LETTERS_MAX,
    );
  const widths = blocksOf(lines).map((block) => {
    const columns = tableOf(block, block)?.columns;
    if (!columns) return Math.max(...block.map(proseOf));
    const whole = lettersOfColumns(columns, true);
    const wanted = columns.filter(({ rank }) => rank >= ORDINARY);
    return whole <= wholeMax ? whole : lettersOfColumns(wanted, wanted.length === columns.length);
  });
  return Math.max(0, ...widths);
}
