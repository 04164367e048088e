/** Translates Vim's patterns (`:help pattern`) into those of `base/pattern`, which cannot hang the page. What has no exact translation is refused. */
import { MatchLimitError } from '../../../../../base/pattern/matcher.ts';
import { type Pattern as Compiled, tryPattern } from '../../../../../base/pattern/pattern.ts';
import { Unsupported, VimError } from './errors.ts';
import { Scanner } from './scanner.ts';
import { type ExState, textAt } from './state.ts';

export interface Pattern {
  readonly text: string;
  /** In JavaScript's syntax. */
  readonly source: string;
  readonly ignoresCase: boolean;
  readonly compiled: Compiled;

  readonly spansLines: boolean;
}

export interface Match {
  readonly from: number;
  readonly to: number;
  /** The whole match, then `\1` to `\9`. */
  readonly groups: readonly string[];
}

/** For each of `\v`, `\m`, `\M` and `\V`, the characters that are special without a backslash. */
const SPECIAL = { v: '^$.*[~()|+?={@%<>&', m: '^$.*[~', M: '^$', V: '' };
type Mode = keyof typeof SPECIAL;

const CLASSES: Readonly<Record<string, string>> = {
  s: ' \\t',
  d: '0-9',
  w: '0-9A-Za-z_',
  a: 'A-Za-z',
  h: 'A-Za-z_',
  l: 'a-z',
  u: 'A-Z',
  x: '0-9A-Fa-f',
  o: '0-7',
};
const NAMED_CLASSES: ReadonlyMap<string, string> = new Map([
  ['[:alnum:]', '0-9A-Za-z'],
  ['[:alpha:]', 'A-Za-z'],
  ['[:blank:]', ' \\t'],
  ['[:digit:]', '0-9'],
  ['[:lower:]', 'a-z\\u00df-\\u00f6\\u00f8-\\u00ff'],
  ['[:punct:]', '!-\\/:-@\\[-`\\{-~'],
  ['[:space:]', ' \\t\\v\\f\\r'],
  ['[:upper:]', 'A-Z\\u00c0-\\u00d6\\u00d8-\\u00de'],
  ['[:xdigit:]', '0-9A-Fa-f'],
]);
const CONTROLS: Readonly<Record<string, string>> = { t: '\t', r: '\r', e: '\x1b', n: '\n' };
/** Vim sees a word boundary between Latin and Chinese characters. */
const WORD_CLASSES = ['[\\w\\u00b5\\u00c0-\\u1fff]', '[\\u3400-\\u9fff]'];
/** Matches one character, never half of a surrogate pair. */
const anyBut = (members: string): string =>
  `(?:[\\ud800-\\udbff][\\udc00-\\udfff]|[^\\n\\ud800-\\udfff${members}])`;
const FIXED: Readonly<Record<string, string>> = {
  '.': anyBut(''),
  '<': `(?:${WORD_CLASSES.map((word) => `(?<!${word})(?=${word})`).join('|')})`,
  '>': `(?:${WORD_CLASSES.map((word) => `(?<=${word})(?!${word})`).join('|')})`,
};
const LINE_START = '(?<![^\\n])';
const LINE_END = '(?![^\\n])';
/** What follows the `[` of a collection, up to its `]`. */
const COLLECTION = /^(?:\^|(?!\^))(?:\]|(?!\]))(?:\[:\w+:\]|\\.|[^\]\\])*\]/u;

const literal = (char: string): string =>
  /[\w\u0080-\uffff]/.test(char) ? char : `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`;

class Translator {
  ignoresCase: boolean | undefined;
  /** Vim's `\l`, `\u` and their like stay case-sensitive in a pattern that ignores case. */
  caseClass = '';
  spansLines = false;
  readonly #text: string;
  readonly #input: Scanner;
  #mode: Mode = 'm';
  #groups = 0;

  constructor(text: string) {
    this.#text = text;
    this.#input = new Scanner(text);
  }

  translate(): string {
    const source = this.#alternatives();
    if (this.#input.rest !== '') throw new VimError('E55: Unmatched \\)');
    return source;
  }

  /** How an operator is written in the current mode. */
  #spell(operator: string): string {
    return SPECIAL[this.#mode].includes(operator) ? operator : `\\${operator}`;
  }

  #take(operator: string): boolean {
    return this.#input.take(this.#spell(operator)) !== '';
  }

  #isAtBranchEnd(): boolean {
    const { rest } = this.#input;
    return rest === '' || rest.startsWith(this.#spell('|')) || rest.startsWith(this.#spell(')'));
  }

  #takeFlags(): void {
    for (const flag of this.#input.take(/^(?:\\[vmMVcC])+/).replaceAll('\\', '')) {
      if (flag in SPECIAL) this.#mode = flag as Mode;
      else this.ignoresCase = flag === 'c' || this.ignoresCase === true;
    }
  }

  #alternatives(): string {
    const branches = [this.#branch()];
    while (this.#take('|')) branches.push(this.#branch());
    return branches.join('|');
  }

  #branch(): string {
    let source = '';
    for (this.#takeFlags(); !this.#isAtBranchEnd(); this.#takeFlags()) {
      const isAtStart = source === '' || source.endsWith(literal('\n'));
      if ((isAtStart || 'vV'.includes(this.#mode)) && this.#take('^')) source += LINE_START;
      else if ((source === '' || source === LINE_START) && this.#input.take('*')) source += literal('*');
      else source += this.#repeated(this.#atom());
    }
    return source;
  }

  #repeated(atom: string): string {
    const repeat = this.#repeat();
    // JavaScript never repeats a group with an empty match, so a `\{-}` inside it would match more than in Vim.
    if (repeat !== '' && /\{0,\d*\}\?/.test(atom)) throw new Unsupported(this.#text);
    if (repeat !== '') return `(?:${atom})${repeat}`;
    if (!this.#take('@')) return atom;
    const look = this.#input.take(/^<?[=!]/);
    if (look === '') throw new Unsupported('\\@');
    return `(?${look}${atom})`;
  }

  #repeat(): string {
    if (this.#take('*')) return '*';
    if (this.#take('+')) return '+';
    if (this.#take('?') || this.#take('=')) return '?';
    if (!this.#take('{')) return '';
    const parts = /^(-?)(\d*)(,?)(\d*)\\?\}$/.exec(this.#input.take(/^[^}]*\}/));
    if (parts === null) throw new VimError('E554: Syntax error in \\{...}');
    const [, lazy, min, comma, max] = parts;
    return `{${min || 0},${comma ? max : min}}${lazy ? '?' : ''}`;
  }

  #atom(): string {
    const token = this.#input.take(/^\\?./su);
    const char = token.replace(/^\\(?=.)/su, '');
    if (token !== char && /\w/.test(char)) return this.#escape(char);
    if (!SPECIAL.v.includes(char) || token !== this.#spell(char)) return literal(char);
    return FIXED[char] ?? this.#operator(char, token);
  }

  #operator(char: string, token: string): string {
    if (char === '^') return literal(char);
    if (char === '[') return this.#collection();
    if (char === '(') return this.#group(`<g${++this.#groups}>`);
    if (char === '%' && this.#input.take('(')) return this.#group(':');
    if (char !== '$') throw new Unsupported(token);
    const isAnchor = 'vV'.includes(this.#mode) || this.#input.rest.startsWith('\\n');
    this.#takeFlags();
    return isAnchor || this.#isAtBranchEnd() ? LINE_END : literal(char);
  }

  #group(kind: string): string {
    const source = this.#alternatives();
    if (!this.#take(')')) throw new VimError('E54: Unmatched \\(');
    return `(?${kind}${source})`;
  }

  #escape(char: string): string {
    if (/[1-9]/.test(char)) return `\\k<g${char}>`;
    if (char === 'z' && /^[se]/.test(this.#input.rest)) return `(?<z${this.#input.take(/^./)}>)`;
    if (char === 'n' || char === '_') this.spansLines = true;
    if (char === '_')
      return `(?:\\n|${this.#input.take('.') ? anyBut('') : this.#class(this.#input.take(/^./), '\\_')})`;
    const control = CONTROLS[char];
    return control === undefined ? this.#class(char, '\\') : literal(control);
  }

  #class(char: string, prefix: string): string {
    const members = CLASSES[char.toLowerCase()];
    if (members === undefined) throw new Unsupported(prefix + char);
    if (/[lu]/i.test(char)) this.caseClass = prefix + char;
    return char === char.toLowerCase() ? `[${members}]` : anyBut(members);
  }

  #collection(): string {
    const body = this.#input.take(COLLECTION).slice(0, -1);
    if (body === '') return literal('[');
    const isNegated = body.startsWith('^');
    const items = body.slice(isNegated ? 1 : 0).match(/\[:\w+:\]|\[[=.].[=.]\]|\\[-\\\]^a-zU]|./gsu) ?? [];
    if (/[\u{10000}-\u{10ffff}]/u.test(body)) throw new Unsupported(`[${body}]`);
    const members = items.map((item, at) => (item === '-' && at > 0 ? item : this.#member(item, isNegated)));
    return isNegated ? anyBut(members.join('')) : `[${members.join('')}]`;
  }

  #member(item: string, isNegated: boolean): string {
    if (/^.$/su.test(item)) return literal(item);
    if (/^\[:(?:lower|upper)/.test(item)) this.caseClass = item;
    const named = NAMED_CLASSES.get(item);
    if (named !== undefined) return named;
    if (/^\[|[bdoxuU]$/.test(item) || (item === '\\n' && isNegated)) throw new Unsupported(`[${item}]`);
    if (item === '\\n') this.spansLines = true;
    const char = item.slice(1);
    // Vim has no classes inside a collection: `[\s]` is a backslash or an `s`.
    return /[a-z]/.test(char) && !(char in CONTROLS) ? `\\\\${char}` : literal(CONTROLS[char] ?? char);
  }
}

export function compilePattern(text: string, ignoresCase: boolean): Pattern {
  const translator = new Translator(text);
  const source = translator.translate();
  const isCaseless = translator.ignoresCase ?? ignoresCase;
  if (isCaseless && translator.caseClass !== '') throw new Unsupported(`\\c${translator.caseClass}`);
  const compiled = tryPattern(source, isCaseless ? 'i' : '');
  if (compiled === undefined) throw new Unsupported(text);
  return { text, source, ignoresCase: isCaseless, compiled, spansLines: translator.spansLines };
}

/** Reads a pattern and its closing delimiter. An empty pattern stands for the last one. */
export function readPattern(state: ExState, input: Scanner, delimiter: string): string {
  let text = '';
  let mode: Mode = 'm';
  while (input.rest !== '' && input.take(delimiter) === '') {
    const token = input.take(/^\\?./su);
    if (/^\\[vV]$/.test(token)) mode = token === '\\v' ? 'm' : 'V';
    text += delimiter === '?' && token === '\\?' ? '?' : token;
    // A collection may contain the delimiter. One that is never closed takes the rest of the line.
    if (token === (mode === 'm' ? '[' : '\\[')) text += input.take(COLLECTION) || input.take(/^.*/);
  }
  state.lastPattern = text || state.lastPattern;
  if (!state.lastPattern) throw new VimError('E35: No previous regular expression');
  return state.lastPattern;
}

function search({ compiled }: Pattern, subject: string, column: number): ReturnType<Compiled['findFrom']> {
  try {
    return compiled.findFrom(subject, column);
  } catch (error) {
    if (error instanceof MatchLimitError)
      throw new VimError("E363: Pattern uses more memory than 'maxmempattern'");
    throw error;
  }
}

/** The first match that starts in a line, at or after a column. Its end may lie in a later line. */
export function matchIn(state: ExState, pattern: Pattern, line: number, column = 0): Match | undefined {
  const text = textAt(state, line);
  const following = pattern.spansLines ? state.lines.slice(line).map((next) => `${next.text}\n`) : undefined;
  const subject = following === undefined ? text : `${text}\n${following.join('')}`;
  const found = search(pattern, subject, column);
  if (found === undefined || found.start > text.length) return undefined;
  const indexOf = (name: string) => pattern.compiled.groupNames.indexOf(name);
  const offsetOf = (name: string) =>
    found.groups[indexOf(name)] === undefined ? undefined : found.offsets[2 * indexOf(name)];
  const [from, to] = [offsetOf('zs') ?? found.start, offsetOf('ze') ?? found.end];

  if (from > text.length || to < from) throw new Unsupported(pattern.text);
  const groups = Array.from({ length: 9 }, (_, at) => found.groups[indexOf(`g${at + 1}`)] ?? '');
  return { from, to, groups: [subject.slice(from, to), ...groups] };
}
