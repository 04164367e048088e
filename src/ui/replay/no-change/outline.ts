/** Shortens an indented document, and never shows a line without the keys above it. */

export interface OutlineLine {
  readonly text: string;
  /** Where its key begins. */
  readonly indent: number;
  /** It begins a list item. */
  readonly isItem?: boolean;
}

/** An item's first line counts as the parent of its other lines. */
const levelOf = ({ indent, isItem }: OutlineLine): number => indent - (isItem ? 1 : 0);

function ancestryOf(lines: readonly OutlineLine[]): readonly (readonly number[])[] {
  let open: readonly number[] = [];
  return lines.map((line, i) => {
    open = [...open.filter((j) => levelOf(lines[j] ?? line) < levelOf(line)), i];
    return open;
  });
}

/** Lines of a low rank stay first. One of a negative rank always stays, and loses its outer keys if it must. */
export function foldOutline<Line extends OutlineLine>(
  lines: readonly Line[],
  max: number,
  rankOf: (line: Line, index: number) => number,
): readonly Line[] {
  const ancestry = ancestryOf(lines);
  const ranked = lines.map((line, i) => ({ i, rank: rankOf(line, i) })).toSorted((a, b) => a.rank - b.rank);
  const essential = ranked.filter(({ rank }) => rank < 0).map(({ i }) => i);
  const keys = essential
    .flatMap((i) => (ancestry[i] ?? []).toReversed().map((j, distance) => ({ j, distance })))
    .toSorted((a, b) => a.distance - b.distance);
  const kept = new Set([...new Set(keys.map(({ j }) => j))].slice(0, Math.max(max, essential.length)));
  for (const { i } of ranked) {
    const added = (ancestry[i] ?? []).filter((j) => !kept.has(j));
    if (kept.size + added.length <= max) for (const j of added) kept.add(j);
  }
  return lines.flatMap((line, i) => {
    const isCut = i + 1 < lines.length && !kept.has(i + 1);
    return kept.has(i) ? { ...line, text: isCut ? `${line.text} …` : line.text } : [];
  });
}

/** If a line is indented by more than `columnsMax`, each level gets one column. The YAML keeps its meaning. */
export function withIndentUpTo<Line extends OutlineLine>(
  lines: readonly Line[],
  columnsMax: number,
): readonly Line[] {
  if (lines.every(({ indent, isItem }) => indent - (isItem ? 2 : 0) <= columnsMax)) return lines;
  const levels = [{ before: 0, after: 0 }];
  return lines.map((line) => {
    while ((levels.at(-1)?.before ?? 0) > line.indent) levels.pop();
    const { before = 0, after = 0 } = levels.at(-1) ?? {};
    if (before === line.indent) return { ...line, indent: after };
    // An item's dash needs its two columns.
    const indent = after + (line.isItem ? 2 : 1);
    levels.push({ before: line.indent, after: indent });
    return { ...line, indent };
  });
}
