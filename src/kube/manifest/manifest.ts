/**
 * Manifests as kubectl reads them: YAML 1.1 or JSON, several documents in one text, each with the positions of its fields. Bounded in size,
 * depth and aliases, since the text is the user's.
 */
import {
  isAlias,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  LineCounter,
  parseAllDocuments,
  type Document,
  type Node,
  type ScalarTag,
  type Tags,
  visit,
} from 'yaml';
import { normalizeYaml } from '../../base/encoding/user-yaml.ts';
import { isAllDigits } from '../../base/go/digits.ts';
import { describeLimit } from '../../base/limits.ts';
import { goQuote } from '../api/field-error.ts';
import { yamlProblem } from './go-yaml/grammar.ts';
import { isObject, type JsonObject } from '../json/value.ts';

/** One-based, as editors count. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

export interface ManifestProblem {
  readonly message: string;
  readonly position: Position;
}

/** A key that stands twice in one map; the last one counts, as in kubectl. */
export interface DuplicateKey extends ManifestProblem {
  /** Where its value begins, which is where Go's reader sees it. */
  readonly valueLine: number;
}

/** One document of a manifest: its value, and what is needed to find a field in the text again. */
export interface ManifestDocument {
  readonly value: JsonObject;
  /** Those in values before those around them. */
  readonly duplicates: readonly DuplicateKey[];
  readonly source: Document;
  readonly lines: LineCounter;
}

export type Manifest =
  { readonly documents: readonly ManifestDocument[] } | { readonly error: ManifestProblem };

export const MANIFEST_BYTES_MAX = 3 * 1024 * 1024;
const DEPTH_MAX = 100;
const ALIASES_MAX = 50;

/** YAML 1.1 types that kubectl's reader does not know: such text stays text. */
const UNKNOWN_TAGS = ['timestamp', 'binary', 'omap', 'pairs', 'set'].map(
  (name) => `tag:yaml.org,2002:${name}`,
);

/** Octal as Go writes it, which its reader takes beside the older `0644`. */
const GO_OCTAL: ScalarTag = {
  tag: 'tag:yaml.org,2002:int',
  default: true,
  format: 'GO_OCT',
  test: /^[-+]?0o[0-7_]+$/,
  resolve: (text) => {
    const value = Number.parseInt(text.replace(/[-+_]|0o/g, ''), 8);
    return text.startsWith('-') ? -value : value;
  },
};

/** A lone dot, such as the folder of a kustomization, is no number: a float has a digit. */
const FLOAT = /^[-+]?(?:[0-9][0-9_]*\.[0-9_]*|\.[0-9][0-9_]*)$/;

const plainTags = (tags: Tags): Tags => [
  GO_OCTAL,
  ...tags
    .filter(
      (tag) =>
        typeof tag === 'string' ||
        (!UNKNOWN_TAGS.includes(tag.tag) && (tag as { format?: string }).format !== 'TIME'),
    )
    .map((tag) =>
      typeof tag !== 'string' && 'test' in tag && tag.test?.test('.') ? { ...tag, test: FLOAT } : tag,
    ),
];

const START: Position = { line: 1, column: 1 };

function problem(message: string, position: Position): Manifest {
  return { error: { message, position } };
}

const conversionError = (name: string, reason: string) =>
  `error parsing ${name}: error converting YAML to JSON: ${reason}`;

interface Chunk {
  readonly text: string;
  /** Lines before it. */
  readonly offset: number;
}

/** The text between lines of `---`: kubectl reads each for itself, and counts lines anew. */
export function chunksOf(text: string): readonly Chunk[] {
  const out: Chunk[] = [];
  let from = 0;
  const lines = text.split('\n');
  lines.forEach((line, i) => {
    if (!line.startsWith('---') || line.slice(3).trim() !== '') return;
    out.push({ text: lines.slice(from, i).join('\n'), offset: from });
    from = i + 1;
  });
  return [...out, { text: lines.slice(from).join('\n'), offset: from }];
}

/** The first complaint of kubectl's reader. */
function readerProblem(text: string, name: string): Manifest | undefined {
  for (const chunk of chunksOf(text)) {
    const found = yamlProblem(chunk.text);
    if (found !== undefined)
      return problem(conversionError(name, `yaml: ${found.message}`), {
        line: Math.max(found.line, 1) + chunk.offset,
        column: 1,
      });
  }
  return undefined;
}

function positionAt(lines: LineCounter, offset: number): Position {
  const { line, col } = lines.linePos(offset);
  return { line: Math.max(line, 1), column: Math.max(col, 1) };
}

/** Whether brackets nest deeper than any manifest needs; checked before parsing, which recurses. */
function nestsTooDeep(text: string): boolean {
  let depth = 0;
  for (let i = 0; i < text.length; i += 1) {
    const c = text.charCodeAt(i);
    if (c === 91 || c === 123) {
      depth += 1;
      if (depth > DEPTH_MAX) return true;
    } else if ((c === 93 || c === 125) && depth > 0) depth -= 1;
    else if (isIndicator(c) && isIndicatorRun(text, i)) return true;
  }
  return false;
}

/** Blocks within blocks nest by indentation. */
function indentsTooDeep(text: string): boolean {
  const open: number[] = [];
  for (let at = 0; at < text.length;) {
    let indent = 0;
    while (text.charCodeAt(at + indent) === 32) indent += 1;
    const end = text.indexOf('\n', at);
    const first = text.charCodeAt(at + indent);
    if (first !== 10 && first !== 35 && !Number.isNaN(first)) {
      while ((open.at(-1) ?? -1) >= indent) open.pop();
      open.push(indent);
      if (open.length > DEPTH_MAX) return true;
    }
    at = end < 0 ? text.length : end + 1;
  }
  return false;
}

/** `-`, `:` or `?`. */
const isIndicator = (code: number): boolean => code === 45 || code === 58 || code === 63;

/** `- - - …` and `? ? ? …`: compact collections nest without brackets. */
function isIndicatorRun(text: string, from: number): boolean {
  let count = 0;
  for (let i = from; isIndicator(text.charCodeAt(i)) && text.charCodeAt(i + 1) === 32; i += 2) count += 1;
  return count > DEPTH_MAX;
}

interface Scan {
  readonly duplicates: DuplicateKey[];
  tooDeep: boolean;
  /** Why the value has no form in JSON. */
  refusal?: string;
}

/** A value as Go's `%#v` writes it. */
function goSyntax(value: unknown): string {
  if (value === null || value === undefined) return 'interface {}(nil)';
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
  if (typeof value === 'object') {
    const fields = Object.entries(value).map(([key, item]) => `${goQuote(key)}:${goSyntax(item)}`);
    return `map[interface {}]interface {}{${fields.join(', ')}}`;
  }
  return typeof value === 'string' ? goQuote(value) : String(value);
}

/** Go fails at an innermost key, too. The text of keys within keys would double with each level. */
function innermostKeyOf(outer: Node): Node {
  let innermost = outer;
  visit(outer, {
    Pair: (_, { key }) => {
      if (isMap(key) || isSeq(key)) innermost = key;
    },
  });
  return innermost;
}

/** What YAML can say and JSON cannot: infinity, and keys that are no scalars. */
function refusalOf(node: unknown): string | undefined {
  if (isScalar(node) && typeof node.value === 'number' && !Number.isFinite(node.value))
    return `json: unsupported value: ${Number.isNaN(node.value) ? 'NaN' : node.value > 0 ? '+Inf' : '-Inf'}`;
  const key = isMap(node) ? node.items.map((pair) => pair.key).find((k) => isMap(k) || isSeq(k)) : undefined;
  return isNode(key) ? `yaml: invalid map key: ${goSyntax(innermostKeyOf(key).toJSON())}` : undefined;
}

function scanNode(node: unknown, depth: number, lines: LineCounter, scan: Scan): void {
  if (depth > DEPTH_MAX) {
    scan.tooDeep = true;
    return;
  }
  scan.refusal ??= refusalOf(node);
  if (isSeq(node)) for (const item of node.items) scanNode(item, depth + 1, lines, scan);
  if (!isMap(node)) return;
  const seen = new Set<unknown>();
  for (const pair of node.items) {
    const key = isScalar(pair.key) ? pair.key.value : undefined;
    scanNode(pair.value, depth + 1, lines, scan);
    if (key !== undefined && seen.has(key) && isNode(pair.key)) {
      const at = pair.key.range?.[0] ?? 0;
      const valueAt = isNode(pair.value) ? (pair.value.range?.[0] ?? at) : at;
      scan.duplicates.push({
        message: `key ${JSON.stringify(key)} already set in map`,
        position: positionAt(lines, at),
        valueLine: positionAt(lines, valueAt).line,
      });
    }
    seen.add(key);
  }
}

function readDocuments(text: string, name: string, lines: LineCounter): Manifest {
  const refused = readerProblem(text, name);
  if (refused !== undefined) return refused;
  const parsed = parseAllDocuments(text, {
    version: '1.1',
    schema: 'yaml-1.1',
    uniqueKeys: false,
    lineCounter: lines,
    prettyErrors: false,
    logLevel: 'silent',
    customTags: plainTags,
  });
  const documents: ManifestDocument[] = [];
  for (const source of Array.isArray(parsed) ? parsed : []) {
    const error = source.errors[0];
    if (error !== undefined) {
      const position = positionAt(lines, error.pos[0]);
      return problem(
        conversionError(name, `yaml: line ${position.line}: did not find expected key`),
        position,
      );
    }
    const scan: Scan = { duplicates: [], tooDeep: false };
    scanNode(source.contents, 0, lines, scan);
    if (scan.tooDeep)
      return problem(
        `error parsing ${name}: error converting YAML to JSON: yaml: exceeded max depth of ${DEPTH_MAX}`,
        START,
      );
    if (scan.refusal !== undefined) return problem(conversionError(name, scan.refusal), START);
    const value: unknown = source.toJS({ maxAliasCount: ALIASES_MAX, mapAsMap: false });
    if (value === null || value === undefined) continue;
    if (!isObject(value))
      return problem(
        `error parsing ${name}: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${goKind(value)} into Go value of type map[string]interface {}`,
        START,
      );
    documents.push({
      value: jsonOf(value) as JsonObject,
      duplicates: scan.duplicates,
      source: source as unknown as Document,
      lines,
    });
  }
  return { documents };
}

function goKind(value: unknown): string {
  return Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
}

/** Plain JSON: what has no JSON form (NaN, infinities, bigints) becomes what Go's converter makes of it. */
function jsonOf(value: unknown): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (typeof value === 'number') return Number.isFinite(value) ? value : String(value);
  if (Array.isArray(value)) return value.map(jsonOf);
  if (typeof value !== 'object' || value === null) return value;
  const out: Record<string, unknown> = {};
  for (const [key, item] of Object.entries(value))
    Object.defineProperty(out, key, {
      value: jsonOf(item),
      enumerable: true,
      configurable: true,
      writable: true,
    });
  return out;
}

/** Objects of JSON one after the other, each with blank lines before it where the others stand; none when the text is anything else. */
function jsonStream(text: string): readonly string[] {
  if (!text.trimStart().startsWith('{')) return [];
  const out: string[] = [];
  let depth = 0;
  let from = 0;
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\\n]|\\.)*"|[{}]/g)) {
    if (token === '{') depth += 1;
    if (token !== '}') continue;
    depth -= 1;
    if (depth !== 0) continue;
    const before = text.slice(0, from).replace(/[^\n]/g, ' ');
    out.push(before + text.slice(from, index + 1));
    from = index + 1;
  }
  return text.slice(from).trim() === '' && out.every(isJson) ? out : [];
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function readAll(text: string, name: string): Manifest {
  const stream = jsonStream(text);
  const documents: ManifestDocument[] = [];
  for (const part of stream.length > 1 ? stream : [text]) {
    const read = readDocuments(part, name, new LineCounter());
    if ('error' in read) return read;
    documents.push(...read.documents);
  }
  return { documents };
}

/** Reads a manifest; `name` is what errors call the file (`-` for standard input is `STDIN`). */
export function parseManifest(raw: string, name = 'STDIN'): Manifest {
  if (raw.length > MANIFEST_BYTES_MAX)
    return problem(
      `error parsing ${name}: the manifest is larger than ${describeLimit(MANIFEST_BYTES_MAX, 'bytes')}`,
      START,
    );
  const text = normalizeYaml(raw);
  if (nestsTooDeep(text) || indentsTooDeep(text))
    return problem(
      `error parsing ${name}: error converting YAML to JSON: yaml: exceeded max depth of ${DEPTH_MAX}`,
      START,
    );
  try {
    return readAll(text, name);
  } catch (error) {
    // The parser throws for aliases that expand beyond the limit, and runs out of stack on hostile nesting.
    const reason =
      error instanceof ReferenceError
        ? 'document contains excessive aliasing'
        : `exceeded max depth of ${DEPTH_MAX}`;
    return problem(`error parsing ${name}: error converting YAML to JSON: yaml: ${reason}`, START);
  }
}

/** `spec.containers[0].image` → its steps. A key in brackets with quotes or a dot in it may stand as `labels[a.b/c]`. */
export function pathSteps(path: string): readonly (string | number)[] {
  const out: (string | number)[] = [];
  let at = 0;
  while (at < path.length) {
    if (path[at] === '.') at += 1;
    else if (path[at] === '[') {
      const close = path.indexOf(']', at);
      const inner = path.slice(at + 1, close < 0 ? path.length : close);
      out.push(inner !== '' && isAllDigits(inner) ? Number(inner) : inner);
      at = close < 0 ? path.length : close + 1;
    } else {
      const from = at;
      while (at < path.length && path[at] !== '.' && path[at] !== '[') at += 1;
      out.push(path.slice(from, at));
    }
  }
  return out;
}

function stepInto(
  node: unknown,
  step: string | number,
  doc: Document,
): { readonly node: unknown; readonly start: number | undefined } | undefined {
  const target = isAlias(node) ? node.resolve(doc) : node;
  if (isMap(target)) {
    const pair = target.items.findLast(
      (p) => isPair(p) && isScalar(p.key) && String(p.key.value) === String(step),
    );
    return pair === undefined
      ? undefined
      : { node: pair.value, start: isNode(pair.key) ? (pair.key as Node).range?.[0] : undefined };
  }
  if (isSeq(target) && typeof step === 'number') {
    const item = target.items[step];
    return item === undefined ? undefined : { node: item, start: isNode(item) ? item.range?.[0] : undefined };
  }
  return undefined;
}

/** Where a field stands in the text; for a field that is not there, where its nearest ancestor stands. */
export function positionOf(
  document: Pick<ManifestDocument, 'source' | 'lines'>,
  path: string | readonly (string | number)[],
): Position {
  let node: unknown = document.source.contents;
  let start = isNode(node) ? (node.range?.[0] ?? 0) : 0;
  for (const step of typeof path === 'string' ? pathSteps(path) : path) {
    const next = stepInto(node, step, document.source);
    if (next === undefined) break;
    node = next.node;
    start = next.start ?? start;
  }
  return positionAt(document.lines, start);
}

/** The objects of a document: itself, or the items when it is a List. */
export function objectsOf(value: JsonObject): readonly JsonObject[] {
  const { items } = value;
  return typeof value['kind'] === 'string' && value['kind'].endsWith('List') && Array.isArray(items)
    ? items.filter(isObject)
    : [value];
}

/** Kubectl's complaint about an object that cannot be sent, or undefined. */
export function manifestObjectError(value: JsonObject, name: string): string | undefined {
  const missing = ['apiVersion', 'kind'].filter(
    (field) => typeof value[field] !== 'string' || value[field] === '',
  );
  if (missing.length === 0) return undefined;
  const texts = missing.map((field) => `${field} not set`);
  const list = texts.length === 1 ? texts[0] : `[${texts.join(', ')}]`;
  return `error: error validating "${name}": error validating data: ${list}; if you choose to ignore these errors, turn validation off with --validate=false`;
}

/** Any one value in YAML or JSON, such as a patch; the problem in the reader's words. */
export function parseManifestValue(text: string): { readonly value: unknown } | { readonly problem: string } {
  const manifest = parseManifest(`value:\n${indented(text)}`);
  if ('error' in manifest) return { problem: manifest.error.message.replace(/^error parsing STDIN: /, '') };
  return { value: manifest.documents[0]?.value['value'] ?? null };
}

/** Deeper by one step, so that a whole text can stand below a key. */
function indented(text: string): string {
  return text
    .split('\n')
    .map((line) => (line === '' ? line : `  ${line}`))
    .join('\n');
}
