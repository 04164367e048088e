/** Finds the line and column of the first syntax error in a JSON text. */

/** Line and column, both from 1. */
export interface JsonPosition {
  readonly line: number;
  readonly column: number;
}

const TOKEN =
  /[\t\n\r ]*(?:(?<sign>[{}[\],:])|(?<string>"(?:[^"\\\p{Cc}]|[\u007f-\u009f]|\\(?:["\\/bfnrt]|u[\da-fA-F]{4}))*")|(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null))/uy;
const BLANKS = /[\t\n\r ]*/y;

type Wanted = 'value' | 'value or ]' | 'key' | 'key or }' | ':' | ', or end' | 'nothing';
/** What a token does: `whole` ends a value, `shut` ends what was opened last. */
type Move = 'open' | 'shut' | 'whole' | 'more' | 'named' | 'value';

const VALUE: Readonly<Record<string, Move>> = { '{': 'open', '[': 'open', string: 'whole', plain: 'whole' };
const MOVES: Readonly<Record<Wanted, Readonly<Record<string, Move>>>> = {
  value: VALUE,
  'value or ]': { ...VALUE, ']': 'shut' },
  key: { string: 'named' },
  'key or }': { string: 'named', '}': 'shut' },
  ':': { ':': 'value' },
  ', or end': { ',': 'more', '}': 'shut', ']': 'shut' },
  nothing: {},
};

/** Where a text stops being JSON, which browsers say in words of their own or not at all; null if it is JSON. */
export function findJsonError(text: string): JsonPosition | null {
  const open: string[] = [];
  let wanted: Wanted = 'value';
  let at = 0;
  for (;;) {
    TOKEN.lastIndex = at;
    const found = TOKEN.exec(text);
    const { sign, string } = found?.groups ?? {};
    const token = sign ?? (string === undefined ? 'plain' : 'string');
    const next: Wanted | null = found === null ? null : after(MOVES[wanted][token], token, open);
    if (next === null) break;
    wanted = next;
    at = TOKEN.lastIndex;
  }
  BLANKS.lastIndex = at;
  BLANKS.exec(text);
  const end = BLANKS.lastIndex;
  return wanted === 'nothing' && end === text.length ? null : positionAt(text, end);
}

/** What is due behind a token; null if it may not stand there. */
function after(move: Move | undefined, token: string, open: string[]): Wanted | null {
  if (move === 'open') {
    open.push(token);
    return token === '{' ? 'key or }' : 'value or ]';
  }
  if (move === 'more') return open.at(-1) === '{' ? 'key' : 'value';
  if (move === 'named') return ':';
  if (move === 'value') return 'value';
  const isEnd = move === 'whole' || (move === 'shut' && open.pop() === (token === '}' ? '{' : '['));
  if (!isEnd) return null;
  return open.length === 0 ? 'nothing' : ', or end';
}

function positionAt(text: string, at: number): JsonPosition {
  const before = text.slice(0, at).split(/\r\n|\r|\n/);
  return { line: before.length, column: (before.at(-1)?.length ?? 0) + 1 };
}
