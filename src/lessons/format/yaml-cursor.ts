/**
 * Reads YAML values together with their positions, so that problems in a lesson file are reported where they
 * occur.
 */
import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  parseDocument,
  type Node,
  visit,
} from 'yaml';
import { normalizeYaml } from '../../base/encoding/user-yaml.ts';

/** What is wrong with a lesson, where, and what may stand there instead. */
export interface LessonProblem {
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

/** A value in a YAML file that knows where it stands: whoever reads it can say what is wrong with it. */
export interface YamlCursor {
  readonly node: unknown;
  /** How people find it: `steps[2].until`. */
  readonly path: string;
  readonly file: YamlFile;
}

interface YamlFile {
  readonly name: string;
  /** What messages call the whole document. */
  readonly subject: string;
  readonly problems: LessonProblem[];
  readonly lines: LineCounter;
}

/** The whole of a file; undefined if it is no YAML. Problems are added to the list. */
export function openYaml(
  name: string,
  text: string,
  problems: LessonProblem[],
  subject = 'the lesson',
): YamlCursor | undefined {
  const lines = new LineCounter();
  const document = parseDocument(normalizeYaml(text), { lineCounter: lines });
  for (const error of document.errors) {
    const line = lines.linePos(error.pos[0]).line;
    problems.push({ file: name, line, text: `this is no YAML: ${error.message.split('\n')[0]}` });
  }
  if (document.errors.length > 0) return undefined;
  const file = { name, subject, problems, lines };
  resolveAliases(document, file);
  return { node: document.contents, path: '', file };
}

/** Replaces each alias by what it refers to. That must not contain an alias, which rules out cycles and bombs. */
function resolveAliases(document: Document, file: YamlFile): void {
  const aliasing = new Set<unknown>();
  const anchors = new Map<string, Node>();
  visit(document, (_key, node, ancestors) => {
    if (!isAlias(node)) {
      if (isNode(node) && node.anchor !== undefined) anchors.set(node.anchor, node);
      return undefined;
    }
    for (const ancestor of ancestors) aliasing.add(ancestor);
    const target = anchors.get(node.source);
    if (target !== undefined && !aliasing.has(target)) return target;
    reportProblem(
      { node, path: '', file },
      `*${node.source} must refer to an earlier anchor without aliases`,
    );
    return undefined;
  });
}

export function reportProblem(place: YamlCursor, text: string): void {
  const start = (place.node as Node | null)?.range?.[0] ?? 0;
  const { name, problems, lines } = place.file;
  problems.push({ file: name, line: lines.linePos(start).line, text });
}

const nameOf = (place: YamlCursor): string => (place.path === '' ? place.file.subject : place.path);
const listed = (words: readonly string[]): string => words.join(', ');

/** The fields of a mapping. One that is not among `allowed` is a problem; without `allowed` any name will do. */
export function yamlFields(place: YamlCursor, allowed?: readonly string[]): ReadonlyMap<string, YamlCursor> {
  const fields = new Map<string, YamlCursor>();
  if (!isMap(place.node)) {
    const may = allowed === undefined ? '' : ` with some of: ${listed(allowed)}`;
    reportProblem(place, `${nameOf(place)} must be a mapping${may}`);
    return fields;
  }
  for (const { key, value } of place.node.items) {
    const name = isScalar(key) ? String(key.value) : '';
    if (allowed !== undefined && !allowed.includes(name))
      reportProblem(
        { ...place, node: key },
        `${nameOf(place)} has no field "${name}"; it may have: ${listed(allowed)}`,
      );
    else
      fields.set(name, {
        file: place.file,
        node: value ?? key,
        path: place.path === '' ? name : `${place.path}.${name}`,
      });
  }
  return fields;
}

export function yamlItems(place: YamlCursor): readonly YamlCursor[] {
  if (isSeq(place.node))
    return place.node.items.map((node, i) => ({ file: place.file, node, path: `${place.path}[${i}]` }));
  reportProblem(place, `${nameOf(place)} must be a list`);
  return [];
}

export function yamlString(place: YamlCursor): string {
  if (isScalar(place.node) && (typeof place.node.value === 'string' || typeof place.node.value === 'number'))
    return String(place.node.value);
  reportProblem(place, `${nameOf(place)} must be a text`);
  return '';
}

/** One text, or a list of them. */
export function yamlStrings(place: YamlCursor): readonly string[] {
  return isSeq(place.node) ? yamlItems(place).map(yamlString) : [yamlString(place)];
}

/** One of a few words; the first stands in for a wrong one. */
export function yamlEnum<T extends string>(place: YamlCursor, words: readonly T[]): T {
  const text = yamlString(place);
  const found = words.find((word) => word === text);
  if (found === undefined) reportProblem(place, `${nameOf(place)} is "${text}"; it may be: ${listed(words)}`);
  return found ?? (words[0] as T);
}

export function yamlNumber(place: YamlCursor, min: number, max: number): number {
  const value = isScalar(place.node) ? place.node.value : undefined;
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return value;
  reportProblem(place, `${nameOf(place)} must be a whole number from ${min} to ${max}`);
  return min;
}

export function yamlScalar(place: YamlCursor): string | number | boolean {
  const value = isScalar(place.node) ? place.node.value : undefined;
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return value;
  reportProblem(place, `${nameOf(place)} must be a text, a number, true or false`);
  return '';
}
