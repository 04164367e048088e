/** Validates YAML, and reports each issue with its line. */
import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  parseDocument,
  type Tags,
} from 'yaml';
import { normalizeYaml } from '../encoding/user-yaml.ts';
import { TOO_DEEP, tooDeepLineOf } from '../encoding/yaml-nesting.ts';
import { inEnglish } from './english.ts';
import type { FileProblem } from './file-problem.ts';
import { type Path, type Schema, validate } from './issue.ts';
import { entriesOf } from './mappings.ts';

export interface YamlFile {
  readonly value: unknown;
  /** Reads the whole file, or the value of a key in it. Undefined if problems were reported. */
  read<T>(schema: Schema<T>, ...keys: readonly string[]): T | undefined;
  report(text: string, ...path: Path): void;
  lineOf(...path: Path): number;
}

/** Locating an issue takes time, and nobody reads more. */
const ISSUES_MAX = 200;

const startOf = (node: unknown): number => (isNode(node) ? (node.range?.[0] ?? 0) : 0);

/** The offset of a key or a list item, or of its nearest ancestor if it is missing. */
export function offsetOf(document: Document, path: Path): number {
  let node: unknown = document.contents;
  let offset = startOf(node);
  for (const step of path) {
    const owner = isAlias(node) ? node.resolve(document) : node;
    const pair = isMap(owner)
      ? owner.items.find(({ key }) => isScalar(key) && String(key.value) === step)
      : undefined;
    const start = isSeq(owner) && typeof step === 'number' ? owner.items[step] : pair?.key;
    if (!isNode(start)) break;
    offset = startOf(start);
    node = pair === undefined ? start : pair.value;
  }
  return offset;
}

/** An alias must not refer to a value that contains an alias, which rules out cycles and bombs. */
function dataOf(document: Document, report: (offset: number, text: string) => void): unknown {
  const anchors = new Map<string, unknown>();
  let aliasCount = 0;
  const convert = (node: unknown): unknown => {
    if (isAlias(node)) {
      aliasCount += 1;
      if (!anchors.has(node.source))
        report(startOf(node), `*${node.source} must refer to an earlier anchor without aliases`);
      return anchors.get(node.source) ?? null;
    }
    if (!isNode(node) || node.anchor === undefined) return contentOf(node);
    anchors.delete(node.anchor);
    const countBefore = aliasCount;
    const value = contentOf(node);
    if (aliasCount === countBefore) anchors.set(node.anchor, value);
    return value;
  };
  const contentOf = (node: unknown): unknown => {
    if (isSeq(node)) return node.items.map(convert);
    if (!isMap(node)) return isScalar(node) ? node.value : null;
    const entries = node.items.map(({ key, value }) => {
      const name = convert(key);
      // In `{ a }`, the key is its own value.
      return [name instanceof Object ? '' : String(name), value === null ? name : convert(value)] as const;
    });
    return new Map(entries);
  };
  return convert(document.contents);
}

/** Only a plain whole number is a number. YAML would read the tag `1.10` as 1.1, and `007` as 7. */
const withPlainIntegers = (tags: Tags): Tags =>
  tags.flatMap((tag): Tags => {
    if (typeof tag === 'string' || !/:(?:int|float)$/.test(tag.tag)) return [tag];
    const isDecimal = tag.tag.endsWith(':int') && tag.format === undefined && tag.collection === undefined;
    return isDecimal ? [{ ...tag, test: /^(?:0|[1-9]\d{0,14})$/ }] : [];
  });

/** Undefined if the text is not valid YAML. `subject` is what messages call the whole file. */
export function openYaml(
  name: string,
  text: string,
  problems: FileProblem[],
  subject: string,
  { keepsNumbersAsWritten = false } = {},
): YamlFile | undefined {
  const source = normalizeYaml(text);
  const tooDeepLine = tooDeepLineOf(source);
  if (tooDeepLine !== undefined) {
    problems.push({ file: name, line: tooDeepLine, text: TOO_DEEP });
    return undefined;
  }
  const lines = new LineCounter();
  const document = parseDocument(source, {
    lineCounter: lines,
    prettyErrors: false,
    ...(keepsNumbersAsWritten && { customTags: withPlainIntegers }),
  });
  const problemAt = (offset: number, cause: string): FileProblem => ({
    file: name,
    line: Math.max(1, lines.linePos(offset).line),
    text: cause,
  });
  const errors = document.errors.map(({ pos, message }) => problemAt(pos[0], `invalid YAML: ${message}`));
  const value =
    errors.length > 0 ? null : dataOf(document, (offset, cause) => errors.push(problemAt(offset, cause)));
  // Each unclosed bracket gives the same error.
  const distinct = new Map(errors.map((error) => [`${error.line} ${error.text}`, error]));
  for (const error of distinct.values()) problems.push(error);
  if (errors.length > 0) return undefined;
  return {
    value,
    lineOf: (...path) => problemAt(offsetOf(document, path), '').line,
    report: (cause, ...path) => void problems.push(problemAt(offsetOf(document, path), cause)),
    read(schema, ...keys) {
      const result = validate(
        schema,
        keys.reduce((owner, key) => entriesOf(owner).get(key), value),
        'all',
      );
      if ('output' in result) return result.output;
      const found = result.issues.slice(0, ISSUES_MAX).map((issue) => {
        const path = [...keys, ...issue.path];
        return problemAt(offsetOf(document, path), inEnglish({ ...issue, path }, subject));
      });
      problems.push(...found.sort((a, b) => a.line - b.line));
      return undefined;
    },
  };
}
