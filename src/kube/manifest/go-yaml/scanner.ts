import { lookupTable } from '../../../base/lookup.ts';

/**
 * Tokens of YAML as kubectl's reader takes them: the same places where it gives up, in the same words. Values are not kept; another reader
 * makes those. Models go-yaml v2 scannerc.go.
 */
export type TokenKind =
  | 'alias'
  | 'anchor'
  | 'blockEnd'
  | 'blockEntry'
  | 'blockMap'
  | 'blockSeq'
  | 'directive'
  | 'documentEnd'
  | 'documentStart'
  | 'flowEntry'
  | 'flowMap'
  | 'flowMapEnd'
  | 'flowSeq'
  | 'flowSeqEnd'
  | 'key'
  | 'scalar'
  | 'streamEnd'
  | 'tag'
  | 'value';

export interface Mark {
  readonly index: number;
  readonly line: number;
  readonly column: number;
}

export interface Token {
  readonly kind: TokenKind;
  readonly mark: Mark;
}

/** Text that cannot be read; `line` counts from one, and is 0 where the reader names none. */
export class YamlProblem extends Error {
  readonly line: number;

  constructor(message: string, line: number) {
    super(message);
    this.line = line;
  }
}

interface SimpleKey {
  possible: boolean;
  readonly required: boolean;
  readonly token: number;
  readonly mark: Mark;
}

const SIMPLE_KEY_MAX = 1024;
const FLOW: Readonly<Record<string, TokenKind>> = lookupTable({
  '[': 'flowSeq',
  '{': 'flowMap',
  ']': 'flowSeqEnd',
  '}': 'flowMapEnd',
});
const ESCAPES = '0abt\tnvfre "\'\\N_LP';
const CODE_LENGTHS: Readonly<Record<string, number>> = lookupTable({ x: 2, u: 4, U: 8 });

const isBreak = (c: string) => c === '\n' || c === '\r' || c === '\u0085' || c === '\u2028' || c === '\u2029';
const isBlank = (c: string) => c === ' ' || c === '\t';
const isBreakOrEnd = (c: string) => c === '' || isBreak(c);
const isBlankOrEnd = (c: string) => isBlank(c) || isBreakOrEnd(c);

export class Scanner {
  private readonly text: string;
  private readonly tokens: Token[] = [];
  private readonly keys: SimpleKey[] = [];
  private readonly indents: number[] = [];
  private index = 0;
  private line = 0;
  private column = 0;
  private indent = -1;
  private taken = 0;
  private keyAllowed = true;

  constructor(text: string) {
    this.text = text;
    this.keys.push({ possible: false, required: false, token: 0, mark: this.mark() });
  }

  peek(): Token {
    while (this.taken >= this.tokens.length || this.mayBeKey()) this.fetch();
    return this.tokens[this.taken] as Token;
  }

  skip(): void {
    this.taken += 1;
  }

  /** Whether the next token may turn out to be a key, which takes another one before it. */
  private mayBeKey(): boolean {
    const key = this.keys.find(({ possible, token }) => possible && token === this.taken);
    return key !== undefined && this.isValid(key);
  }

  private mark(): Mark {
    return { index: this.index, line: this.line, column: this.column };
  }

  private at(offset = 0): string {
    return this.text.charAt(this.index + offset);
  }

  private fail(message: string): never {
    throw new YamlProblem(message, this.line === 0 ? 0 : this.line + 1);
  }

  private advance(count = 1): void {
    this.index += count;
    this.column += count;
  }

  private newLine(): void {
    this.index += this.at() === '\r' && this.at(1) === '\n' ? 2 : 1;
    this.column = 0;
    this.line += 1;
  }

  private add(kind: TokenKind, mark = this.mark(), where = this.tokens.length): void {
    this.tokens.splice(where, 0, { kind, mark });
  }

  private get inFlow(): boolean {
    return this.keys.length > 1;
  }

  private isValid(key: SimpleKey): boolean {
    if (!key.possible) return false;
    if (key.mark.line === this.line && key.mark.index + SIMPLE_KEY_MAX >= this.index) return true;
    if (key.required) this.fail("could not find expected ':'");
    key.possible = false;
    return false;
  }

  private removeKey(): void {
    const key = this.keys.at(-1) as SimpleKey;
    if (key.possible && key.required) this.fail("could not find expected ':'");
    key.possible = false;
  }

  private saveKey(): void {
    if (!this.keyAllowed) return;
    const required = !this.inFlow && this.indent === this.column;
    this.removeKey();
    this.keys[this.keys.length - 1] = {
      possible: true,
      required,
      token: this.tokens.length,
      mark: this.mark(),
    };
  }

  private roll(column: number, kind: TokenKind, mark = this.mark(), where = this.tokens.length): void {
    if (this.inFlow || this.indent >= column) return;
    this.indents.push(this.indent);
    this.indent = column;
    this.add(kind, mark, where);
  }

  private unroll(column: number): void {
    while (!this.inFlow && this.indent > column) {
      this.add('blockEnd');
      this.indent = this.indents.pop() as number;
    }
  }

  private isIndicator(): boolean {
    const three = this.text.slice(this.index, this.index + 3);
    return this.column === 0 && (three === '---' || three === '...') && isBlankOrEnd(this.at(3));
  }

  private toNextToken(): void {
    for (;;) {
      if (this.column === 0 && this.at() === '\uFEFF') this.advance();
      while (this.at() === ' ' || ((this.inFlow || !this.keyAllowed) && this.at() === '\t')) this.advance();
      this.skipComment();
      if (!isBreak(this.at())) return;
      this.newLine();
      if (!this.inFlow) this.keyAllowed = true;
    }
  }

  private fetch(): void {
    this.toNextToken();
    this.unroll(this.column);
    const c = this.at();
    if (c === '') this.fetchEnd();
    else if (this.column === 0 && c === '%') this.fetchDirective();
    else if (this.isIndicator()) this.fetchIndicator(c);
    else if (!this.fetchStructure(c) && !this.fetchNode(c)) this.fetchPlain(c);
  }

  private fetchEnd(): void {
    if (this.column !== 0) {
      this.column = 0;
      this.line += 1;
    }
    this.unroll(-1);
    this.removeKey();
    this.keyAllowed = false;
    this.add('streamEnd');
  }

  private fetchDirective(): void {
    this.unroll(-1);
    this.removeKey();
    this.keyAllowed = false;
    const mark = this.mark();
    if (!/^%(YAML|TAG)[ \t]/.test(this.text.slice(this.index, this.index + 6)))
      this.fail('found unknown directive name');
    while (!isBreakOrEnd(this.at())) this.advance();
    this.add('directive', mark);
  }

  private fetchIndicator(c: string): void {
    this.unroll(-1);
    this.removeKey();
    this.keyAllowed = false;
    this.add(c === '-' ? 'documentStart' : 'documentEnd');
    this.advance(3);
  }

  /** What puts nodes together. */
  private fetchStructure(c: string): boolean {
    const isFree = this.inFlow || isBlankOrEnd(this.at(1));
    const kind = FLOW[c];
    if (kind !== undefined) this.fetchBracket(kind);
    else if (c === ',') {
      this.removeKey();
      this.keyAllowed = true;
      this.step('flowEntry');
    } else if (c === '-' && isBlankOrEnd(this.at(1))) this.fetchBlockEntry();
    else if (c === '?' && isFree) this.fetchKey();
    else if (c === ':' && isFree) this.fetchValue();
    else return false;
    return true;
  }

  private step(kind: TokenKind): void {
    this.add(kind);
    this.advance();
  }

  private fetchBracket(kind: TokenKind): void {
    const opens = !kind.endsWith('End');
    if (opens) {
      this.saveKey();
      this.keys.push({ possible: false, required: false, token: this.tokens.length, mark: this.mark() });
    } else {
      this.removeKey();
      if (this.inFlow) this.keys.pop();
    }
    this.keyAllowed = opens;
    this.step(kind);
  }

  private fetchBlockEntry(): void {
    if (!this.inFlow) {
      if (!this.keyAllowed) this.fail('block sequence entries are not allowed in this context');
      this.roll(this.column, 'blockSeq');
    }
    this.removeKey();
    this.keyAllowed = true;
    this.step('blockEntry');
  }

  private fetchKey(): void {
    if (!this.inFlow) {
      if (!this.keyAllowed) this.fail('mapping keys are not allowed in this context');
      this.roll(this.column, 'blockMap');
    }
    this.removeKey();
    this.keyAllowed = !this.inFlow;
    this.step('key');
  }

  private fetchValue(): void {
    const key = this.keys.at(-1) as SimpleKey;
    if (this.isValid(key)) {
      this.add('key', key.mark, key.token);
      this.roll(key.mark.column, 'blockMap', key.mark, key.token);
      key.possible = false;
      this.keyAllowed = false;
    } else {
      if (!this.inFlow) {
        if (!this.keyAllowed) this.fail('mapping values are not allowed in this context');
        this.roll(this.column, 'blockMap');
      }
      this.keyAllowed = !this.inFlow;
    }
    this.step('value');
  }

  /** Nodes that show by their first character what they are. */
  private fetchNode(c: string): boolean {
    if (c === '*' || c === '&') this.fetchAnchor(c);
    else if (c === '!') this.fetchTag();
    else if ((c === '|' || c === '>') && !this.inFlow) this.fetchBlockScalar();
    else if (c === "'" || c === '"') this.fetchQuoted(c);
    else return false;
    return true;
  }

  private fetchAnchor(c: string): void {
    this.saveKey();
    this.keyAllowed = false;
    const mark = this.mark();
    this.advance();
    const from = this.index;
    while (/^[\w-]$/.test(this.at())) this.advance();
    if (from === this.index || !(isBlankOrEnd(this.at()) || '?:,]}%@`'.includes(this.at())))
      this.fail('did not find expected alphabetic or numeric character');
    this.add(c === '*' ? 'alias' : 'anchor', mark);
  }

  private fetchTag(): void {
    this.saveKey();
    this.keyAllowed = false;
    const mark = this.mark();
    while (/^[\w;/?:@&=+$.!~*'()%<>-]$/.test(this.at())) this.advance();
    if (!isBlankOrEnd(this.at())) this.fail('did not find expected whitespace or line break');
    this.add('tag', mark);
  }

  private skipComment(): void {
    if (this.at() === '#') while (!isBreakOrEnd(this.at())) this.advance();
  }

  /** What stands behind `|` or `>`; returns the indentation that it gives, or 0. */
  private blockHeader(): number {
    const [header = ''] = /^(?:[+-]\d?|\d[+-]?)/.exec(this.text.slice(this.index, this.index + 2)) ?? [];
    if (header.includes('0')) this.fail('found an indentation indicator equal to 0');
    this.advance(header.length);
    while (isBlank(this.at())) this.advance();
    this.skipComment();
    if (!isBreakOrEnd(this.at())) this.fail('did not find expected comment or line break');
    if (isBreak(this.at())) this.newLine();
    return Number(header.replace(/[+-]/, ''));
  }

  private fetchBlockScalar(): void {
    this.removeKey();
    this.keyAllowed = true;
    const mark = this.mark();
    this.advance();
    const given = this.blockHeader();
    const indent = this.blockBreaks(given === 0 ? 0 : Math.max(this.indent, 0) + given);
    while (this.column === indent && this.at() !== '') {
      while (!isBreakOrEnd(this.at())) this.advance();
      if (this.at() !== '') this.newLine();
      this.blockBreaks(indent);
    }
    this.add('scalar', mark);
  }

  /** Passes over empty lines and the indentation; finds the latter when it is 0. */
  private blockBreaks(indent: number): number {
    let widest = 0;
    for (;;) {
      while ((indent === 0 || this.column < indent) && this.at() === ' ') this.advance();
      widest = Math.max(widest, this.column);
      if ((indent === 0 || this.column < indent) && this.at() === '\t')
        this.fail('found a tab character where an indentation space is expected');
      if (!isBreak(this.at())) break;
      this.newLine();
    }
    return indent === 0 ? Math.max(widest, this.indent + 1, 1) : indent;
  }

  private fetchQuoted(quote: string): void {
    this.saveKey();
    this.keyAllowed = false;
    const mark = this.mark();
    this.advance();
    for (;;) {
      if (this.isIndicator()) this.fail('found unexpected document indicator');
      if (this.at() === '') this.fail('found unexpected end of stream');
      if (isBreak(this.at())) this.newLine();
      else if (this.at() === quote && quote === "'" && this.at(1) === quote) this.advance(2);
      else if (this.at() === quote) break;
      else if (this.at() === '\\' && quote === '"') this.skipEscape();
      else this.advance();
    }
    this.advance();
    this.add('scalar', mark);
  }

  private skipEscape(): void {
    const c = this.at(1);
    const length = CODE_LENGTHS[c] ?? 0;
    if (isBreak(c)) {
      this.advance();
      this.newLine();
      return;
    }
    if (length === 0 && (c === '' || !ESCAPES.includes(c))) this.fail('found unknown escape character');
    this.advance(2);
    const code = this.text.slice(this.index, this.index + length);
    if (length > 0 && !(code.length === length && /^[0-9a-f]+$/i.test(code)))
      this.fail('did not find expected hexdecimal number');
    this.advance(length);
  }

  private endsPlain(): boolean {
    const c = this.at();
    return (c === ':' && isBlankOrEnd(this.at(1))) || (this.inFlow && c !== '' && ',?[]{}'.includes(c));
  }

  private startsPlain(c: string): boolean {
    if (c === '-') return !isBlank(this.at(1));
    if (c === '?' || c === ':') return !this.inFlow && !isBlankOrEnd(this.at(1));
    return !(isBlankOrEnd(c) || ',[]{}#&*!|>\'"%@`'.includes(c));
  }

  private fetchPlain(c: string): void {
    if (!this.startsPlain(c)) this.fail('found character that cannot start any token');
    this.saveKey();
    this.keyAllowed = false;
    const mark = this.mark();
    const indent = this.indent + 1;
    let isBroken = false;
    while (!this.isIndicator() && this.at() !== '#') {
      const from = this.index;
      while (!isBlankOrEnd(this.at()) && !this.endsPlain()) this.advance();
      if (this.index > from) isBroken = false;
      if (!isBlank(this.at()) && !isBreak(this.at())) break;
      isBroken = this.skipPlainBlanks(indent, isBroken);
      if (!this.inFlow && this.column < indent) break;
    }
    this.add('scalar', mark);
    if (isBroken) this.keyAllowed = true;
  }

  /** Passes over blanks and breaks within a plain scalar; true when there was a break. */
  private skipPlainBlanks(indent: number, before: boolean): boolean {
    let isBroken = before;
    while (isBlank(this.at()) || isBreak(this.at())) {
      if (isBreak(this.at())) {
        this.newLine();
        isBroken = true;
        continue;
      }
      if (isBroken && this.column < indent && this.at() === '\t')
        this.fail('found a tab character that violates indentation');
      this.advance();
    }
    return isBroken;
  }
}
