/** The words of a Corefile, and a cursor over them. Models github.com/coredns/caddy caddyfile/lexer.go and dispenser.go. */

export interface Token {
  readonly text: string;
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
}

/** Why a Corefile cannot be used: thrown while it is read, caught by `readCorefile`. */
export class CorefileError extends Error {}

const isSpace = (char: string) => /\s/.test(char);

/** What a plugin says that stands twice in a server block and may not. */
export const ONCE = 'this plugin can only be used once per Server Block';

/** Words are parted by white space; one in double quotes may hold some. `#` begins a comment, even within a word. */
export function tokensOf(text: string, file: string): readonly Token[] {
  const tokens: Token[] = [];
  const source = text.replace(/^\uFEFF/, '').replaceAll('\r', '');
  let line = 1;
  for (let at = 0; at < source.length; at += 1) {
    const char = source[at] as string;
    if (char === '\n') line += 1;
    if (isSpace(char)) continue;
    const begun = line;
    let word = '';
    if (char === '#') {
      at = endOfLine(source, at) - 1;
      continue;
    }
    if (char === '"') {
      const end = endOfQuote(source, at + 1);
      word = source.slice(at + 1, end).replaceAll('\\"', '"');
      line += word.split('\n').length - 1;
      at = end;
    } else {
      const rest = /^[^\s#]+/.exec(source.slice(at, endOfLine(source, at)));
      word = rest?.[0] ?? '';
      at += word.length - 1;
    }
    tokens.push({ text: word, file, line: begun });
  }
  return tokens;
}

function endOfLine(source: string, from: number): number {
  const end = source.indexOf('\n', from);
  return end < 0 ? source.length : end;
}

function endOfQuote(source: string, from: number): number {
  let end = from;
  while (end < source.length && source[end] !== '"') end += source[end] === '\\' ? 2 : 1;
  return Math.min(end, source.length);
}

/** Goes through tokens word by word, and knows which of them stand on the same line. */
export class TokenReader {
  protected tokens: readonly Token[];
  protected at = -1;
  private readonly file: string;
  private depth = 0;

  constructor(tokens: readonly Token[], file: string) {
    this.tokens = tokens;
    this.file = file;
  }

  get value(): string {
    return this.tokens[this.at]?.text ?? '';
  }

  next(): boolean {
    if (this.at >= this.tokens.length - 1) return false;
    this.at += 1;
    return true;
  }

  /** Whether the token under the cursor begins a line. */
  protected isNewLine(at = this.at): boolean {
    const before = this.tokens[at - 1];
    const token = this.tokens[at];
    if (before === undefined) return true;
    if (token === undefined) return false;
    return before.file !== token.file || before.line + before.text.split('\n').length - 1 < token.line;
  }

  /** The next word of the same line. */
  nextArgument(): boolean {
    if (this.at >= this.tokens.length - 1 || (this.at >= 0 && this.isNewLine(this.at + 1))) return false;
    this.at += 1;
    return true;
  }

  /** The rest of the line, up to a brace that opens a block. */
  remainingArguments(): readonly string[] {
    const found: string[] = [];
    while (this.nextArgument()) {
      if (this.value === '{') {
        this.at -= 1;
        break;
      }
      found.push(this.value);
    }
    return found;
  }

  /** The next option of the block that begins on this line; false behind its end, or when there is none. */
  nextOption(): boolean {
    if (this.depth === 0) {
      if (!this.nextArgument()) return false;
      if (this.value !== '{') {
        this.at -= 1;
        return false;
      }
      this.depth = 1;
    }
    if (this.next() && this.value !== '}') return true;
    this.depth = 0;
    return false;
  }

  error(message: string): CorefileError {
    return new CorefileError(`${this.place()} - Error during parsing: ${message}`);
  }

  argumentError(): CorefileError {
    return this.error(
      this.value === '{'
        ? "Unexpected token '{', expecting argument"
        : `Wrong argument count or unexpected line ending after '${this.value}'`,
    );
  }

  syntaxError(expected: string): CorefileError {
    return new CorefileError(
      `${this.place()} - Syntax error: Unexpected token '${this.value}', expecting '${expected}'`,
    );
  }

  private place(): string {
    const token = this.tokens[this.at];
    return `${token?.file || this.file}:${token?.line ?? 0}`;
  }
}
