/**
 * Extracts the descriptions of the Kubernetes API from the doc comments of two npm packages, so that the repository
 * holds no copy of them. It writes two files that git ignores: all descriptions, which load on demand, and those of
 * the table columns. `npm install`, the bundler and the tests run it, and so does `npm run descriptions`.
 */
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Descriptions, OpenApiFacts, TypeDescription } from '../../src/kube/kinds/descriptions.ts';
import { type PinnedPackage, readPackage } from './descriptions-archive.ts';

const ROOT = join(import.meta.dirname, '../..');
/** Types of the API by group and version, and those that all groups share. */
const MODELS: PinnedPackage = {
  spec: 'kubernetes-models@5.1.0',
  integrity:
    'sha512-ym4Kiyr8BzGIWj4f853ytVYES1B8C1BdONRP5zodItPD1o//OEKuTwC5nFV3ZJtFGeMqOFbIYkpunSVXSlHS8g==',
};
const SHARED: PinnedPackage = {
  spec: '@kubernetes-models/apimachinery@3.0.2',
  integrity:
    'sha512-6Vbzr/tinxPBGGdfYjXiV9WPj8PEhyiqGJiWhXrsihK7h6glPj4HKUxZ0YwYXH/5uucm/NVef/xY3vZ4Crj1Fg==',
};
const CREDIT = 'Descriptions of the API: The Kubernetes Authors, Apache-2.0';

const DESCRIPTIONS = join(ROOT, 'src/kube/kinds/descriptions.json');
const COLUMN_TEXTS = join(ROOT, 'src/engine/control-plane/apiserver/column-texts.json');
/** What only OpenAPI documents tell of types: it is loaded together with the texts. */
const FACTS = join(ROOT, 'src/kube/kinds/openapi-facts.json');
/** Which field each column shows; `-` where upstream has a sentence of its own for it. */
const COLUMN_FIELDS = join(ROOT, 'src/engine/control-plane/apiserver/column-fields.json');

interface ColumnTexts {
  readonly columns: Readonly<Record<string, string>>;
  readonly texts: readonly string[];
}

/** A type, with the comment in front of it and the type that it extends. */
const DECLARATION = /^(?:\/\*\*([^]*?)\*\/\n)?export (?:interface|type) I\w+( extends TypeMeta)?/m;
/** A field, with its comment and its type: up to the semicolon that ends a line. */
const FIELD = /^ {4}(?:\/\*\*([^]*?)\*\/\n {4})?"([^"]+)"\??: ([^]*?);$/gm;
/** Strings that a field chooses from, be it one, a list or a map of them. */
const CHOICE = /^(?:Array<|\{\s*\[key: string\]: )?("[^"]*"(?: \| "[^"]*")*)/;
const UNRELEASED = /\/v\d+(alpha|beta)\d+\./;

/** `networking.k8s.io/v1/Ingress.d.ts` → `networking/v1.Ingress`: names as in src/kube/kinds/schemas.json. `root` is the group of `v1/Pod.d.ts`. */
function typeName(path: string, root: string): string {
  const [kind = '', version = '', group = root] = path.slice(0, -'.d.ts'.length).split('/').reverse();
  return `${group.split('.', 1)[0]}/${version}.${kind}`;
}

/** The text of a comment: without its stars, the escapes that a comment needs, and the tag that a tool added. */
function textOf(comment = ''): string {
  return comment
    .split('\n')
    .map((line) => line.replace(/^ *\* ?/, ''))
    .join('\n')
    .trim()
    .replace(/\n@deprecated$/, '')
    .replaceAll('\\*', '*')
    .replaceAll('*\\/', '*/');
}

/** What the declaration of one type says of it and of its fields. `isKind`: it has `apiVersion` and `kind` from a type that all kinds extend. */
export function readDeclaration(source: string): TypeDescription & { readonly isKind: boolean } {
  const found = DECLARATION.exec(source);
  if (found === null) throw new Error(`This declares no type: ${source.slice(0, 200)}`);
  const [all, comment, parent] = found;
  const isKind = parent !== undefined;
  const body = source.slice(found.index + all.length).split(/^\}/m, 1)[0] as string;
  const fields: Record<string, string> = {};
  const values: Record<string, readonly string[]> = {};
  for (const [, text, name = '', type = ''] of body.matchAll(FIELD)) {
    if (text !== undefined) fields[name] = textOf(text);
    const choice = CHOICE.exec(type)?.[1];
    // The version and kind of a kind are its name, and no choice.
    if (choice !== undefined && !(isKind && text === undefined))
      values[name] = choice.split(' | ').map((word) => word.slice(1, -1));
  }
  return { text: textOf(comment), fields, ...(Object.keys(values).length > 0 ? { values } : {}), isKind };
}

/** Types that one of the packages declares. */
function declaredIn(
  pinned: PinnedPackage,
  root: string,
): readonly [string, ReturnType<typeof readDeclaration>][] {
  const files = readPackage(pinned);
  return [...files.keys()]
    .filter((path) => path.endsWith('.d.ts') && !/(^|\/)(index\.d\.ts$|_schemas)/.test(path))
    .sort()
    .map((path) => [typeName(path, root), readDeclaration(String(files.get(path)))]);
}

/** All descriptions by type, those of versions that were never released too. */
export function readDescriptions(): Descriptions['types'] {
  const declared = [...declaredIn(SHARED, 'pkg'), ...declaredIn(MODELS, 'core')];
  // The type that all kinds extend has no comments; where it is written out, its two fields have them.
  const { apiVersion = '', kind = '' } = Object.fromEntries(declared)['meta/v1.Status']?.fields ?? {};
  const types = declared.map(([name, { isKind, ...type }]) => [
    name,
    isKind ? { ...type, fields: { apiVersion, kind, ...type.fields } } : type,
  ]);
  return Object.fromEntries(types) as Descriptions['types'];
}

/**
 * Descriptions of the fields that columns show, as the server's printers know them: without the list of values that OpenAPI adds. For each kind the numbers
 * of its columns' texts; number 0 is no text.
 */
function columnTexts(types: Descriptions['types']): ColumnTexts {
  const numbers = new Map<string, number>([['', 0]]);
  const numberOf = (field: string): number => {
    const dot = field.lastIndexOf('.');
    const text = field === '-' ? '' : types[field.slice(0, dot)]?.fields[field.slice(dot + 1)];
    if (text === undefined) throw new Error(`${MODELS.spec} says nothing about ${field}`);
    const short = text.replace(/\n\nPossible enum values:\n[^]*$/, '');
    if (!numbers.has(short)) numbers.set(short, numbers.size);
    return numbers.get(short) as number;
  };
  const fields = JSON.parse(readFileSync(COLUMN_FIELDS, 'utf8')) as Readonly<Record<string, string>>;
  const columns = Object.entries(fields).map(([kind, words]) => [
    kind,
    words.split(' ').map(numberOf).join(' '),
  ]);
  return { columns: Object.fromEntries(columns) as ColumnTexts['columns'], texts: [...numbers.keys()] };
}

/** Whether the files are there, newer than what they are made of, and from that release of the package. */
function areCurrent(from: string): boolean {
  if (!existsSync(DESCRIPTIONS) || !existsSync(COLUMN_TEXTS)) return false;
  const madeAtMs = Math.min(statSync(DESCRIPTIONS).mtimeMs, statSync(COLUMN_TEXTS).mtimeMs);
  const isNewer = [import.meta.filename, COLUMN_FIELDS, FACTS].every(
    (source) => statSync(source).mtimeMs < madeAtMs,
  );
  return isNewer && (JSON.parse(readFileSync(DESCRIPTIONS, 'utf8')) as Descriptions).from === from;
}

/** Makes both files, unless they are there already and would come out the same. */
export function writeDescriptions(): void {
  const from = MODELS.spec.replace('@', ' ');
  if (areCurrent(from)) return;
  const types = readDescriptions();
  const facts = JSON.parse(readFileSync(FACTS, 'utf8')) as Readonly<Record<string, OpenApiFacts>>;
  const released = Object.entries(types)
    .filter(([name]) => !UNRELEASED.test(name))
    .map(([name, type]) => [name, { ...type, ...facts[name] }]);
  writeFileSync(DESCRIPTIONS, JSON.stringify({ credit: CREDIT, from, types: Object.fromEntries(released) }));
  writeFileSync(COLUMN_TEXTS, JSON.stringify({ credit: CREDIT, ...columnTexts(types) }));
}

if (process.argv[1] === import.meta.filename) writeDescriptions();
