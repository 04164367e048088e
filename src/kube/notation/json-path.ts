/** kubectl's JSONPath templates: `{.items[*].metadata.name}`, filters, ranges. Models client-go util/jsonpath. */
import { describeLimit, LIMITS } from '../../base/limits.ts';
import { lookupTable } from '../../base/lookup.ts';
import { isAllDigits } from '../../base/go/digits.ts';
import { goJson } from '../json/go-json.ts';
import { isObject } from '../json/value.ts';

type Node =
  | { readonly kind: 'literal'; readonly value: string | number | boolean }
  | { readonly kind: 'field'; readonly name: string }
  | { readonly kind: 'wildcard' }
  | { readonly kind: 'recursive' }
  | { readonly kind: 'slice'; readonly from?: number; readonly to?: number; readonly step: number }
  /** One element; past the end it is an error, as a slice is. */
  | { readonly kind: 'index'; readonly at: number }
  | { readonly kind: 'union'; readonly paths: readonly (readonly Node[])[] }
  | {
      readonly kind: 'filter';
      readonly left: readonly Node[];
      readonly operator: string;
      readonly right: readonly Node[];
    };

/** A template is text, paths, and ranges with a template of their own. */
type Part =
  | { readonly kind: 'path'; readonly nodes: readonly Node[] }
  | { readonly kind: 'range'; readonly over: readonly Node[]; readonly body: readonly Part[] };

export interface JsonPath {
  readonly parts: readonly Part[];
}

class PathError extends Error {}

const TERMINATORS = ' \t\r\n.,[]$@{}';

class Reader {
  readonly text: string;
  at = 0;

  constructor(text: string) {
    this.text = text;
  }

  get next(): string {
    return this.text[this.at] ?? '';
  }

  /** Takes characters up to a terminator; a backslash keeps the one behind it. */
  word(): string {
    let out = '';
    while (this.next !== '' && !TERMINATORS.includes(this.next)) {
      if (this.next === '\\') this.at += 1;
      out += this.next;
      this.at += 1;
    }
    return out;
  }
}

const ESCAPES: Readonly<Record<string, string>> = lookupTable({ n: '\n', t: '\t', r: '\r', '\\': '\\' });

function readQuoted(reader: Reader): string {
  const quote = reader.next;
  let out = '';
  for (reader.at += 1; reader.next !== quote; reader.at += 1) {
    if (reader.next === '' || reader.next === '\n') throw new PathError('unterminated quoted string');
    if (reader.next === '\\') {
      reader.at += 1;
      out += ESCAPES[reader.next] ?? reader.next;
    } else out += reader.next;
  }
  reader.at += 1;
  return out;
}

/** What stands between `[` and `]`, which is taken too. */
function readBrackets(reader: Reader): string {
  const end = reader.text.indexOf(']', reader.at);
  if (end < 0) throw new PathError('unterminated array');
  const inner = reader.text.slice(reader.at + 1, end);
  reader.at = end + 1;
  return inner;
}

function indexOf(text: string): number | undefined {
  if (text === '') return undefined;
  const digits = text.startsWith('-') ? text.slice(1) : text;
  if (digits === '' || !isAllDigits(digits)) throw new PathError(`invalid array index ${text}`);
  return Number(text);
}

function arrayNode(inner: string): Node {
  const paths = inner.split(',');
  if (paths.length > 1)
    return { kind: 'union', paths: paths.map((path) => [arrayNode(path.trim())] as const) };
  if (inner === '*') return { kind: 'slice', step: 1 };
  if (inner.length > 1 && inner.startsWith("'") && inner.endsWith("'"))
    return { kind: 'field', name: inner.slice(1, -1) };
  const [from, to, step, ...more] = inner.split(':').map(indexOf);
  if (more.length > 0) throw new PathError(`invalid array index ${inner}`);
  if (!inner.includes(':')) return { kind: 'index', at: from ?? 0 };
  return {
    kind: 'slice',
    step: step ?? 1,
    ...(from === undefined ? {} : { from }),
    ...(to === undefined ? {} : { to }),
  };
}

const COMPARISON = /^([^!<>=]+)([!<>=]+)(.+)$/s;

/** `[?(@.type=="Ready")]`; parentheses within quotes do not end it. */
function readFilter(reader: Reader): Node {
  reader.at += 3;
  const from = reader.at;
  let quote = '';
  for (; quote !== '' || reader.next !== ')'; reader.at += 1) {
    if (reader.next === '' || reader.next === '\n') throw new PathError('unterminated filter');
    if (quote === '' && `"'`.includes(reader.next)) quote = reader.next;
    else if (reader.next === quote && reader.text[reader.at - 1] !== '\\') quote = '';
  }
  const text = reader.text.slice(from, reader.at);
  reader.at += 1;
  if (reader.text[reader.at] !== ']') throw new PathError('unclosed array expect ]');
  reader.at += 1;
  const [, left = text, operator = 'exists', right = ''] = COMPARISON.exec(text) ?? [];
  return { kind: 'filter', left: readNodes(new Reader(left)), operator, right: readNodes(new Reader(right)) };
}

function wordNode(word: string): Node {
  if (word === 'true' || word === 'false') return { kind: 'literal', value: word === 'true' };
  const number = Number(word);
  if (Number.isFinite(number) && word !== '') return { kind: 'literal', value: number };
  throw new PathError(`unrecognized identifier ${word}`);
}

function readNode(reader: Reader): Node | undefined {
  const c = reader.next;
  if (reader.text.startsWith('[?(', reader.at)) return readFilter(reader);
  if (c === '[') return arrayNode(readBrackets(reader));
  if (c === '"' || c === "'") return { kind: 'literal', value: readQuoted(reader) };
  if (reader.text.startsWith('..', reader.at)) {
    // The second dot begins the field's name.
    reader.at += TERMINATORS.includes(reader.text[reader.at + 2] ?? ' ') ? 2 : 1;
    return { kind: 'recursive' };
  }
  if (' @$'.includes(c)) {
    reader.at += 1;
    return undefined;
  }
  if (c === '.') {
    reader.at += 1;
    const name = reader.word();
    return name === '*' ? { kind: 'wildcard' } : { kind: 'field', name };
  }
  if (!/[-+\w]/.test(c)) throw new PathError(`unrecognized character in action: ${unicodeName(c)}`);
  return wordNode(/[-+\d]/.test(c) ? readNumber(reader) : reader.word());
}

function readNumber(reader: Reader): string {
  const [text = ''] = /^[-+]?[\d.]*/.exec(reader.text.slice(reader.at)) ?? [];
  reader.at += text.length;
  return text;
}

function unicodeName(c: string): string {
  return `U+${(c.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')} '${c}'`;
}

/** The steps of a path, up to the `}` that closes it or the end of the text. */
function readNodes(reader: Reader): readonly Node[] {
  const nodes: Node[] = [];
  while (reader.next !== '' && reader.next !== '}') {
    const node = readNode(reader);
    if (node) nodes.push(node);
  }
  return nodes;
}

interface Block {
  readonly over: readonly Node[];
  readonly body: Part[];
}

function readTemplate(text: string): readonly Part[] {
  const reader = new Reader(text);
  const open: Block[] = [{ over: [], body: [] }];
  const put = (part: Part) => open.at(-1)?.body.push(part);
  const close = () => {
    const { over, body } = open.pop() as Block;
    put({ kind: 'range', over, body });
  };
  while (reader.next !== '') {
    const brace = text.indexOf('{', reader.at);
    const end = brace < 0 ? text.length : brace;
    if (end > reader.at)
      put({ kind: 'path', nodes: [{ kind: 'literal', value: text.slice(reader.at, end) }] });
    reader.at = end + 1;
    if (brace < 0) break;
    const [, word = ''] = /^ *(range|end)(?![\w])/.exec(text.slice(reader.at)) ?? [];
    if (word !== '') reader.at = text.indexOf(word, reader.at) + word.length;
    const nodes = readNodes(reader);
    if (reader.next !== '}') throw new PathError('unclosed action');
    reader.at += 1;
    if (word === 'range') open.push({ over: nodes, body: [] });
    else if (word === 'end' && open.length === 1) throw new PathError('not in range, nothing to end');
    else if (word === 'end') close();
    else put({ kind: 'path', nodes });
  }
  while (open.length > 1) close();
  return (open[0] as Block).body;
}

/** Reads a template; a text is what is wrong with it. */
export function parseJsonPath(text: string): JsonPath | string {
  try {
    return { parts: readTemplate(text) };
  } catch (error) {
    if (error instanceof PathError) return error.message;
    throw error;
  }
}

function childrenOf(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  return isObject(value)
    ? Object.keys(value)
        .sort()
        .map((key) => value[key])
    : [];
}

/** Everything below a value that has something below it, itself first. */
function descendants(value: unknown): readonly unknown[] {
  const children = childrenOf(value);
  return children.length === 0 ? [] : [value, ...children.flatMap(descendants)];
}

function listOf(value: unknown): readonly unknown[] {
  if (value === null || value === undefined) return [];
  if (Array.isArray(value)) return value;
  throw new PathError(`${isObject(value) ? 'map[string]interface {}' : typeof value} is not array or slice`);
}

function outOfBounds(at: number, length: number): PathError {
  return new PathError(`array index out of bounds: index ${at}, length ${length}`);
}

function elementOf(value: unknown, at: number): readonly unknown[] {
  const list = listOf(value);
  const place = at < 0 ? at + list.length : at;
  if (value === null || value === undefined) return [];
  if (place < 0 || place >= list.length) throw outOfBounds(place, list.length);
  return [list[place]];
}

function sliceOf(
  value: unknown,
  { from = 0, to, step }: Extract<Node, { kind: 'slice' }>,
): readonly unknown[] {
  const list = listOf(value);
  const start = from < 0 ? from + list.length : from;
  const end = to === undefined ? list.length : to < 0 ? to + list.length : to;
  if (start === end) return [];
  if (start < 0 || start >= list.length) throw outOfBounds(start, list.length);
  if (end > list.length || end < 0) throw outOfBounds(end - 1, list.length);
  if (start > end) throw new PathError(`starting index ${start} is greater than ending index ${end}`);
  if (step <= 0) throw new PathError('step must be > 0');
  return list.slice(start, end).filter((_, i) => i % step === 0);
}

const COMPARE: Readonly<Record<string, (a: string | number, b: string | number) => boolean>> = lookupTable({
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
  '<=': (a, b) => a <= b,
  '>=': (a, b) => a >= b,
});

function passes(left: unknown, operator: string, right: unknown): boolean {
  if (operator === '==' || operator === '!=') {
    if (typeof left !== typeof right) throw new PathError('incompatible types for comparison');
    return (left === right) === (operator === '==');
  }
  const compare = COMPARE[operator];
  if (!compare) throw new PathError(`unrecognized filter operator ${operator}`);
  if (typeof left !== typeof right || (typeof left !== 'string' && typeof left !== 'number'))
    throw new PathError('incompatible types for comparison');
  return compare(left, right as string | number);
}

function filtered(value: unknown, filter: Extract<Node, { kind: 'filter' }>): readonly unknown[] {
  if (!Array.isArray(value))
    throw new PathError(`${goJson(value)} is not array or slice and cannot be filtered`);
  return value.filter((item: unknown) => {
    const lefts = walk([item], filter.left);
    if (filter.operator === 'exists') return lefts.length > 0;
    const rights = walk([item], filter.right);
    if (lefts.length > 1 || rights.length > 1) throw new PathError('can only compare one element at a time');
    return lefts.length > 0 && rights.length > 0 && passes(lefts[0], filter.operator, rights[0]);
  });
}

function fieldOf(value: unknown, name: string): readonly unknown[] {
  return isObject(value) && Object.hasOwn(value, name) && value[name] !== undefined ? [value[name]] : [];
}

function step(values: readonly unknown[], node: Node): readonly unknown[] {
  switch (node.kind) {
    case 'literal':
      return [node.value];
    case 'field':
      return values.flatMap((value) => fieldOf(value, node.name));
    case 'wildcard':
      return values.flatMap(childrenOf);
    case 'recursive':
      return values.flatMap(descendants);
    case 'index':
      return values.flatMap((value) => elementOf(value, node.at));
    case 'slice':
      return values.flatMap((value) => sliceOf(value, node));
    case 'union':
      return node.paths.flatMap((path) => walk(values, path));
    default:
      return values.flatMap((value) => filtered(value, node));
  }
}

function walk(values: readonly unknown[], nodes: readonly Node[]): readonly unknown[] {
  return nodes.reduce((before, node) => {
    const found = step(before, node);
    if (found.length <= LIMITS.jsonPathResults) return found;
    throw new PathError(`exceeded ${describeLimit(LIMITS.jsonPathResults, 'results')}`);
  }, values);
}

function find(parts: readonly Part[], value: unknown): readonly (readonly unknown[])[] {
  return parts.flatMap((part) =>
    part.kind === 'path'
      ? [walk([value], part.nodes)]
      : walk([value], part.over).flatMap((item) => find(part.body, item)),
  );
}

/** What each part of a template found, or what is wrong. A key that is not there finds nothing. */
export function findJsonPath(path: JsonPath, value: unknown): readonly (readonly unknown[])[] | string {
  try {
    return find(path.parts, value);
  } catch (error) {
    if (error instanceof PathError) return error.message;
    throw error;
  }
}

/** How one value is printed: text as it is, objects and lists as JSON. */
export function jsonPathText(value: unknown): string {
  return typeof value === 'object' && value !== null ? goJson(value) : String(value);
}

/** `name`, `.name`, `{name}` and `{.name}` mean the same in columns, sort keys and conditions. Models RelaxedJSONPathExpression. */
export function relaxedJsonPath(text: string): JsonPath | string {
  if (text === '') return { parts: [] };
  const [, braced, bare] = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(text) ?? [];
  const field = braced ?? bare;
  if (field === undefined)
    return "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'";
  return parseJsonPath(`{.${field}}`);
}
