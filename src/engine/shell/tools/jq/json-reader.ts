/** Reads a stream of JSON texts. `JSON.parse` reads only one, and moves numeric keys to the front. */
import { checkDepth, type Invocation } from '../support/invocation.ts';
import { JqError, type Value } from './values.ts';

const TOKEN = /\s*([[\]{}:,"]|[^\s[\]{}:,"]*)/y;
const STRING_PART = /[^"\\]*(\\[^]|"|$|\\)/y;
const LITERALS: ReadonlyMap<string, Value> = new Map([
  ['null', null],
  ['true', true],
  ['false', false],
]);

export const parseNumber = (text: string): number | undefined =>
  /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?$/.test(text) ? Number(text) : undefined;

export class JsonReader {
  private readonly call: Invocation;
  private readonly text: string;
  private at = 0;

  constructor(call: Invocation, text: string) {
    this.call = call;
    this.text = text;
  }

  /** The number of lines that jq would have read by now. */
  get lineNumber(): number {
    this.call.spendBytes(this.at >> 4);
    return this.text.slice(0, this.text.indexOf('\n', this.at) + 1 || undefined).split('\n').length - 1;
  }

  /** Undefined at the end. Throws a JqError. */
  next(): Value | undefined {
    const token = this.token();
    return token === '' ? undefined : this.value(token, 0);
  }

  private fail(message: string, extra = 0): never {
    const lines = this.text.slice(0, this.at + extra).split('\n');
    const isAtEnd = this.at + extra > this.text.length;
    throw new JqError(
      `${message}${isAtEnd ? ' at EOF' : ''} at line ${lines.length}, column ${lines.at(-1)?.length}`,
    );
  }

  private token(): string {
    this.call.spendBytes(2);
    TOKEN.lastIndex = this.at;
    const token = TOKEN.exec(this.text)?.[1] ?? '';
    this.at = TOKEN.lastIndex;
    return token;
  }

  private string(): string {
    const start = this.at - 1;
    for (let end = ''; end !== '"'; this.at = STRING_PART.lastIndex) {
      if (this.at >= this.text.length) this.fail('Unfinished string', 1);
      STRING_PART.lastIndex = this.at;
      end = STRING_PART.exec(this.text)?.[1] ?? '';
    }
    try {
      return JSON.parse(this.text.slice(start, this.at)) as string;
    } catch {
      return this.fail('Invalid string: a control character or an invalid escape');
    }
  }

  private value(token: string, depth: number): Value {
    checkDepth(depth);
    if (token === '"') return this.string();
    if (token === '[') return this.items(']', (first) => this.value(first, depth + 2));
    if (token === '{') return new Map(this.items('}', (first) => this.pair(first, depth + 2)));
    if (token === '') this.fail('Unfinished JSON term', 1);
    if (']}:,'.includes(token)) this.fail(`Expected value before '${token}'`);
    if (LITERALS.has(token)) return LITERALS.get(token) as Value;
    return (
      parseNumber(token) ?? this.fail(/^[tfn]/.test(token) ? 'Invalid literal' : 'Invalid numeric literal', 1)
    );
  }

  private pair(first: string, depth: number): readonly [string, Value] {
    const key = this.value(first, depth);
    if (typeof key !== 'string') this.fail('Object keys must be strings');
    if (this.token() !== ':') this.fail('Objects must consist of key:value pairs');
    return [key, this.value(this.token(), depth)];
  }

  private items<T>(closing: string, read: (first: string) => T): T[] {
    const items: T[] = [];
    for (let token = this.token(); token !== closing; token = this.token()) {
      if (items.length > 0 && token !== ',' && token !== '') this.fail('Expected separator between values');
      items.push(read(items.length > 0 ? this.token() : token));
    }
    return items;
  }
}

/** Exactly one JSON text. */
export function parseJson(call: Invocation, text: string): Value {
  call.spendBytes(text.length);
  const reader = new JsonReader(call, text);
  const value = reader.next();
  if (value === undefined) throw new JqError('Expected JSON value');
  if (reader.next() !== undefined) throw new JqError('Unexpected extra JSON values');
  return value;
}
