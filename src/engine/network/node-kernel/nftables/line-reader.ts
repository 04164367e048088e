/** Reads the words of one line that nft gets, and says in nft's way what is wrong with it and where. */

const WORD = /"[^"]*"|[{};,]|[^\s{};,"]+|"/gu;

/** Why a transaction is refused; columns from 0, the last one included. */
export class Refusal extends Error {
  readonly from: number;
  readonly to: number;

  constructor(message: string, from: number, to: number) {
    super(message);
    this.from = from;
    this.to = to;
  }
}

/** A line as nft names it: `/dev/stdin:3:1-5: Error: …`, the line itself, and a mark below what is meant. */
export function refusalText(refusal: Refusal, line: string, lineNumber: number): string {
  const { from, to, message } = refusal;
  const where = `/dev/stdin:${lineNumber}:${from + 1}-${to + 1}`;
  return `${where}: Error: ${message}\n${line}\n${' '.repeat(from)}${'^'.repeat(to - from + 1)}`;
}

export class LineReader {
  readonly line: string;
  /** Words as they stand, texts with their quotes. */
  private readonly words: readonly string[];
  private at = 0;

  constructor(line: string) {
    this.line = line;
    this.words = line.match(WORD) ?? [];
  }

  get isAtEnd(): boolean {
    return this.at >= this.words.length;
  }

  /** The next word, or one further on, left where it is; empty behind the end and for a text in quotes. */
  peek(ahead = 0): string {
    const word = this.words[this.at + ahead] ?? '';
    return word.startsWith('"') ? '' : word;
  }

  /** Whether the next word was `text`; then it is taken. */
  skip(text: string): boolean {
    if (this.peek() !== text) return false;
    this.at += 1;
    return true;
  }

  expect(text: string): void {
    if (!this.skip(text)) this.unexpected();
  }

  /** Any word. */
  take(): string {
    const text = this.peek();
    if (text === '') this.unexpected();
    this.at += 1;
    return text;
  }

  /** A text in quotes, or a word. */
  takeText(): string {
    const word = this.words[this.at] ?? '';
    if (word.length < 2 || !word.startsWith('"')) return this.take();
    this.at += 1;
    return word.slice(1, -1);
  }

  /** A word that is one of `allowed`. */
  takeOf<T extends string>(allowed: readonly T[]): T {
    const word = this.peek();
    const found = allowed.find((text) => text === word);
    if (found === undefined) return this.unexpected();
    this.at += 1;
    return found;
  }

  /** A whole number, decimal or with `0x`. */
  takeNumber(): number {
    if (!/^-?(0x[0-9a-f]+|\d+)$/iu.test(this.peek())) this.unexpected();
    const text = this.take();
    return text.startsWith('-') ? -Number(text.slice(1)) : Number(text);
  }

  /** How many words were taken: a place to point at later. */
  get position(): number {
    return this.at;
  }

  /** Where `name` stands from `position` on, with or without the sign of a set. */
  find(name: string, position: number): number {
    const at = this.words.findIndex((word, i) => i >= position && (word === name || word === `@${name}`));
    return at < 0 ? position : at;
  }

  unexpected(): never {
    const word = this.words[this.at];
    return this.refuse(
      `syntax error, unexpected ${word === undefined ? 'newline' : `"${word.replaceAll('"', '')}"`}`,
    );
  }

  /** Points at the word that was at `position`; without it, at the next one. */
  refuse(message: string, position = this.at): never {
    const place = [...this.line.matchAll(WORD)][position];
    const from = place?.index ?? this.line.length;
    throw new Refusal(message, from, from + (place?.[0].length ?? 1) - 1);
  }
}
