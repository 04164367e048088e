import { checkDepth, type Invocation } from './invocation.ts';

/** The base of the parsers for awk and jq, which read tokens on demand because their meaning depends on the place. */
export abstract class Scanner {
  protected readonly source: string;
  protected at = 0;
  private readonly call: Pick<Invocation, 'spendBytes'>;
  private depth = 0;

  constructor(call: Pick<Invocation, 'spendBytes'>, source: string) {
    this.call = call;
    this.source = source;
  }

  /** Sticky patterns for what lies between tokens, and for one token. */
  protected abstract get patterns(): { readonly gap: RegExp; readonly token: RegExp };

  protected abstract fail(expected?: string): never;

  protected get lineNumber(): number {
    return this.source.slice(0, this.at).split('\n').length;
  }

  /** Consumes a match of a sticky pattern at the current place. */
  protected take(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.source) ?? undefined;
    if (found !== undefined) this.at = pattern.lastIndex;
    return found;
  }

  /** The next token, or '' at the end. */
  protected peek(): string {
    const { gap, token } = this.patterns;
    this.take(gap);
    token.lastIndex = this.at;
    const text = token.exec(this.source)?.[0] ?? '';
    this.call.spendBytes(1 + (text.length >> 4));
    return text;
  }

  protected next(): string {
    const token = this.peek();
    this.at += token.length;
    return token;
  }

  protected accept(token: string): boolean {
    return this.peek() === token && this.next() === token;
  }

  protected expect(token: string): void {
    if (!this.accept(token)) this.fail(token);
  }

  /** Parses something that may contain itself. Each level takes several frames of JavaScript's stack. */
  protected nested<T>(parse: () => T): T {
    checkDepth((this.depth += 3));
    const result = parse();
    this.depth -= 3;
    return result;
  }
}
