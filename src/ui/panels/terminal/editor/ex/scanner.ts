import { VimError } from './errors.ts';

/** Reads a command line or a pattern from left to right. */
export class Scanner {
  rest: string;

  constructor(text: string) {
    this.rest = text;
  }

  /** Consumes a prefix. A regular expression must start with `^`. */
  take(prefix: RegExp | string): string {
    const found = typeof prefix === 'string' ? prefix : (prefix.exec(this.rest)?.[0] ?? '');
    if (!this.rest.startsWith(found)) return '';
    this.rest = this.rest.slice(found.length);
    return found;
  }

  /** Skips blanks first. */
  token(prefix: RegExp | string): string {
    this.take(/^\s+/);
    return this.take(prefix);
  }

  /** Checks that only a comment or the next command follows. */
  endCommand(): void {
    this.token(/^".*/);
    if (this.rest !== '' && !this.rest.startsWith('|'))
      throw new VimError(`E488: Trailing characters: ${this.rest}`);
  }
}
