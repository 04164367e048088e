/** What `$NAME`, `${NAME:-word}`, `$((…))`, `$(…)` and `*` in a word of a shell script stand for. */
import { lookupTable } from '../../../base/lookup.ts';
import { absolute, listDirectory } from './files.ts';
import { checkLength, countBytes, countSteps, lengthChecker, type Work } from './shell-limits.ts';
import { behindBracket, type Word } from './shell-syntax.ts';
import { matchesGlob, type ShellDraft } from './shell-utilities.ts';

/** Runs a script and gives what it wrote. */
export type Substitute = (source: string) => string;

const ARITHMETIC = /\s*(\d+|[A-Za-z_]\w*|\*\*|[<>=!]=|&&|\|\||[-+*/%()<>])/y;
const LEVELS: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['==', '!=', '<', '>', '<=', '>='],
  ['+', '-'],
  ['*', '/', '%'],
];

function operate(a: number, sign: string, b: number): number {
  const table: Readonly<Record<string, () => number | boolean>> = lookupTable({
    '+': () => a + b,
    '-': () => a - b,
    '*': () => a * b,
    '/': () => (b === 0 ? 0 : Math.trunc(a / b)),
    '%': () => (b === 0 ? 0 : a % b),
    '==': () => a === b,
    '!=': () => a !== b,
    '<': () => a < b,
    '>': () => a > b,
    '<=': () => a <= b,
    '>=': () => a >= b,
    '&&': () => a !== 0 && b !== 0,
    '||': () => a !== 0 || b !== 0,
  });
  return Number(table[sign]?.() ?? 0);
}

/** `$((…))`: integers, variables by name, the usual signs. */
function arithmetic(source: string, env: ReadonlyMap<string, string>): number {
  const tokens: string[] = [];
  ARITHMETIC.lastIndex = 0;
  for (let found = ARITHMETIC.exec(source); found && tokens.length < 200; found = ARITHMETIC.exec(source))
    tokens.push(found[1] as string);
  let at = 0;
  const value = (): number => {
    const token = tokens[at++];
    if (token === '-') return -value();
    if (token === '(') {
      const inner = level(0);
      at += 1;
      return inner;
    }
    return /^\d/.test(token ?? '') ? Number(token) : Number(env.get(token ?? '') ?? 0) || 0;
  };
  const level = (n: number): number => {
    const signs = LEVELS[n];
    if (!signs) return value();
    let left = level(n + 1);
    while (signs.includes(tokens[at] ?? '')) {
      const sign = tokens[at++] as string;
      left = operate(left, sign, level(n + 1));
    }
    return left;
  };
  return level(0);
}

/** Cuts the shortest or longest match of a pattern off one end. */
function trimmed(text: string, pattern: string, end: boolean, longest: boolean, work: Work): string {
  const hasStar = pattern.includes('*');
  for (let i = 0; i <= text.length; i += 1) {
    const n = longest ? text.length - i : i;
    if (hasStar) countBytes(work, n / 8);
    const piece = end ? text.slice(text.length - n) : text.slice(0, n);
    if (matchesGlob(piece, pattern)) return end ? text.slice(0, text.length - n) : text.slice(n);
  }
  return text;
}

const BRACES = /^(#?)([A-Za-z_]\w*|[?#@*\d])(?:(:?[-=+?]|##?|%%?)([\s\S]*))?$/;

function inBraces(inner: string, shell: ShellDraft, substitute: Substitute): string {
  const found = BRACES.exec(inner);
  if (!found) return '';
  const [, length, name = '', sign = '', word = ''] = found;
  const value = name === '?' ? String(shell.status) : shell.env.get(name);
  if (length) return String((value ?? '').length);
  const isSet = value !== undefined && (value !== '' || !sign.startsWith(':'));
  switch (sign.slice(-1)) {
    case '-':
    case '=':
      return isSet ? value : expandText(word, shell, substitute);
    case '+':
      return isSet ? expandText(word, shell, substitute) : '';
    case '#':
      return trimmed(value ?? '', word, false, sign === '##', shell.work);
    case '%':
      return trimmed(value ?? '', word, true, sign === '%%', shell.work);
    default:
      return value ?? '';
  }
}

/** The expansion that begins with the dollar sign at `from`, and where the text goes on. */
function dollar(
  text: string,
  from: number,
  shell: ShellDraft,
  substitute: Substitute,
): { readonly value: string; readonly next: number } {
  if (text.startsWith('$((', from)) {
    const next = behindBracket(text, from + 1);
    return { value: String(arithmetic(text.slice(from + 3, next - 2), shell.env)), next };
  }
  if (text[from + 1] === '(') {
    const next = behindBracket(text, from + 1);
    return { value: substitute(text.slice(from + 2, next - 1)).replace(/(?<!\n)\n+$/, ''), next };
  }
  if (text[from + 1] === '{') {
    const end = text.indexOf('}', from);
    const stop = end < 0 ? text.length : end;
    return { value: inBraces(text.slice(from + 2, stop), shell, substitute), next: stop + 1 };
  }
  if (text[from + 1] === '?') return { value: String(shell.status), next: from + 2 };
  if (text[from + 1] === '$') return { value: '1', next: from + 2 };
  let end = from + 1;
  while (/\w/.test(text[end] ?? ' ')) end += 1;
  return end === from + 1
    ? { value: '$', next: end }
    : { value: shell.env.get(text.slice(from + 1, end)) ?? '', next: end };
}

export function expandText(text: string, shell: ShellDraft, substitute: Substitute): string {
  let out = '';
  for (let i = 0; i < text.length; ) {
    if (text[i] === '$') {
      const { value, next } = dollar(text, i, shell, substitute);
      out += value;
      checkLength(out.length);
      i = next;
    } else {
      const next = text.indexOf('$', i);
      const stop = next < 0 ? text.length : next;
      out += text.slice(i, stop);
      i = stop;
    }
  }
  countBytes(shell.work, out.length);
  return out;
}

/** A word as one text: for assignments, redirections and patterns. */
export function expandWord(word: Word, shell: ShellDraft, substitute: Substitute): string {
  const check = lengthChecker();
  return word.map(({ plain, text }) => check(plain ? text : expandText(text, shell, substitute))).join('');
}

function pathsOf(pattern: string, { files, cwd, work }: ShellDraft): readonly string[] {
  const slash = pattern.lastIndexOf('/');
  const directory = pattern.slice(0, slash + 1);
  const last = pattern.slice(slash + 1);
  const names = listDirectory(files, absolute(directory || '.', cwd));
  countSteps(work, names.length);
  const found = names.filter((name) => !name.startsWith('.') && matchesGlob(name, last));
  return found.length === 0 ? [pattern] : found.map((name) => directory + name);
}

/** Splits unquoted text at blanks, and expands `*` to file names. */
function expandArgument(word: Word, shell: ShellDraft, substitute: Substitute): readonly string[] {
  const found: string[] = [];
  let current: string | undefined;
  let hasStar = false;
  const check = lengthChecker();
  const flush = () => {
    if (current !== undefined) found.push(...(hasStar ? pathsOf(current, shell).map(check) : [current]));
    current = undefined;
    hasStar = false;
  };
  for (const piece of word) {
    const text = check(piece.plain ? piece.text : expandText(piece.text, shell, substitute));
    if (piece.quoted) {
      current = (current ?? '') + text;
      continue;
    }
    text.split(/[ \t\n]+/).forEach((part, i) => {
      if (i > 0) flush();
      if (part === '') return;
      current = (current ?? '') + part;
      hasStar ||= part.includes('*');
    });
  }
  flush();
  return found;
}

/** The arguments that a list of words expands to. */
export function expandArguments(
  words: readonly Word[],
  shell: ShellDraft,
  substitute: Substitute,
): readonly string[] {
  const check = lengthChecker();
  return words.flatMap((word) => expandArgument(word, shell, substitute).map(check));
}
