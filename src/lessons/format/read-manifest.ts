/** Reads the file that a step's `manifest` names, so that the page needs no parser to draw it. */
import { isScalar } from 'yaml';
import { normalizeYaml } from '../../base/encoding/user-yaml.ts';
import type { Path } from '../../base/schema/issue.ts';
import { type ManifestDocument, parseManifest } from '../../kube/manifest/manifest.ts';
import type { StepManifest } from '../../protocol/step-manifest.ts';
import { type LocatedField, locateField } from './locate-field.ts';
import { manifestRows, type Span, valueSpanOf } from './manifest-rows.ts';
import type { ManifestChoice } from './manifest-schema.ts';

export interface ManifestProblem {
  readonly text: string;
  /** Inside the step's `manifest`. */
  readonly path: Path;
}

/** They say which record the step is about. */
export const IDENTITY = ['apiVersion', 'kind', 'metadata.name', 'metadata.namespace'];
const WRITTEN_LENGTH_MAX = 200;

/** Returns what is wrong, if the text is not valid YAML. */
export function documentsOf(file: string, text: string): readonly ManifestDocument[] | string {
  // YAML would take a variable such as `{pod}` for a mapping. The stand-in has the same length.
  const parsed = parseManifest(text.replaceAll(/\{(\w+)\}/g, '_$1_'));
  if (!('error' in parsed)) return parsed.documents;
  const { message, position } = parsed.error;
  return `line ${position.line} of ${file} is not valid YAML: ${message.split(': ').at(-1)}`;
}

export function writtenAt(text: string, root: unknown, path: string): string {
  const field = locateField(root, path);
  return typeof field === 'string' ? '' : text.slice(...valueSpanOf(text, field));
}

function chooseDocument(
  text: string,
  documents: readonly ManifestDocument[],
  { file, object, fields, blanks }: ManifestChoice,
): ManifestDocument | ManifestProblem {
  const nameOf = ({ source: { contents } }: ManifestDocument) =>
    `${writtenAt(text, contents, 'kind')}/${writtenAt(text, contents, 'metadata.name')}`;
  const named = documents.filter(
    (one) => object === undefined || `${nameOf(one)}/`.toLowerCase().startsWith(`${object.toLowerCase()}/`),
  );
  const missesOf = ({ source }: ManifestDocument) =>
    [...fields, ...blanks].filter((path) => typeof locateField(source.contents, path) === 'string').length;
  const [best] = named.toSorted((a, b) => missesOf(a) - missesOf(b));
  if (best === undefined)
    return documents.length === 0
      ? { text: `${file} is empty`, path: ['file'] }
      : { text: `${file} has no ${object}, only ${documents.map(nameOf).join(', ')}`, path: ['object'] };
  return /^.+\/.+$/s.test(nameOf(best))
    ? best
    : { text: `the object in ${file} needs "kind" and "metadata.name"`, path: ['file'] };
}

function blankProblem(text: string, field: LocatedField): string | undefined {
  const dotted = field.path.join('.');
  if (IDENTITY.includes(dotted)) return `${dotted} identifies the object, so it cannot be a blank`;
  const [from, to] = valueSpanOf(text, field);
  const isOneValue = isScalar(field.node) && from < to && !text.slice(field.starts.at(-1), to).includes('\n');
  return isOneValue ? undefined : `${dotted} cannot be a blank: it must be one value, on the line of its key`;
}

interface ChosenField extends LocatedField {
  readonly isBlank: boolean;
}

/** In the file's order. A path that is both a field and a blank is a blank. */
function chosenFields(
  text: string,
  { source }: ManifestDocument,
  choice: ManifestChoice,
  problems: ManifestProblem[],
): readonly ChosenField[] {
  const byStart = new Map<number, ChosenField>();
  for (const list of ['fields', 'blanks'] as const)
    for (const [i, path] of choice[list].entries()) {
      const field = locateField(source.contents, path);
      const isBlank = list === 'blanks';
      const problem =
        typeof field === 'string'
          ? `${choice.file} has no field ${path}: ${field}`
          : isBlank && blankProblem(text, field);
      if (problem) problems.push({ text: problem, path: [list, i] });
      else if (typeof field !== 'string') byStart.set(field.starts.at(-1) ?? 0, { ...field, isBlank });
    }
  const fields = [...byStart].toSorted(([a], [b]) => a - b).map(([, field]) => field);
  const outer = fields.find(({ path }) =>
    fields.some((one) => one.isBlank && one.path.join('.').startsWith(`${path.join('.')}.`)),
  );
  if (outer !== undefined)
    problems.push({
      text: `${outer.path.join('.')} contains a blank, and would show its answer`,
      path: ['fields'],
    });
  return fields;
}

function writtenOf(text: string, field: LocatedField): string {
  const written = text.slice(...valueSpanOf(text, field)).replace(/^[|>].*\n/, '');
  return written.replaceAll(/\s+/g, ' ').trim().slice(0, WRITTEN_LENGTH_MAX);
}

export function readManifest(
  choice: ManifestChoice,
  content: string,
  command: string,
): StepManifest | readonly ManifestProblem[] {
  const { file } = choice;
  const text = normalizeYaml(content);
  const documents = documentsOf(file, text);
  if (typeof documents === 'string') return [{ text: documents, path: ['file'] }];
  const document = chooseDocument(text, documents, choice);
  if (!('source' in document)) return [document];
  const problems: ManifestProblem[] = [];
  const fields = chosenFields(text, document, choice, problems);
  if (problems.length > 0) return problems;

  const { contents, range } = document.source;
  const [apiVersion = '', kind = '', name = '', namespace = ''] = IDENTITY.map((path) =>
    writtenAt(text, contents, path),
  );
  const identity = ['kind', 'metadata.name']
    .map((path) => locateField(contents, path))
    .flatMap((field) => (typeof field === 'string' ? [] : field.starts));
  const span: Span = [range?.[0] ?? 0, range?.[1] ?? text.length];
  const blanks = fields.filter(({ isBlank }) => isBlank);
  const cuts = [0, ...blanks.flatMap((field) => valueSpanOf(text, field)), text.length];
  return {
    file,
    command,
    object: { apiVersion, kind, name, namespace },
    fields: fields.map((field) => ({
      path: field.path,
      written: writtenOf(text, field),
      ...(field.isBlank && { blank: blanks.indexOf(field) }),
    })),
    rows: manifestRows(text, span, fields, identity),
    lineCount: text.trimEnd().split('\n').length,
    pieces: Array.from({ length: blanks.length + 1 }, (_, i) => text.slice(cuts[2 * i], cuts[2 * i + 1])),
  };
}
