import './texts.ts';
import { isNode, isScalar } from 'yaml';
import { normalizeYaml } from '../../../base/encoding/user-yaml.ts';
import { editDistance } from '../../../base/edit-distance.ts';
import { applyDefaults } from '../../../kube/schema/defaults/defaults.ts';
import { apiVersionOf } from '../../../kube/json/value.ts';
import { kindOf, resources } from '../../../kube/kinds/kinds.ts';
import { schemaOfKind } from '../../../kube/kinds/schema.ts';
import {
  chunksOf,
  type ManifestDocument,
  objectsOf,
  parseManifest,
  pathSteps,
  type Position,
  positionOf,
} from '../../../kube/manifest/manifest.ts';
import { decodedObject } from '../../../kube/schema/validation/decoded.ts';
import { withSkeleton } from '../../../kube/schema/defaults/skeleton.ts';
import { isObject, type JsonObject, type KubeObject } from '../../../kube/json/value.ts';
import { NO_CRD } from '../../objects/preview/draft-store.ts';
import { validationErrorsOf } from '../../objects/preview/model/validation-errors.ts';
import { MANIFEST_NAME } from '../../widgets/manifest/open-in-editor.ts';
import { fieldMistakes } from './field-mistakes.ts';
import { type ManifestIssue, mistake, NOT_SERVED, quoted } from './manifest-issue.ts';
import { type Verdict, withRepairs } from './repairs.ts';
import { type Steps, valueAt } from '../../widgets/manifest/schema-path.ts';

/** Where an object is written. */
interface Source {
  readonly document: ManifestDocument;
  /** Its path in the document: empty, or `items[2]` in a List. */
  readonly steps: Steps;
}

/** An object that the manifest holds, complete enough to be sent. */
export interface ManifestObject extends Source {
  readonly object: KubeObject;
}

export interface ManifestCheck {
  readonly issues: readonly ManifestIssue[];
  readonly objects: readonly ManifestObject[];
}

const ISSUES_MAX = 50;
const REPAIRED_LENGTH_MAX = 10_000;
const REPAIRED_DOCUMENTS_MAX = 5;
const TEMPLATE_PLACEHOLDER = /^ *(?:- +)?(?:[\w./-]+: +)?\{\{/;

export const positionIn = ({ document, steps }: Source, field: string | Steps): Position =>
  positionOf(document, [...steps, ...(typeof field === 'string' ? pathSteps(field) : field)]);

export function containsLine(entry: ManifestObject, line: number): boolean {
  const { source, lines } = entry.document;
  const node = entry.steps.length === 0 ? source.contents : source.getIn(entry.steps, true);
  const [start = 0, end = 0] = (isNode(node) && node.range) || [];
  return lines.linePos(start).line <= line && line <= lines.linePos(end - 1).line;
}

/** Reads a manifest and says what is wrong with it, by the same rules that the API server of the model goes by. */
export function checkManifest(text: string, name = MANIFEST_NAME): ManifestCheck {
  const whole = checkAsWritten(text, name);
  if (whole.issues.length === 0 && whole.objects.length === 0)
    return {
      ...whole,
      issues: [{ position: { line: 1, column: 1 }, text: { code: 'panels.manifest.noObject' } }],
    };
  const issues =
    whole.isSyntaxError || whole.issues.some(({ mayBeLayout }) => mayBeLayout) ? causesIn(text, name) : [];
  const sorted = (issues.length > 0 ? issues : whole.issues).toSorted(
    (a, b) => a.position.line - b.position.line,
  );
  return { issues: sorted.slice(0, ISSUES_MAX), objects: whole.objects };
}

/** Checks each document by itself, so that a syntax error in one hides nothing in the others. */
function causesIn(text: string, name: string): readonly ManifestIssue[] {
  const check = (lines: readonly string[]) => checkAsWritten(lines.join('\n'), name);
  let repaired = 0;
  return chunksOf(normalizeYaml(text)).flatMap(({ text: document, offset }) => {
    const lines = document.split('\n');
    const verdict = check(lines);
    const placeholder = verdict.isSyntaxError
      ? lines.findIndex((line) => TEMPLATE_PLACEHOLDER.test(line))
      : -1;
    if (placeholder >= 0)
      return [{ position: { line: offset + placeholder + 1, column: 1 }, text: mistake('template') }];
    repaired += Math.min(1, verdict.issues.length);
    const isAffordable = document.length <= REPAIRED_LENGTH_MAX && repaired <= REPAIRED_DOCUMENTS_MAX;
    return (isAffordable ? withRepairs(lines, check, verdict) : verdict.issues).map((issue) => ({
      ...issue,
      position: { ...issue.position, line: issue.position.line + offset },
    }));
  });
}

function checkAsWritten(text: string, name: string): ManifestCheck & Verdict {
  const manifest = parseManifest(text, name);
  if ('error' in manifest)
    return {
      issues: [quoted(manifest.error.position, manifest.error.message)],
      objects: [],
      isSyntaxError: true,
    };
  const checks = manifest.documents.flatMap((document): readonly ManifestCheck[] => [
    {
      issues: document.duplicates.map(({ position, message }) => ({
        ...quoted(position, message),
        mayBeLayout: true,
        isAccepted: true,
      })),
      objects: [],
    },
    ...objectsOf(document.value).map((value) => {
      const steps =
        value === document.value ? [] : ['items', (document.value['items'] as unknown[]).indexOf(value)];
      return checkObject(value, { document, steps });
    }),
  ]);
  return {
    issues: checks.flatMap(({ issues }) => issues),
    objects: checks.flatMap(({ objects }) => objects),
    isSyntaxError: false,
  };
}

/** The text with another `resourceVersion` in one of its objects. */
export function withResourceVersion(text: string, object: ManifestObject, version: string): string {
  const { line } = positionIn(object, 'metadata.resourceVersion');
  return text
    .split('\n')
    .map((one, i) => (i === line - 1 ? one.replace(/(resourceVersion:\s*)[^\s,}]+/, `$1"${version}"`) : one))
    .join('\n');
}

/** What the server's decoder makes of an object. */
export const decodeLikeServer = (object: KubeObject): KubeObject =>
  decodedObject(
    object as unknown as JsonObject,
    schemaOfKind(object.apiVersion, object.kind),
  ) as unknown as KubeObject;

function unknownKind(apiVersion: string, kind: string, source: Source): ManifestIssue {
  const isNear = (other: string) =>
    editDistance(other.toLowerCase(), kind.toLowerCase()) <= (kind.length > 6 ? 2 : 0);
  const versions = resources.flatMap((one) =>
    isNear(one.kind) ? [{ kind: one.kind, apiVersion: apiVersionOf(one.group, one.version) }] : [],
  );
  // A group with a domain of its own has custom resources, whose kinds may have any name.
  const isCustom = /\.(?!k8s\.io\/)[^.]*\//.test(apiVersion) && !apiVersion.includes('.k8s.io/');
  const meant = isCustom
    ? undefined
    : (versions.find((one) => one.kind === kind) ?? versions.find((one) => one.apiVersion === apiVersion));
  if (meant?.kind === kind)
    return { position: positionIn(source, 'apiVersion'), text: mistake('apiVersion', meant) };
  const position = positionIn(source, 'kind');
  return meant === undefined
    ? {
        position,
        text: { code: isCustom ? NO_CRD : NOT_SERVED, params: { kind, apiVersion } },
      }
    : { position, text: mistake('kind', { kind, other: meant.kind }) };
}

function checkObject(value: JsonObject, source: Source): ManifestCheck {
  const { apiVersion, kind } = value;
  if (typeof apiVersion !== 'string' || typeof kind !== 'string' || apiVersion === '' || kind === '') {
    const missing = ['apiVersion', 'kind'].filter(
      (field) => typeof value[field] !== 'string' || value[field] === '',
    );
    const position = positionIn(source, '');
    return {
      issues: missing.map((field) => ({
        position,
        text: { code: 'panels.manifest.missing', params: { field } },
      })),
      objects: [],
    };
  }
  const metadata = isObject(value['metadata']) ? value['metadata'] : {};
  const entry = { ...source, object: { ...value, apiVersion, kind, metadata } };
  // The cluster may have a CRD for it.
  if (kindOf(apiVersion, kind) === undefined)
    return { issues: [unknownKind(apiVersion, kind, source)], objects: [entry] };
  const root = schemaOfKind(apiVersion, kind);
  const sourceOf = (steps: Steps) => {
    const node = source.document.source.getIn([...source.steps, ...steps], true);
    return isScalar(node) ? node.source : undefined;
  };
  const mistakes = root === undefined ? [] : fieldMistakes(value, { root, sourceOf });
  const issues = mistakes.map(({ steps, isUnknownField, ...issue }) => ({
    position: positionIn(source, steps),
    hidesOthers: !isUnknownField,
    ...issue,
  }));
  // The server validates only what it could decode.
  if (mistakes.some(({ isUnknownField }) => !isUnknownField)) return { issues, objects: [] };
  return { issues: [...issues, ...validationIssues(entry)], objects: [entry] };
}

/** An error about a map, such as `metadata.labels`, quotes the key or value that it means. */
function positionOfError(entry: ManifestObject, field: string, message: string): Position {
  const steps = pathSteps(field);
  const value = valueAt(entry.object, steps);
  const named = /value: "([^"]*)"/.exec(message)?.[1];
  const [key] =
    (isObject(value) && Object.entries(value).find((pair) => pair.map(String).includes(named ?? '\0'))) || [];
  return positionIn(entry, key === undefined ? steps : [...steps, key]);
}

/** The two most common errors are translated. The others keep the server's words. */
function validationIssue(position: Position, field: string, message: string): ManifestIssue {
  if (message === 'Required value')
    return { position, text: { code: 'panels.manifest.required', params: { field } } };
  if (field === 'metadata.name' && /a lowercase RFC 1123|a DNS-1035 label/.test(message))
    return { position, text: { code: 'panels.manifest.invalidName', params: { field } } };
  return quoted(position, `${field}: ${message}`);
}

/** As the server sees it: without the fields that have no value yet, in a namespace, with defaults. */
function validationIssues(entry: ManifestObject): readonly ManifestIssue[] {
  const object = decodeLikeServer(entry.object);
  const namespaced = kindOf(object.apiVersion, object.kind)?.namespaced === true;
  // kubectl drops the namespace of a cluster-scoped object.
  const { namespace, ...metadata } = object.metadata;
  const placed: KubeObject = {
    ...object,
    metadata: namespaced ? { ...metadata, namespace: namespace || 'default' } : metadata,
  };
  return validationErrorsOf(applyDefaults(withSkeleton(placed))).map(({ field, message }) => ({
    ...validationIssue(positionOfError(entry, field, message), field, message),
    // An extra dash splits a list item in two, and each lacks the fields of the other.
    mayBeLayout: message.startsWith('Required value') && /\]\.\w+$/.test(field),
  }));
}

/** The fields that a refusal of the server names, unless the editor has already marked their lines. */
export function issuesInServerError(
  lines: readonly string[],
  check: ManifestCheck,
): readonly ManifestIssue[] {
  const found: ManifestIssue[] = [];
  let entry: ManifestObject | undefined;
  for (const line of lines) {
    // The fields of one object follow on lines that start with an asterisk.
    if (!line.startsWith('*'))
      entry = check.objects.find(
        ({ object }) => line.includes(object.kind) && line.includes(`"${object.metadata.name}"`),
      );
    const path = pathInServerError(line);
    if (path === '' || entry === undefined) continue;
    const position = positionOfError(entry, path, line);
    if (!check.issues.some((issue) => issue.position.line === position.line))
      found.push(quoted(position, line));
  }
  return found;
}

const ROOTS = new Set(['spec', 'metadata', 'data', 'status', 'subjects', 'rules']);

function pathInServerError(line: string): string {
  for (const word of line.split(' ')) {
    const path = word.replaceAll('"', '').replaceAll(',', '');
    const end = path.endsWith(':') ? path.slice(0, -1) : path;
    if (ROOTS.has(String(pathSteps(end)[0] ?? '')) && end.length > 4 && pathSteps(end).length > 1) return end;
  }
  return '';
}
