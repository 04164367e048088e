/** Tables of `_cat`. Models rest/action/cat/RestTable. */
import { QueryProblem } from '../search/read-query.ts';

export interface Column {
  readonly name: string;
  readonly isFigure?: boolean;
}

export type Row = readonly string[];

/** Figures by their size, all else by its letters. */
function compared(a: string, b: string): number {
  const difference = Number(a) - Number(b);
  if (a !== '' && b !== '' && !Number.isNaN(difference)) return difference;
  return a < b ? -1 : a === b ? 0 : 1;
}

/** `h` chooses columns, `s` sorts by them, `v` shows their names. */
export function tableText(
  columns: readonly Column[],
  rows: readonly Row[],
  parameters: ReadonlyMap<string, string>,
): string {
  const columnIndexOf = (name: string) => columns.findIndex((column) => column.name === name);
  const wanted = parameters
    .get('h')
    ?.split(',')
    .map((name) => columnIndexOf(name.trim()))
    .filter((columnIndex) => columnIndex >= 0);
  const shown = wanted ?? columns.map((_, i) => i);
  const sorted = [...rows];
  for (const key of (parameters.get('s') ?? '').split(',').filter(Boolean).reverse()) {
    const [name = '', way] = key.split(':');
    const columnIndex = columnIndexOf(name);
    if (columnIndex < 0)
      throw new QueryProblem(
        `Unable to sort by unknown sort key \`${name}\``,
        'unsupported_operation_exception',
      );
    const sign = way === 'desc' ? -1 : 1;
    sorted.sort((a, b) => sign * compared(a[columnIndex] ?? '', b[columnIndex] ?? ''));
  }
  const v = parameters.get('v');
  const lines = [...(v === '' || v === 'true' ? [columns.map(({ name }) => name)] : []), ...sorted];
  const widths = shown.map((columnIndex) =>
    Math.max(0, ...lines.map((line) => (line[columnIndex] ?? '').length)),
  );
  return lines
    .map((line) => {
      const cells = shown.map((columnIndex, i) => {
        const text = line[columnIndex] ?? '';
        return columns[columnIndex]?.isFigure === true
          ? text.padStart(widths[i] ?? 0)
          : text.padEnd(widths[i] ?? 0);
      });
      return `${cells.join(' ').trimEnd()}\n`;
    })
    .join('');
}

const UNITS = ['b', 'kb', 'mb', 'gb', 'tb'];

/** `4.2kb` */
export function sizeText(bytes: number): string {
  let value = bytes;
  let unit = 0;
  for (; value >= 1024 && unit < UNITS.length - 1; unit += 1) value /= 1024;
  const text = unit === 0 ? String(Math.round(value)) : String(Math.floor(value * 10) / 10);
  return `${text}${UNITS[unit]}`;
}
