/** Splits an expression into its words. Models promql/parser/lex.go of Prometheus, with its errors word for word. */
import { quote, quoteChar } from '../../../../../base/go/quote.ts';

export type TokenKind =
  | 'error'
  | 'end'
  | 'identifier'
  | 'metricIdentifier'
  | 'string'
  | 'number'
  | 'duration'
  | 'operator'
  | 'aggregator'
  | 'keyword'
  /** `start`, `end`, `step` …: names that are functions in some places. */
  | 'preprocessor'
  /** Brackets, commas, `=` and `:`. */
  | 'sign';

export interface Token {
  readonly kind: TokenKind;
  /** As it was written; of an error, the message. */
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

const OPERATORS: ReadonlySet<string> = new Set(['and', 'or', 'unless', 'atan2']);
const AGGREGATORS: ReadonlySet<string> = new Set([
  'sum',
  'avg',
  'count',
  'min',
  'max',
  'group',
  'stddev',
  'stdvar',
  'topk',
  'bottomk',
  'count_values',
  'quantile',
  'limitk',
  'limit_ratio',
]);
const KEYWORDS: ReadonlySet<string> = new Set([
  'offset',
  'smoothed',
  'anchored',
  'by',
  'without',
  'on',
  'ignoring',
  'group_left',
  'group_right',
  'fill',
  'fill_left',
  'fill_right',
  'bool',
]);
const PREPROCESSORS: ReadonlySet<string> = new Set(['start', 'end', 'step', 'range', 'max_of', 'min_of']);
/** Words in which a duration may be written, and the letters they begin with. */
const IN_DURATIONS: ReadonlySet<string> = new Set(['step', 'range', 'max_of', 'min_of']);
const DURATION_LETTER = /[srm]/i;

const SPACE = /[ \t\n\r]/;
const ALPHA = /[a-zA-Z_]/;
const DIGIT = /\d/;
const WORD = /[a-zA-Z_][\w:]*|:[\w:]*/y;

/** Where a text of two signs is one word. */
const OPERATOR = /==|!=|<=|>=|<\/|>\/|[<>+\-*/%^@]/y;

export class Lexer {
  private readonly input: string;
  private at = 0;
  private start = 0;
  private parentheses = 0;
  private isBraceOpen = false;
  private isBracketOpen = false;
  private hasColon = false;
  private hasDuration = false;
  /** Right behind an opening bracket other words count. */
  private isInDuration = false;
  private isOver = false;

  constructor(input: string) {
    this.input = input;
  }

  next(): Token {
    if (this.isOver) return { kind: 'end', text: '', start: this.at, end: this.at };
    this.skip();
    if (this.isBraceOpen) return this.inBraces();
    return this.isInDuration ? this.inDuration() : this.inExpression();
  }

  /** Blanks and comments. */
  private skip(): void {
    for (;;) {
      while (SPACE.test(this.input[this.at] ?? '')) this.at += 1;
      if (this.input[this.at] !== '#' || this.isInDuration) break;
      while (this.at < this.input.length && !/[\n\r]/.test(this.input[this.at] as string)) this.at += 1;
    }
    this.start = this.at;
  }

  private take(): string {
    const code = this.input.codePointAt(this.at);
    if (code === undefined) return '';
    const char = String.fromCodePoint(code);
    this.at += char.length;
    return char;
  }

  private peek(): string {
    return this.input[this.at] ?? '';
  }

  private emit(kind: TokenKind): Token {
    const token = { kind, text: this.input.slice(this.start, this.at), start: this.start, end: this.at };
    this.start = this.at;
    return token;
  }

  private error(message: string): Token {
    this.isOver = true;
    return { kind: 'error', text: message, start: this.start, end: this.input.length };
  }

  /** An error about a sign that was already handed out: it begins behind it. */
  private errorBehind(message: string): Token {
    this.start = this.at;
    return this.error(message);
  }

  private end(): Token {
    if (this.parentheses !== 0) return this.error('unclosed left parenthesis');
    if (this.isBracketOpen) return this.error('unclosed left bracket');
    this.isOver = true;
    return this.emit('end');
  }

  private accept(pattern: RegExp): boolean {
    pattern.lastIndex = this.at;
    if (!pattern.test(this.input)) return false;
    this.at = pattern.lastIndex;
    return true;
  }

  private startsNumber(char: string): boolean {
    return DIGIT.test(char) || (char === '.' && DIGIT.test(this.input[this.at + 1] ?? ''));
  }

  private inExpression(): Token {
    const char = this.peek();
    if (char === '') return this.end();
    if (this.startsNumber(char)) return this.numberOrDuration();
    if (ALPHA.test(char) || char === ':') return this.isBracketOpen ? this.wordInBrackets() : this.word();
    if (char === '=' || char === '!') return this.equalOrNot();
    if (this.accept(OPERATOR)) return this.emit('operator');
    this.take();
    switch (char) {
      case ',':
        return this.emit('sign');
      case '"':
      case "'":
      case '`':
        return this.string(char);
      case '(':
      case ')':
        return this.parenthesis(char);
      case '{':
        this.isBraceOpen = true;
        return this.emit('sign');
      case '[':
        if (this.isBracketOpen) return this.error(`unexpected left bracket ${quoteChar(char)}`);
        this.hasColon = false;
        this.isBracketOpen = true;
        this.isInDuration = true;
        return this.emit('sign');
      case ']':
        if (!this.isBracketOpen) return this.error(`unexpected right bracket ${quoteChar(char)}`);
        this.isBracketOpen = false;
        return this.emit('sign');
      default:
        return this.error(`unexpected character: ${quoteChar(this.input.slice(this.start, this.at))}`);
    }
  }

  private equalOrNot(): Token {
    const char = this.take();
    const next = this.peek();
    if (char === '=') {
      if (next === '~') return this.error(`unexpected character after '=': ${quoteChar(next)}`);
      if (next !== '=') return this.emit('sign');
      this.take();
      return this.emit('operator');
    }
    const after = this.take();
    if (after === '=') return this.emit('operator');
    return this.error(`unexpected character after '!': ${after === '' ? "'\uFFFD'" : quoteChar(after)}`);
  }

  private parenthesis(char: string): Token {
    this.parentheses += char === '(' ? 1 : -1;
    if (this.parentheses < 0) return this.errorBehind(`unexpected right parenthesis ${quoteChar(char)}`);
    return this.emit('sign');
  }

  private word(): Token {
    this.accept(WORD);
    const word = this.input.slice(this.start, this.at).toLowerCase();
    if (word === 'inf' || word === 'nan') return this.emit('number');
    if (OPERATORS.has(word)) return this.emit('operator');
    if (AGGREGATORS.has(word)) return this.emit('aggregator');
    if (PREPROCESSORS.has(word)) return this.emit('preprocessor');
    // `fill` is a fine name for a metric: it is a keyword only with a value behind it.
    const isMetric = word.startsWith('fill') && !/^[ \t\n\r]*\(/.test(this.input.slice(this.at));
    if (KEYWORDS.has(word) && !isMetric) return this.emit('keyword');
    return this.emit(word.includes(':') ? 'metricIdentifier' : 'identifier');
  }

  private wordInBrackets(): Token {
    const char = this.take();
    if (char === ':') {
      if (this.hasColon) return this.error(`unexpected colon ${quoteChar(char)}`);
      this.hasColon = true;
      return this.emit('sign');
    }
    return (
      this.durationWord(char) ??
      this.error(`unexpected character: ${quoteChar(char)}, expected ${quoteChar(':')}`)
    );
  }

  private durationWord(first: string): Token | undefined {
    if (!DURATION_LETTER.test(first)) return undefined;
    while (ALPHA.test(this.peek())) this.at += 1;
    return IN_DURATIONS.has(this.input.slice(this.start, this.at).toLowerCase())
      ? this.emit('preprocessor')
      : undefined;
  }

  private inDuration(): Token {
    const char = this.peek();
    if (char === '') return this.error('unexpected end of input in duration expression');
    if (this.startsNumber(char)) {
      this.hasDuration = true;
      this.isInDuration = false;
      return this.numberOrDuration();
    }
    this.take();
    if (char === ']') {
      this.isBracketOpen = false;
      this.isInDuration = false;
      this.hasColon = false;
      return this.emit('sign');
    }
    if (char === ':') {
      if (!this.hasDuration)
        return this.errorBehind('unexpected colon before duration in duration expression');
      if (this.hasColon) return this.errorBehind('unexpected repeated colon in duration expression');
      this.hasColon = true;
      return this.emit('sign');
    }
    if (char === '(' || char === ')') return this.parenthesis(char);
    if (char === ',') return this.emit('sign');
    if (/[+\-*/%^]/.test(char)) return this.emit('operator');
    return (
      this.durationWord(char) ??
      this.error(
        `unexpected character in duration expression: ${quoteChar(this.input.slice(this.start, this.at))}`,
      )
    );
  }

  /** Matchers: words mean nothing there but themselves. */
  private inBraces(): Token {
    const char = this.take();
    if (char === '') return this.error('unexpected end of input inside braces');
    if (ALPHA.test(char)) {
      while (/\w/.test(this.peek())) this.at += 1;
      return this.emit('identifier');
    }
    switch (char) {
      case ',':
        return this.emit('sign');
      case '"':
      case "'":
      case '`':
        return this.string(char);
      case '=':
        if (this.peek() !== '~') return this.emit('sign');
        this.take();
        return this.emit('operator');
      case '!': {
        const next = this.take();
        if (next === '=' || next === '~') return this.emit('operator');
        return this.error(
          `unexpected character after '!' inside braces: ${next === '' ? "'\uFFFD'" : quoteChar(next)}`,
        );
      }
      case '{':
        return this.error(`unexpected left brace ${quoteChar(char)}`);
      case '}':
        this.isBraceOpen = false;
        return this.emit('sign');
      default:
        return this.error(`unexpected character inside braces: ${quoteChar(char)}`);
    }
  }

  private string(mark: string): Token {
    for (;;) {
      const char = this.take();
      if (char === mark) return this.emit('string');
      if (char === '' && mark === '`') return this.error('unterminated raw string');
      if (mark === '`') continue;
      if (char === '' || char === '\n') return this.error('unterminated quoted string');
      const problem = char === '\\' ? this.escapeProblem(mark) : undefined;
      if (problem !== undefined) return this.error(problem);
    }
  }

  private escapeProblem(mark: string): string | undefined {
    const char = this.take();
    if (char === '') return 'escape sequence not terminated';
    if (char === mark || /[abfnrtv\\]/.test(char)) return undefined;
    const count = { x: 2, u: 4, U: 8 }[char];
    if (count !== undefined) return this.codeProblem('', count, 16, count === 2 ? 255 : 0x10ffff);
    return /[0-7]/.test(char)
      ? this.codeProblem(char, 3, 8, 255)
      : `unknown escape sequence ${codePointText(char)}`;
  }

  /** The digits of a character's number: `count` of them, the first of which may have been read. */
  private codeProblem(first: string, count: number, base: number, largest: number): string | undefined {
    let text = first;
    while (text.length < count) {
      const digit = this.take();
      if (digit === '') return 'escape sequence not terminated';
      if (Number.isNaN(Number.parseInt(digit, base)))
        return `illegal character ${codePointText(digit)} in escape sequence`;
      text += digit;
    }
    const code = Number.parseInt(text, base);
    const isSound = code <= largest && !(code >= 0xd800 && code < 0xe000);
    return isSound ? undefined : 'escape sequence is an invalid Unicode code point';
  }

  private numberOrDuration(): Token {
    if (this.scanNumber()) return this.emit('number');
    if (this.scanDuration()) return this.emit('duration');
    return this.error(`bad number or duration syntax: ${quote(this.input.slice(this.start, this.at))}`);
  }

  /** What follows the digits of a duration: a unit, and more of the kind. */
  private scanDuration(): boolean {
    if (!this.accept(/[smhdwy]s?/y)) return false;
    while (this.accept(/\d+/y)) if (!this.accept(/[smhdw]s?/y)) return false;
    return !this.accept(/\w/y);
  }

  /** A point, an underscore or an exponent's beginning; `seen` has those that may come once. */
  private scanBetweenDigits(char: string, seen: Set<string>): boolean {
    this.at += 1;
    if (char !== '_' && seen.has(char)) return false;
    seen.add(char);
    if (char === '.') return !this.accept(/[_.]/y);
    if (char === 'e') this.accept(/[+-]/y);
    return !this.accept(/[._eE]/y) && this.peek() !== '';
  }

  /** Stops where Prometheus' scanner stops: its message shows how far it came. */
  private scanNumber(): boolean {
    const from = this.at;
    const isHex = this.accept(/0[xX]_?/y);
    if (!isHex) this.accept(/0/y);
    const digit = isHex ? /[0-9a-fA-F]/y : /\d/y;
    const part = isHex ? /[0-9a-fA-F._]/ : /[\d._eE]/;
    this.accept(/\./y);
    this.accept(digit);
    const seen = new Set<string>();
    while (part.test(this.peek())) {
      const char = this.peek().toLowerCase();
      const isDigit = !/[._]/.test(char) && (isHex || char !== 'e');
      if (isDigit) while (this.accept(digit));
      else if (!this.scanBetweenDigits(char, seen) || (char === '.' && isHex)) return false;
    }
    return this.at > from && !/\w/.test(this.peek());
  }
}

/** Like fmt's %#U. */
function codePointText(char: string): string {
  const code = (char.codePointAt(0) as number).toString(16).toUpperCase().padStart(4, '0');
  return `U+${code} '${char}'`;
}

const LONGEST_SHOWN = 10;

/** A word as messages name it. */
export function describeToken({ kind, text }: Token): string {
  switch (kind) {
    case 'end':
      return 'end of input';
    case 'error':
      return 'error';
    case 'identifier':
      return `identifier ${quote(text)}`;
    case 'metricIdentifier':
      return `metric identifier ${quote(text)}`;
    case 'keyword':
      return `<${text}>`;
    case 'operator':
      return `<op:${text}>`;
    case 'aggregator':
      return `<aggr:${text}>`;
    case 'string':
    case 'number':
    case 'duration':
    case 'preprocessor':
    case 'sign': {
      const shown = text.length > LONGEST_SHOWN ? `${quote(text.slice(0, LONGEST_SHOWN))}...` : quote(text);
      return ['string', 'number', 'duration'].includes(kind) ? `${kind} ${shown}` : shown;
    }
  }
}
