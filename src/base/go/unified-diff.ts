/**
 * What changed between two texts, as upstream puts it into its messages. Models go-difflib, which is Python's difflib: the longest run of equal
 * lines first, then what lies before and behind it. The library `diff` looks for the fewest changes, which often are others.
 */
const CONTEXT = 3;

interface Match {
  readonly a: number;
  readonly b: number;
  readonly size: number;
}

type LineIndex = ReadonlyMap<string, readonly number[]>;

const LONG = 200;

/** Where each line stands. Of a long text, lines that stand nearly everywhere begin no match. */
function indexLines(lines: readonly string[]): LineIndex {
  const places = new Map<string, number[]>();
  lines.forEach((line, i) => {
    const known = places.get(line);
    if (known === undefined) places.set(line, [i]);
    else known.push(i);
  });
  const most = lines.length < LONG ? Infinity : Math.floor(lines.length / 100) + 1;
  return new Map([...places].filter(([, at]) => at.length <= most));
}

interface Range {
  readonly fromA: number;
  readonly toA: number;
  readonly fromB: number;
  readonly toB: number;
}

/** The longest run of equal lines that begins in both ranges with a line that has a place. */
function longestSeed(a: readonly string[], places: LineIndex, range: Range): Match {
  let best: Match = { a: range.fromA, b: range.fromB, size: 0 };
  let before = new Map<number, number>();
  for (let i = range.fromA; i < range.toA; i += 1) {
    const lengths = new Map<number, number>();
    for (const j of places.get(a[i] as string) ?? []) {
      if (j < range.fromB || j >= range.toB) continue;
      const size = (before.get(j - 1) ?? 0) + 1;
      lengths.set(j, size);
      if (size > best.size) best = { a: i - size + 1, b: j - size + 1, size };
    }
    before = lengths;
  }
  return best;
}

/** The seed with all equal lines around it. */
function grown(a: readonly string[], b: readonly string[], seed: Match, range: Range): Match {
  let { a: i, b: j, size } = seed;
  while (i > range.fromA && j > range.fromB && a[i - 1] === b[j - 1]) {
    i -= 1;
    j -= 1;
    size += 1;
  }
  while (i + size < range.toA && j + size < range.toB && a[i + size] === b[j + size]) size += 1;
  return { a: i, b: j, size };
}

/** All runs of equal lines in order, with an empty one at the end. */
function matchesOf(a: readonly string[], b: readonly string[]): readonly Match[] {
  const places = indexLines(b);
  const found: Match[] = [];
  const look = (range: Range): void => {
    const match = grown(a, b, longestSeed(a, places, range), range);
    if (match.size === 0) return;
    look({ ...range, toA: match.a, toB: match.b });
    const last = found.at(-1);
    if (last !== undefined && last.a + last.size === match.a && last.b + last.size === match.b)
      found[found.length - 1] = { ...last, size: last.size + match.size };
    else found.push(match);
    look({ ...range, fromA: match.a + match.size, fromB: match.b + match.size });
  };
  look({ fromA: 0, toA: a.length, fromB: 0, toB: b.length });
  return [...found, { a: a.length, b: b.length, size: 0 }];
}

const rangeText = (from: number, to: number): string => {
  const length = to - from;
  if (length === 1) return String(from + 1);
  return `${length === 0 ? from : from + 1},${length}`;
};

/** Changes that share their context stand together. */
function hunksOf(a: readonly string[], b: readonly string[]): readonly (readonly Range[])[] {
  const hunks: Range[][] = [];
  let [i, j] = [0, 0];
  for (const match of matchesOf(a, b)) {
    if (i < match.a || j < match.b) {
      const change: Range = { fromA: i, toA: match.a, fromB: j, toB: match.b };
      const last = hunks.at(-1);
      if (last !== undefined && i - (last.at(-1) as Range).toA <= 2 * CONTEXT) last.push(change);
      else hunks.push([change]);
    }
    [i, j] = [match.a + match.size, match.b + match.size];
  }
  return hunks;
}

/** The hunks of a unified diff, without names before them; empty when nothing changed. */
export function unifiedDiff(before: string, after: string): string {
  const [a, b] = [before.split('\n'), after.split('\n')];
  const out: string[] = [];
  for (const hunk of hunksOf(a, b)) {
    const [first, last] = [hunk[0] as Range, hunk.at(-1) as Range];
    const lead = Math.min(CONTEXT, first.fromA);
    const trail = Math.min(CONTEXT, a.length - last.toA);
    const [oldText, newText] = [
      rangeText(first.fromA - lead, last.toA + trail),
      rangeText(first.fromB - lead, last.toB + trail),
    ];
    out.push(`@@ -${oldText} +${newText} @@`);
    let at = first.fromA - lead;
    for (const { fromA, toA, fromB, toB } of hunk) {
      out.push(...a.slice(at, fromA).map((line) => ` ${line}`));
      out.push(...a.slice(fromA, toA).map((line) => `-${line}`));
      out.push(...b.slice(fromB, toB).map((line) => `+${line}`));
      at = toA;
    }
    out.push(...a.slice(at, at + trail).map((line) => ` ${line}`));
  }
  return out.map((line) => `${line}\n`).join('');
}
