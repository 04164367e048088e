/** JSON as Go's encoding/json reads it: the value, or the decoder's own sentence about the first character that does not fit. Models encoding/json scanner.go. */
import { utf8Bytes } from '../../base/encoding/utf8.ts';
import { lookupTable } from '../../base/lookup.ts';

export type JsonRead = { readonly value: unknown } | { readonly problem: string };

const END = 'unexpected end of JSON input';
const HEX = /^[0-9a-fA-F]$/;
const DIGIT = /^\d$/;

/** Thrown inside, with the decoder's sentence. */
class Problem extends Error {}

function quoted(char: string): string {
  if (char === "'") return String.raw`'\''`;
  if (char === '"') return `'"'`;
  const code = char.codePointAt(0) ?? 0;
  const short: Readonly<Record<string, string>> = lookupTable({
    '\n': String.raw`\n`,
    '\t': String.raw`\t`,
    '\r': String.raw`\r`,
    '\\': '\\\\',
  });
  if (short[char] !== undefined) return `'${short[char]}'`;
  // Go reads bytes, and prints the first one as if it were a character.
  if (code > 127) return `'${String.fromCharCode(utf8Bytes(char)[0] ?? code)}'`;
  return code < 32 || code === 127 ? String.raw`'\x${code.toString(16).padStart(2, '0')}'` : `'${char}'`;
}

/** Walks over a text without making anything of it, up to the first character that does not fit. */
class Scanner {
  /** Keys that stand twice in one object, as paths, in the order in which they are met. */
  readonly duplicates: string[] = [];
  private at = 0;
  private path = '';
  private readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  whole(): void {
    this.value();
    this.space();
    if (this.at < this.text.length) this.fail('after top-level value');
  }

  private fail(context: string): never {
    const char = this.text[this.at];
    throw new Problem(char === undefined ? END : `invalid character ${quoted(char)} ${context}`);
  }

  private space(): void {
    while (' \t\r\n'.includes(this.text[this.at] ?? 'x')) this.at += 1;
  }

  private value(): void {
    this.space();
    const char = this.text[this.at];
    if (char === '{') return this.object();
    if (char === '[') return this.array();
    if (char === '"') return this.string();
    for (const word of ['true', 'false', 'null']) if (char === word[0]) return this.word(word);
    if (char === '-' || (char !== undefined && DIGIT.test(char))) return this.number();
    return this.fail('looking for beginning of value');
  }

  private word(word: string): void {
    for (let i = 1; i < word.length; i += 1) {
      this.at += 1;
      if (this.text[this.at] !== word[i])
        this.fail(`in literal ${word} (expecting ${quoted(word[i] ?? '')})`);
    }
    this.at += 1;
  }

  private digits(context: string): void {
    if (!DIGIT.test(this.text[this.at] ?? '')) this.fail(context);
    while (DIGIT.test(this.text[this.at] ?? '')) this.at += 1;
  }

  private number(): void {
    if (this.text[this.at] === '-') this.at += 1;
    if (this.text[this.at] === '0') this.at += 1;
    else this.digits('in numeric literal');
    if (this.text[this.at] === '.') {
      this.at += 1;
      this.digits('after decimal point in numeric literal');
    }
    if ('eE'.includes(this.text[this.at] ?? 'x')) {
      this.at += 1;
      if ('+-'.includes(this.text[this.at] ?? 'x')) this.at += 1;
      this.digits('in exponent of numeric literal');
    }
  }

  private string(): void {
    this.at += 1;
    for (;;) {
      const char = this.text[this.at];
      if (char === undefined || char < ' ') this.fail('in string literal');
      this.at += 1;
      if (char === '"') return;
      if (char === '\\') this.escape();
    }
  }

  private escape(): void {
    const char = this.text[this.at] ?? '';
    if (char === '' || !'bfnrt\\/"u'.includes(char)) this.fail('in string escape code');
    this.at += 1;
    if (char !== 'u') return;
    for (let i = 0; i < 4; i += 1) {
      if (!HEX.test(this.text[this.at] ?? '')) this.fail(String.raw`in \u hexadecimal character escape`);
      this.at += 1;
    }
  }

  private array(): void {
    this.at += 1;
    this.space();
    if (this.text[this.at] === ']') {
      this.at += 1;
      return;
    }
    const { path } = this;
    for (let i = 0; ; i += 1) {
      this.path = `${path}[${i}]`;
      this.value();
      this.path = path;
      this.space();
      const char = this.text[this.at];
      if (char !== ',' && char !== ']') this.fail('after array element');
      this.at += 1;
      if (char === ']') return;
    }
  }

  private object(): void {
    this.at += 1;
    this.space();
    if (this.text[this.at] === '}') {
      this.at += 1;
      return;
    }
    const { path } = this;
    const keys = new Set<string>();
    for (;;) {
      this.space();
      if (this.text[this.at] !== '"') this.fail('looking for beginning of object key string');
      const start = this.at;
      this.string();
      const key = JSON.parse(this.text.slice(start, this.at)) as string;
      this.path = path === '' ? key : `${path}.${key}`;
      if (keys.has(key)) this.duplicates.push(this.path);
      keys.add(key);
      this.space();
      if (this.text[this.at] !== ':') this.fail('after object key');
      this.at += 1;
      this.value();
      this.path = path;
      this.space();
      const char = this.text[this.at];
      if (char !== ',' && char !== '}') this.fail('after object key:value pair');
      this.at += 1;
      if (char === '}') return;
    }
  }
}

/** Reads a JSON text. */
export function readJson(text: string): JsonRead {
  try {
    return { value: JSON.parse(text) as unknown };
  } catch {
    return { problem: problemOf(text) };
  }
}

/** Paths of the keys that stand twice in an object of a sound JSON text, each once. The last one counts. */
export function duplicateFields(text: string): readonly string[] {
  const scanner = new Scanner(text);
  scanner.whole();
  return [...new Set(scanner.duplicates)];
}

function problemOf(text: string): string {
  try {
    new Scanner(text).whole();
  } catch (error) {
    if (error instanceof Problem) return error.message;
    // The engine's stack is the limit for nesting; Go's is 10,000.
    if (error instanceof RangeError) return 'exceeded max depth';
    throw error;
  }
  return END;
}
