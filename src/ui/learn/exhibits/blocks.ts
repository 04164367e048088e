/** Text as an exhibit shows it: runs of lines, some of which a lesson step has marked. */

export interface TextBlock {
  readonly lines: readonly string[];
  /** The indexes of the marks that point at these lines. */
  readonly marks: readonly number[];
}

const OMITTED = '…';
/** Longer lines wrap, so that the text stays legible. */
export const COLUMNS_MAX = 96;

/**
 * Marks each line that contains one of `marks`. Of a long text it keeps the heading lines, the marked lines
 * (the latest first) and as much of the end as fits. A line that wraps counts as several.
 */
export function markLines(
  lines: readonly string[],
  marks: readonly string[],
  { linesMax, headingLines = 0 }: { readonly linesMax: number; readonly headingLines?: number },
): readonly TextBlock[] {
  const marksAt = lines.map((line) => marks.flatMap((mark, i) => (line.includes(mark) ? [i] : [])));
  const latestFirst = [...lines.keys()].toReversed();
  const kept = new Set([
    ...[...lines.keys()].slice(0, headingLines),
    ...marks.flatMap((_, mark) => latestFirst.find((i) => marksAt[i]?.includes(mark)) ?? []),
  ]);
  const rowsOf = (i: number) => Math.max(1, Math.ceil((lines[i]?.length ?? 0) / COLUMNS_MAX));
  for (const i of [...latestFirst.filter((one) => marksAt[one]?.length !== 0), ...latestFirst]) {
    if (kept.size > 0 && [...new Set([...kept, i])].reduce((sum, one) => sum + rowsOf(one), 0) > linesMax)
      break;
    kept.add(i);
  }
  const blocks: { lines: string[]; marks: number[] }[] = [];
  for (const [i, line] of lines.entries()) {
    if (!kept.has(i) && i > 0 && !kept.has(i - 1)) continue;
    const own = kept.has(i) ? (marksAt[i] ?? []) : [];
    const text = kept.has(i) ? line : OMITTED;
    const last = blocks.at(-1);
    if (last === undefined || last.marks.length > 0 !== own.length > 0)
      blocks.push({ lines: [text], marks: own });
    else {
      last.lines.push(text);
      last.marks = [...new Set([...last.marks, ...own])];
    }
  }
  return blocks;
}

const GAP = 2;

/** Narrows the gaps of a table that is padded with spaces, so that it need not wrap. */
export function narrowColumns(lines: readonly string[]): readonly string[] {
  const isBlank = (column: number) => lines.every((line) => (line[column] ?? ' ') === ' ');
  const isPadding = (column: number) =>
    column >= GAP && Array.from({ length: GAP + 1 }, (_, i) => column - i).every(isBlank);
  return lines.map((line) =>
    line.replaceAll(' ', (space, column: number) => (isPadding(column) ? '' : space)),
  );
}
