/** Finds the line and column of a syntax error, or of a value, in a JSON text. */
import type { Path } from './issue.ts';

/** Line and column, both from 1. */
export interface JsonPosition {
  readonly line: number;
  readonly column: number;
}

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

/** The position of the first syntax error, which not every browser reports. Null if the text is valid. */
export function findJsonError(text: string): JsonPosition | null {
  const open: string[] = [];
  let wanted: Wanted | null = 'value';
  for (const { token, at } of tokensOf(text)) {
    const kind = kindOf(token);
    wanted = after(MOVES[wanted][kind], kind, open);
    if (wanted === null) return positionAt(text, at);
  }
  return wanted === 'nothing' ? null : positionAt(text, text.length);
}

function kindOf(token: string): string {
  if ('{}[],:'.includes(token)) return token;
  try {
    return typeof JSON.parse(token) === 'string' ? 'string' : 'plain';
  } catch {
    return 'invalid';
  }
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

/** The position of a value in valid JSON, or of its nearest ancestor if it is missing. */
export function jsonPositionOf(text: string, path: Path): JsonPosition {
  // The key or index of the current value in each open object or list. Null while an object awaits a key.
  const current: (string | number | null)[] = [];
  let best = { depth: 0, at: 0 };
  for (const { token, at } of tokensOf(text)) {
    const last = current.length - 1;
    const key = current[last];
    if (token === '}' || token === ']') current.pop();
    else if (token === ',') current[last] = typeof key === 'number' ? key + 1 : null;
    else if (key === null) current[last] = JSON.parse(token) as string;
    else if (token !== ':') {
      if (current.length >= best.depth && current.every((step, i) => step === path[i]))
        best = { depth: current.length, at };
      if (token === '{' || token === '[') current.push(token === '[' ? 0 : null);
    }
  }
  return positionAt(text, best.at);
}

function* tokensOf(text: string): Iterable<{ readonly token: string; readonly at: number }> {
  const start = /[{}[\],:"]|[^\t\n\r {}[\],:"]+/g;
  for (let found = start.exec(text); found !== null; found = start.exec(text)) {
    if (found[0] === '"') start.lastIndex = endOfString(text, found.index);
    yield { token: text.slice(found.index, start.lastIndex), at: found.index };
  }
}

/** The offset after the closing quote. A regular expression would overflow the stack on a long string. */
function endOfString(text: string, start: number): number {
  let at = start + 1;
  while (at < text.length && text[at] !== '"') at += text[at] === '\\' ? 2 : 1;
  return at + 1;
}

function positionAt(text: string, at: number): JsonPosition {
  const before = text.slice(0, at).split(/\r\n|\r|\n/);
  return { line: before.length, column: (before.at(-1)?.length ?? 0) + 1 };
}
