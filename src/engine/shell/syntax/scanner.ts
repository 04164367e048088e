/** The parser's position in the source, and the tokens that are not words. */
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import type { Dialect } from '../host.ts';
import type { Command, Word } from './ast.ts';

export class ShellSyntaxError extends Error {
  /** A real shell would accept the source. */
  isNotSimulated = false;
  /** More input could make the source valid. */
  readonly isIncomplete: boolean;
  readonly line: number;

  constructor(message: string, line: number, isIncomplete: boolean) {
    super(message);
    this.line = line;
    this.isIncomplete = isIncomplete;
  }
}

export interface PendingHereDocument {
  readonly redirect: { target: Word };
  readonly delimiter: string;
  readonly isQuoted: boolean;
  readonly stripsTabs: boolean;
}

export interface ScannerOptions {
  readonly dialect: Dialect;
  readonly aliases: ReadonlyMap<string, string>;
  /** Words contain commands and commands contain words; this breaks the import cycle. */
  readonly parseList: (scanner: Scanner) => Command;
}

const OPERATOR = /&&|\|\||;;|;&|[;&|()<>\n]/y;
const PLAIN_WORD = /[^\s;&|()<>'"\\$`]+(?=[\s;&|()<>]|$)/y;
const BLANKS = /(?:[ \t]|\\\n)*(?:#[^\n]*)?/y;

export class Scanner {
  source: string;
  at = 0;
  readonly options: ScannerOptions;
  hereDocuments: PendingHereDocument[] = [];
  /** The source ended inside a here-document or after a backslash, which a script may do. */
  isUnfinished = false;
  private depth: number;
  private countedUpTo = 0;
  private expansions = 0;
  private lineNumber: number;
  /** The aliases being expanded, with the end of their text. An alias does not expand inside itself. */
  private activeAliases: { name: string; end: number }[] = [];

  constructor(source: string, options: ScannerOptions, line = 1, depth = 0) {
    this.source = source;
    this.options = options;
    this.lineNumber = line;
    this.depth = depth;
  }

  /** A scanner for text that is parsed separately: backticks and here-documents. */
  inner(source: string): Scanner {
    return new Scanner(source, this.options, this.line(), this.depth + 1);
  }

  line(): number {
    for (; this.countedUpTo < this.at; this.countedUpTo += 1)
      if (this.source[this.countedUpTo] === '\n') this.lineNumber += 1;
    return this.lineNumber;
  }

  isAtEnd(): boolean {
    return this.at >= this.source.length;
  }

  peek(offset = 0): string {
    return this.source[this.at + offset] ?? '';
  }

  sees(text: string): boolean {
    return this.source.startsWith(text, this.at);
  }

  take(text: string): boolean {
    if (!this.sees(text)) return false;
    this.at += text.length;
    return true;
  }

  /** `pattern` must be sticky. */
  look(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    return pattern.exec(this.source)?.[0];
  }

  match(pattern: RegExp): string | undefined {
    const text = this.look(pattern);
    this.at += text?.length ?? 0;
    return text;
  }

  skipBlanks(): void {
    this.match(BLANKS);
    if (this.isAtEnd() && this.source.endsWith('\\\n')) this.isUnfinished = true;
  }

  /** The control operator that comes next, if any. */
  operator(): string | undefined {
    this.skipBlanks();
    return this.look(OPERATOR);
  }

  /** The next word if it has no quotes or expansions, and so may be a reserved word or an alias. */
  plainWord(): string | undefined {
    this.skipBlanks();
    return this.look(PLAIN_WORD);
  }

  takeWord(word: string): boolean {
    return this.plainWord() === word && this.take(word);
  }

  expectWord(word: string): void {
    if (!this.takeWord(word)) throw this.unexpected(word);
  }

  expectOperator(operator: string): void {
    if (this.operator() !== operator) throw this.unexpected(operator);
    this.take(operator);
  }

  notSimulated(what: string): ShellSyntaxError {
    return Object.assign(this.error(`${what} is not simulated`), { isNotSimulated: true });
  }

  /** Replaces the next word by its alias, repeatedly. */
  expandAliases(): void {
    if (this.options.aliases.size === 0) return;
    for (;;) {
      const name = this.plainWord() ?? '';
      const text = this.options.aliases.get(name);
      this.activeAliases = this.activeAliases.filter(({ end }) => end > this.at);
      if (text === undefined || this.activeAliases.some((alias) => alias.name === name)) return;
      if (this.source.length + text.length > LIMITS.shellTextInBytes || (this.expansions += 1) > 10_000)
        throw this.error('aliases expand too often');
      this.source = this.source.slice(0, this.at) + text + this.source.slice(this.at + name.length);
      for (const alias of this.activeAliases) alias.end += text.length - name.length;
      this.activeAliases.push({ name, end: this.at + text.length });
    }
  }

  nested<T>(parse: () => T): T {
    if (this.depth >= LIMITS.shellSyntaxDepth)
      throw this.error(`nesting exceeds ${describeLimit(LIMITS.shellSyntaxDepth, 'levels')}`);
    this.depth += 1;
    const result = parse();
    this.depth -= 1;
    return result;
  }

  error(message: string, isIncomplete = false): ShellSyntaxError {
    const label = this.options.dialect === 'dash' ? 'Syntax error' : 'syntax error';
    return new ShellSyntaxError(`${label}: ${message}`, this.line(), isIncomplete);
  }

  unterminated(closer: string): ShellSyntaxError {
    if (this.options.dialect === 'bash')
      return new ShellSyntaxError(
        `unexpected EOF while looking for matching \`${closer}'`,
        this.line(),
        true,
      );
    return this.error(/['"`]/.test(closer) ? 'unterminated quoted string' : `missing '${closer}'`, true);
  }

  unexpected(expected?: string): ShellSyntaxError {
    const token = (this.operator() ?? this.plainWord() ?? 'word').replace('\n', 'newline');
    const { dialect } = this.options;
    if (dialect === 'bash')
      return this.isAtEnd()
        ? this.error('unexpected end of file', true)
        : new ShellSyntaxError(`syntax error near unexpected token \`${token}'`, this.line(), false);
    const found = this.isAtEnd() ? 'end of file' : /^(word|newline)$/.test(token) ? token : `"${token}"`;
    const hint = expected === undefined ? '' : ` (expecting "${expected}")`;
    return this.error(
      dialect === 'dash' ? `${found} unexpected${hint}` : `unexpected ${found}${hint}`,
      this.isAtEnd(),
    );
  }
}
