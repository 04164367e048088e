/** Reads a shell script into a list of steps with jumps, so that a process can stop at any of them and go on later. */

/** A piece of a word. `quoted`: what comes out of it stays one word; `plain`: nothing in it is expanded. */
interface Piece {
  readonly text: string;
  readonly quoted: boolean;
  readonly plain: boolean;
}

export type Word = readonly Piece[];

interface Redirect {
  /** Which stream: 0 to 2; 3 stands for 1 and 2 together. */
  readonly fd: number;
  /** `here`: the word is the text itself. `same`: the word names the stream that this one joins. */
  readonly mode: 'read' | 'write' | 'append' | 'same' | 'here';
  readonly word: Word;
}

export interface Command {
  readonly assignments: readonly (readonly [string, Word])[];
  readonly words: readonly Word[];
  readonly redirects: readonly Redirect[];
}

export type Op =
  /** Runs commands, each reading what the one before wrote. */
  | { readonly do: 'run'; readonly commands: readonly Command[]; readonly background: boolean }
  | { readonly do: 'not' }
  | { readonly do: 'status'; readonly value: number }
  | { readonly do: 'jump'; readonly to: number }
  /** Jumps when the last command failed (or did not). */
  | { readonly do: 'jump-if'; readonly failed: boolean; readonly to: number }
  | { readonly do: 'for'; readonly words: readonly Word[] }
  /** Takes the next item of the innermost `for`, or jumps out when there is none. */
  | { readonly do: 'next'; readonly name: string; readonly to: number }
  | { readonly do: 'leave-for' }
  /** Jumps when the word matches none of the patterns of a `case`. */
  | {
      readonly do: 'unless-match';
      readonly word: Word;
      readonly patterns: readonly Word[];
      readonly to: number;
    };

type Token =
  | { readonly kind: 'word'; readonly word: Word; readonly bare: string }
  | { readonly kind: 'operator'; readonly text: string }
  | { readonly kind: 'redirect'; readonly fd: number; readonly mode: Redirect['mode'] };

/** Scripts are the user's: what lies behind this many characters is not read. */
const SCRIPT_MAX = 16_000;
const DEPTH_MAX = 30;
const OPERATORS = ['&&', '||', ';;', ';', '\n', '&', '|', '(', ')'];
const REDIRECT = /^(?:(&>)|([012]?)(>>|>&|>|<<-?|<))/;

/** Position behind the bracket that closes the one at `from`. */
export function behindBracket(source: string, from: number): number {
  let depth = 0;
  for (let i = from; i < source.length; i += 1) {
    const c = source[i];
    if (c === '(') depth += 1;
    else if (c === ')' && --depth === 0) return i + 1;
  }
  return source.length;
}

function endOfDouble(source: string, from: number): number {
  let i = from;
  while (i < source.length && source[i] !== '"') {
    if (source[i] === '\\') i += 2;
    else i = source.startsWith('$(', i) ? behindBracket(source, i + 1) : i + 1;
  }
  return Math.min(i, source.length);
}

function isWordEnd(source: string, i: number): boolean {
  return i >= source.length || ' \t\n;&|()<>'.includes(source[i] as string);
}

/** Position behind an expansion that begins at `from`: `$(…)` and `${…}` may hold spaces. */
function behindExpansion(source: string, from: number): number {
  if (source.startsWith('$(', from)) return behindBracket(source, from + 1);
  const close = source.startsWith('${', from) ? source.indexOf('}', from) : -1;
  return close < 0 ? from + 1 : close + 1;
}

function plainPiece(source: string, from: number): number {
  let i = from;
  while (!isWordEnd(source, i) && !'\'"\\`'.includes(source[i] as string)) i = behindExpansion(source, i);
  return i;
}

/** `\"`, `\$`, `` \` `` and `\\` lose their backslash inside double quotes; the escaped dollar sign is kept from being expanded. */
function doubleQuoted(text: string): Piece[] {
  const pieces: Piece[] = [];
  let run = '';
  for (let i = 0; i < text.length; i += 1) {
    if (text[i] === '\\' && '$"`\\\n'.includes(text[i + 1] ?? ' ')) {
      if (run !== '') pieces.push({ text: run, quoted: true, plain: false });
      run = '';
      i += 1;
      if (text[i] !== '\n') pieces.push({ text: text[i] as string, quoted: true, plain: true });
    } else run += text[i];
  }
  if (run !== '' || pieces.length === 0) pieces.push({ text: run, quoted: true, plain: false });
  return pieces;
}

function readWord(source: string, from: number): { readonly word: Word; readonly next: number } {
  const word: Piece[] = [];
  let i = from;
  while (!isWordEnd(source, i)) {
    const c = source[i];
    if (c === "'") {
      const end = source.indexOf("'", i + 1);
      const stop = end < 0 ? source.length : end;
      word.push({ text: source.slice(i + 1, stop), quoted: true, plain: true });
      i = stop + 1;
    } else if (c === '"') {
      const end = endOfDouble(source, i + 1);
      word.push(...doubleQuoted(source.slice(i + 1, end)));
      i = end + 1;
    } else if (c === '`') {
      const end = source.indexOf('`', i + 1);
      const stop = end < 0 ? source.length : end;
      word.push({ text: `$(${source.slice(i + 1, stop)})`, quoted: false, plain: false });
      i = stop + 1;
    } else if (c === '\\') {
      if (source[i + 1] !== '\n') word.push({ text: source[i + 1] ?? '', quoted: true, plain: true });
      i += 2;
    } else {
      const end = plainPiece(source, i);
      word.push({ text: source.slice(i, end), quoted: false, plain: false });
      i = end;
    }
  }
  return { word, next: i };
}

/** The text of a here-document that begins behind the line's end, and where the script goes on. */
function hereDocument(
  source: string,
  from: number,
  mark: string,
  tabs: boolean,
): { readonly text: string; readonly next: number } {
  const lines: string[] = [];
  let at = from;
  while (at < source.length) {
    const end = source.indexOf('\n', at);
    const line = source.slice(at, end < 0 ? source.length : end);
    at = end < 0 ? source.length : end + 1;
    const shown = tabs ? line.replace(/^\t+/, '') : line;
    if (shown === mark) break;
    lines.push(`${shown}\n`);
  }
  return { text: lines.join(''), next: at };
}

const bareOf = (word: Word) => (word.length === 1 && word[0]?.quoted === false ? word[0].text : '');

interface Reader {
  readonly source: string;
  readonly tokens: Token[];
  /** Here-documents whose text begins at the next line. */
  readonly waiting: {
    readonly at: number;
    readonly mark: string;
    readonly plain: boolean;
    readonly tabs: boolean;
  }[];
}

function readHere(reader: Reader, from: number): number {
  let next = from;
  for (const { at, mark, plain, tabs } of reader.waiting.splice(0)) {
    const { text, next: behind } = hereDocument(reader.source, next, mark, tabs);
    reader.tokens[at] = { kind: 'word', word: [{ text, quoted: true, plain }], bare: '' };
    next = behind;
  }
  return next;
}

function readRedirect(reader: Reader, from: number, found: RegExpExecArray): number {
  const [whole, both, fd = '', sign = '>'] = found;
  const { source, tokens } = reader;
  const out = fd === '' ? 1 : Number(fd);
  if (sign.startsWith('<<')) {
    tokens.push({ kind: 'redirect', fd: 0, mode: 'here' });
    let at = from + whole.length;
    while (source[at] === ' ') at += 1;
    const { word, next } = readWord(source, at);
    const mark = word.map((piece) => piece.text).join('');
    const plain = word.some((piece) => piece.quoted);
    reader.waiting.push({ at: tokens.length, mark, plain, tabs: sign === '<<-' });
    tokens.push({ kind: 'word', word: [], bare: '' });
    return next;
  }
  if (both) tokens.push({ kind: 'redirect', fd: 3, mode: 'write' });
  else if (sign === '<') tokens.push({ kind: 'redirect', fd: 0, mode: 'read' });
  else
    tokens.push({
      kind: 'redirect',
      fd: out,
      mode: sign === '>>' ? 'append' : sign === '>&' ? 'same' : 'write',
    });
  return from + whole.length;
}

/** Position behind blanks, a comment or a broken line; `from` when there is none. */
function behindBlank(source: string, from: number): number {
  const c = source[from];
  if (c === ' ' || c === '\t' || c === '\r') return from + 1;
  if (c === '\\' && source[from + 1] === '\n') return from + 2;
  if (c !== '#') return from;
  const end = source.indexOf('\n', from);
  return end < 0 ? source.length : end;
}

/** Reads an operator or a word; the place behind it. */
function readToken(reader: Reader, from: number): number {
  const { source, tokens } = reader;
  const redirect = REDIRECT.exec(source.slice(from, from + 4));
  if (redirect) return readRedirect(reader, from, redirect);
  const operator = OPERATORS.find((text) => source.startsWith(text, from));
  if (operator !== undefined) {
    tokens.push({ kind: 'operator', text: operator === '\n' ? ';' : operator });
    const next = from + operator.length;
    return operator === '\n' && reader.waiting.length > 0 ? readHere(reader, next) : next;
  }
  const { word, next } = readWord(source, from);
  tokens.push({ kind: 'word', word, bare: bareOf(word) });
  return Math.max(next, from + 1);
}

function tokenize(source: string): Token[] {
  const reader: Reader = { source, tokens: [], waiting: [] };
  for (let i = 0; i < source.length; ) {
    const next = behindBlank(source, i);
    i = next > i ? next : readToken(reader, i);
  }
  return reader.tokens;
}

/** Thrown inside this file only: the script is no shell script. */
class SyntaxFault extends Error {}

interface Loop {
  readonly start: number;
  readonly isFor: boolean;
  /** Jumps to fill in with the place behind the loop. */
  readonly breaks: number[];
}

interface Compiler {
  readonly tokens: readonly Token[];
  at: number;
  depth: number;
  readonly code: Op[];
  readonly loops: Loop[];
}

const RESERVED_ENDS = new Set(['then', 'else', 'elif', 'fi', 'do', 'done', 'esac', '}']);

function bareAt(c: Compiler): string {
  const token = c.tokens[c.at];
  return token?.kind === 'word' ? token.bare : '';
}

function isOperator(c: Compiler, ...texts: readonly string[]): boolean {
  const token = c.tokens[c.at];
  return token?.kind === 'operator' && texts.includes(token.text);
}

function skipSeparators(c: Compiler): void {
  while (isOperator(c, ';', '&')) c.at += 1;
}

function expect(c: Compiler, word: string): void {
  skipSeparators(c);
  if (bareAt(c) !== word) {
    const token = c.tokens[c.at];
    const found =
      token === undefined ? 'end of file' : token.kind === 'operator' ? `"${token.text}"` : 'word';
    throw new SyntaxFault(`syntax error: unexpected ${found} (expecting "${word}")`);
  }
  c.at += 1;
}

/** Adds a jump whose aim is filled in later. */
function hole(c: Compiler, op: Op): number {
  return c.code.push(op) - 1;
}

function land(c: Compiler, at: number): void {
  c.code[at] = { ...(c.code[at] as Op), to: c.code.length } as Op;
}

function condition(c: Compiler, word: string): void {
  list(c);
  expect(c, word);
}

function ifClause(c: Compiler): void {
  condition(c, 'then');
  const otherwise = hole(c, { do: 'jump-if', failed: true, to: 0 });
  list(c);
  const over = hole(c, { do: 'jump', to: 0 });
  land(c, otherwise);
  skipSeparators(c);
  const word = bareAt(c);
  if (word === 'elif') {
    c.at += 1;
    ifClause(c);
  } else {
    if (word === 'else') {
      c.at += 1;
      list(c);
    } else c.code.push({ do: 'status', value: 0 });
    expect(c, 'fi');
  }
  land(c, over);
}

function body(c: Compiler, loop: Loop, out: number): void {
  c.loops.push(loop);
  list(c);
  expect(c, 'done');
  c.loops.pop();
  c.code.push({ do: 'jump', to: loop.start });
  land(c, out);
  // A loop whose condition came to its end has not failed.
  if (!loop.isFor) c.code.push({ do: 'status', value: 0 });
  for (const at of loop.breaks) land(c, at);
}

function whileClause(c: Compiler, until: boolean): void {
  const start = c.code.length;
  condition(c, 'do');
  const out = hole(c, { do: 'jump-if', failed: !until, to: 0 });
  body(c, { start, isFor: false, breaks: [] }, out);
}

function forClause(c: Compiler): void {
  const name = bareAt(c);
  c.at += 1;
  const words: Word[] = [];
  if (bareAt(c) === 'in') c.at += 1;
  for (let token = c.tokens[c.at]; token?.kind === 'word'; token = c.tokens[(c.at += 1)])
    words.push(token.word);
  expect(c, 'do');
  c.code.push({ do: 'for', words });
  const start = hole(c, { do: 'next', name, to: 0 });
  body(c, { start, isFor: true, breaks: [] }, start);
}

function caseClause(c: Compiler): void {
  const token = c.tokens[c.at];
  const word = token?.kind === 'word' ? token.word : [];
  c.at += 1;
  expect(c, 'in');
  const overs: number[] = [];
  for (skipSeparators(c); bareAt(c) !== 'esac' && c.at < c.tokens.length; skipSeparators(c)) {
    const patterns: Word[] = [];
    for (; c.at < c.tokens.length && !isOperator(c, ')'); c.at += 1) {
      const pattern = c.tokens[c.at];
      if (pattern?.kind === 'word') patterns.push(pattern.word);
    }
    c.at += 1;
    const otherwise = hole(c, { do: 'unless-match', word, patterns, to: 0 });
    list(c);
    overs.push(hole(c, { do: 'jump', to: 0 }));
    land(c, otherwise);
    if (isOperator(c, ';;')) c.at += 1;
  }
  expect(c, 'esac');
  for (const at of overs) land(c, at);
}

function jumpOut(c: Compiler, isBreak: boolean): void {
  const loop = c.loops.at(-1);
  if (!loop) return;
  if (!isBreak) {
    c.code.push({ do: 'jump', to: loop.start });
    return;
  }
  if (loop.isFor) c.code.push({ do: 'leave-for' });
  loop.breaks.push(hole(c, { do: 'jump', to: 0 }));
}

function assignmentOf(word: Word): readonly [string, Word] | undefined {
  const first = word[0];
  const found = first && !first.quoted ? /^([A-Za-z_]\w*)=/.exec(first.text) : null;
  if (!first || !found) return undefined;
  return [found[1] as string, [{ ...first, text: first.text.slice(found[0].length) }, ...word.slice(1)]];
}

function simpleCommand(c: Compiler): Command {
  const assignments: (readonly [string, Word])[] = [];
  const words: Word[] = [];
  const redirects: Redirect[] = [];
  for (let token = c.tokens[c.at]; token && token.kind !== 'operator'; token = c.tokens[c.at]) {
    c.at += 1;
    if (token.kind === 'redirect') {
      const target = c.tokens[c.at];
      if (target?.kind !== 'word') throw new SyntaxFault('syntax error: unexpected newline');
      redirects.push({ fd: token.fd, mode: token.mode, word: target.word });
      c.at += 1;
      continue;
    }
    const assignment = words.length === 0 ? assignmentOf(token.word) : undefined;
    if (assignment) assignments.push(assignment);
    else words.push(token.word);
  }
  return { assignments, words, redirects };
}

type Clause = (c: Compiler) => void;

const CLAUSES = new Map<string, Clause>([
  ['if', ifClause],
  ['while', (c) => whileClause(c, false)],
  ['until', (c) => whileClause(c, true)],
  ['for', forClause],
  ['case', caseClause],
  ['break', (c) => jumpOut(c, true)],
  ['continue', (c) => jumpOut(c, false)],
  [
    '{',
    (c) => {
      list(c);
      expect(c, '}');
    },
  ],
]);

/** Redirections of a whole `{ …; }` or loop are read over. */
function compound(c: Compiler, clause: Clause): void {
  if (c.depth >= DEPTH_MAX) throw new SyntaxFault('syntax error: nested too deeply');
  c.depth += 1;
  clause(c);
  c.depth -= 1;
  while (c.tokens[c.at]?.kind === 'redirect') c.at += 2;
}

function pipeline(c: Compiler): void {
  const negated = bareAt(c) === '!';
  if (negated) c.at += 1;
  const commands: Command[] = [];
  for (let more = true; more; ) {
    const clause = CLAUSES.get(bareAt(c));
    if (isOperator(c, '(')) {
      c.at += 1;
      compound(c, list);
      if (isOperator(c, ')')) c.at += 1;
    } else if (clause) {
      c.at += 1;
      compound(c, clause);
    } else {
      const command = simpleCommand(c);
      if (command.words.length + command.assignments.length + command.redirects.length === 0)
        throw new SyntaxFault('syntax error: unexpected end of file');
      commands.push(command);
    }
    more = isOperator(c, '|');
    if (more) c.at += 1;
  }
  if (commands.length > 0) c.code.push({ do: 'run', commands, background: isOperator(c, '&') });
  if (negated) c.code.push({ do: 'not' });
}

/** Commands up to a word that ends the clause they stand in. */
function list(c: Compiler): void {
  for (skipSeparators(c); c.at < c.tokens.length; skipSeparators(c)) {
    if (RESERVED_ENDS.has(bareAt(c)) || isOperator(c, ')', ';;')) return;
    pipeline(c);
    while (isOperator(c, '&&', '||')) {
      const skip = hole(c, { do: 'jump-if', failed: isOperator(c, '&&'), to: 0 });
      c.at += 1;
      while (isOperator(c, ';')) c.at += 1;
      pipeline(c);
      land(c, skip);
    }
  }
}

/** The steps of a script, or what the shell says of it. */
export function compile(source: string): readonly Op[] | string {
  const c: Compiler = { tokens: tokenize(source.slice(0, SCRIPT_MAX)), at: 0, depth: 0, code: [], loops: [] };
  try {
    list(c);
    if (c.at < c.tokens.length) throw new SyntaxFault(`syntax error: unexpected "${bareAt(c) || ')'}"`);
    return c.code;
  } catch (fault) {
    if (fault instanceof SyntaxFault) return fault.message;
    throw fault;
  }
}
