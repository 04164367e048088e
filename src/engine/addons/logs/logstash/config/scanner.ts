/** The text of a configuration, read from the left to the right. It remembers how far any try has come and what would have stood there: that is what is said of a mistake. */
import type { SourcePosition } from './syntax.ts';

/** Of what stands before a mistake, messages show the end. */
const SHOWN_MAX = 200;

export class Scanner {
  readonly text: string;
  at = 0;
  private furthest = 0;
  private expected: string[] = [];

  constructor(text: string) {
    this.text = text;
  }

  /** Notes what was looked for here and is not there. */
  private miss(what: string): void {
    if (this.at > this.furthest) {
      this.furthest = this.at;
      this.expected = [];
    }
    if (this.at === this.furthest && !this.expected.includes(what)) this.expected.push(what);
  }

  literal(text: string): boolean {
    if (this.text.startsWith(text, this.at)) {
      this.at += text.length;
      return true;
    }
    this.miss(JSON.stringify(text));
    return false;
  }

  /** Signs of one class, as many as there are; undefined when there is none. `expression` is sticky and matches at least one. */
  run(expression: RegExp, what: string): string | undefined {
    expression.lastIndex = this.at;
    const [found] = expression.exec(this.text) ?? [];
    if (found !== undefined) this.at += found.length;
    this.miss(what);
    return found;
  }

  /** White space and comments. */
  skip(): void {
    for (;;) {
      const before = this.at;
      this.run(/[ \t\r\n]+/y, String.raw`[ \t\r\n]`);
      if (this.literal('#')) {
        const end = this.text.indexOf('\n', this.at);
        this.at = end < 0 ? this.text.length : end + 1;
      }
      if (this.at === before) return;
    }
  }

  /** What `read` finds; when it finds nothing, it has not been. */
  attempt<T>(read: () => T | undefined): T | undefined {
    const from = this.at;
    const found = read();
    if (found === undefined) this.at = from;
    return found;
  }

  isAtEnd(): boolean {
    return this.at === this.text.length;
  }

  positionAt(at: number): SourcePosition {
    const before = this.text.slice(0, at);
    const line = before.split('\n').length;
    return { line, column: at - before.lastIndexOf('\n') };
  }

  /** The sentence of Logstash's parser about the furthest that it came. */
  complaint(): string {
    const { furthest, expected, text } = this;
    const { line, column } = this.positionAt(furthest);
    const what = expected.length === 1 ? expected.join('') : `one of ${expected.join(', ')}`;
    const before = text.slice(0, furthest);
    const shown = before.length > SHOWN_MAX ? `…${before.slice(-SHOWN_MAX)}` : before;
    return `Expected ${what} at line ${line}, column ${column} (byte ${furthest + 1}) after ${shown}`;
  }
}
