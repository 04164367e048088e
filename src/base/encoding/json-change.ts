/** How one JSON value becomes another. A field that is undefined counts as absent. */
export type JsonChange =
  /** It is this word, number or null now. */
  | string
  | number
  | boolean
  | null
  /** It is another list or object altogether. */
  | { readonly set: unknown }
  /** Some fields of an object, or items of a list as long as before, are others. */
  | { readonly at: Readonly<Record<string, JsonChange>>; readonly gone?: readonly string[] }
  /** Of a list `kept` items from `from` on stay; others stand before them, and what was behind them changes on its own. */
  | {
      readonly from: number;
      readonly kept: number;
      readonly before: readonly unknown[];
      readonly behind?: JsonChange;
    };

type Fields = Readonly<Record<string, unknown>>;

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Says no at the first difference: of the places where a list may have slid to, all but one differ at once. */
function isEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, i) => isEqual(item, b[i]));
  if (!isFields(a) || !isFields(b)) return false;
  for (const name in b) if (!isEqual(a[name], b[name])) return false;
  for (const name in a) if (a[name] !== undefined && b[name] === undefined) return false;
  return true;
}

const whole = (value: unknown): JsonChange =>
  typeof value === 'object' && value !== null ? { set: value } : (value as JsonChange);

/** Undefined when both are equal. */
export function jsonChange(before: unknown, after: unknown): JsonChange | undefined {
  if (before === after) return undefined;
  if (Array.isArray(before) && Array.isArray(after)) return listChange(before, after);
  if (isFields(before) && isFields(after)) return fieldsChange(before, after);
  return whole(after);
}

function fieldsChange(before: Fields, after: Fields): JsonChange | undefined {
  let at: Record<string, JsonChange> | undefined;
  let shared = 0;
  for (const name in after) {
    const now = after[name];
    if (now === undefined) continue;
    const old = before[name];
    if (old !== undefined) shared += 1;
    const change = old === now ? undefined : old === undefined ? whole(now) : jsonChange(old, now);
    if (change !== undefined) (at ??= {})[name] = change;
  }
  for (const name in before) if (before[name] !== undefined) shared -= 1;
  if (shared === 0) return at && { at };
  return {
    at: at ?? {},
    gone: Object.keys(before).filter((name) => before[name] !== undefined && after[name] === undefined),
  };
}

/** How far a list may slide at once and still be known again. */
const SLIDE_MAX = 4;

/** How many items are the same from these places on. */
function runLength(before: readonly unknown[], from: number, after: readonly unknown[], to: number): number {
  const room = Math.min(before.length - from, after.length - to);
  let kept = 0;
  while (kept < room && isEqual(before[from + kept], after[to + kept])) kept += 1;
  return kept;
}

/** A long run of items that both have at their beginning, if one of them is moved by a few places. */
function slid(before: readonly unknown[], after: readonly unknown[]) {
  let best = { from: 0, to: 0, kept: runLength(before, 0, after, 0) };
  // Most lists have not slid at all.
  if (best.kept === before.length || 2 * best.kept > after.length) return best;
  for (let by = 1; by <= SLIDE_MAX; by += 1) {
    const later = runLength(before, 0, after, by);
    if (later > best.kept) best = { from: 0, to: by, kept: later };
    const earlier = runLength(before, by, after, 0);
    if (earlier > best.kept) best = { from: by, to: 0, kept: earlier };
  }
  return best;
}

function listChange(before: readonly unknown[], after: readonly unknown[]): JsonChange | undefined {
  const { from, to, kept } = slid(before, after);
  if (kept === after.length && kept === before.length) return undefined;
  if (before.length !== after.length || 2 * kept > after.length) {
    if (kept === 0) return { set: after };
    const behind = listChange(before.slice(from + kept), after.slice(to + kept));
    return { from, kept, before: after.slice(0, to), ...(behind === undefined ? {} : { behind }) };
  }
  const at: Record<string, JsonChange> = {};
  for (let i = 0; i < after.length; i += 1) {
    const change = jsonChange(before[i], after[i]);
    if (change !== undefined) at[i] = change;
  }
  return { at };
}

/** The value after a change; it shares with the one before whatever is as it was. */
export function applyJsonChange(before: unknown, change: JsonChange): unknown {
  if (typeof change !== 'object' || change === null) return change;
  if ('set' in change) return change.set;
  if ('kept' in change) {
    const { from, kept, behind } = change;
    const old = before as readonly unknown[];
    const rest = old.slice(from + kept);
    return [
      ...change.before,
      ...old.slice(from, from + kept),
      ...(behind === undefined ? rest : (applyJsonChange(rest, behind) as readonly unknown[])),
    ];
  }
  const { at, gone = [] } = change;
  const copy = (Array.isArray(before) ? before.slice() : { ...(before as Fields) }) as Record<
    string,
    unknown
  >;
  for (const name of gone) delete copy[name];
  for (const [name, inner] of Object.entries(at)) copy[name] = applyJsonChange(copy[name], inner);
  return copy;
}

/** A value equal to `after` that reuses the equal parts of `before`, or else those of a `similar` value. */
export function withStructuralSharing(before: unknown, after: unknown, similar?: unknown): unknown {
  // Of two equal strings, this keeps the one that is in memory anyway.
  if (before === after) return before;
  if (similar === after) return similar;
  if (!isTree(after)) return after;
  const [first, second] = [counterpartOf(after, before), counterpartOf(after, similar)];
  if (first === undefined && second === undefined) return after;
  // A copy has the exact size, whereas an array that grows reserves 16 more slots.
  const shared = (Array.isArray(after) ? after.slice() : { ...after }) as Tree;
  for (const name in after) shared[name] = withStructuralSharing(first?.[name], after[name], second?.[name]);
  if (hasSameFields(shared, first)) return first;
  return hasSameFields(shared, second) ? second : shared;
}

type Tree = Record<string, unknown>;

const counterpartOf = (tree: Tree, other: unknown): Tree | undefined =>
  isTree(other) && Array.isArray(other) === Array.isArray(tree) ? other : undefined;

function hasSameFields(tree: Tree, other: Tree | undefined): boolean {
  if (other === undefined) return false;
  for (const name in tree) if (tree[name] !== other[name]) return false;
  return Object.keys(tree).length === Object.keys(other).length;
}

const isTree = (value: unknown): value is Tree => typeof value === 'object' && value !== null;
