/** Objects of custom kinds: what is kept of them, what is wrong with them, how their scale is read. Models pkg/registry/customresource. */
import { ownValue } from '../../../base/lookup.ts';
import { type FieldError, invalidValue } from '../../api/field-error.ts';
import type { Resource } from '../../kinds/kinds.ts';
import { dns1123SubdomainErrors, qualifiedNameErrors } from '../../notation/names.ts';
import { apiVersionOf, isObject, jsonEqual, type JsonObject, type KubeObject } from '../../json/value.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../validation/metadata.ts';
import { type DefinitionVersion, type JsonSchema, type ScalePaths, schemaOfVersion } from './definition.ts';
import { validateEmbedded, validateListTypes } from './invariants.ts';
import { hasRules, validateRules } from './rules.ts';
import { defaultedObject, type Pruned, prunedObject } from './schema-values.ts';
import { validateBySchema } from './schema-validation.ts';

type Custom = NonNullable<Resource['custom']>;

/** What a version keeps of a body, with its defaults, and which fields it does not know. */
export function readCustomObject(object: KubeObject, version: DefinitionVersion): Pruned {
  const schema = schemaOfVersion(version);
  const { object: kept, unknown } = prunedObject(object, schema);
  return { object: defaultedObject(kept, schema), unknown };
}

/** An object shown in a version, remembered: it is shown to everybody who watches. */
const shown = new WeakMap<KubeObject, { readonly custom: Custom; readonly object: KubeObject }>();

/** A stored object in the version of a resource. Versions differ in nothing but their schemas. */
export function customObjectIn(resource: Resource, object: KubeObject): KubeObject {
  const custom = resource.custom as Custom;
  const known = shown.get(object);
  if (known?.custom === custom) return known.object;
  const apiVersion = apiVersionOf(resource.group, resource.version);
  const whole = object.apiVersion === apiVersion ? object : { ...object, apiVersion };
  const made = readCustomObject(whole, custom.version).object as KubeObject;
  shown.set(object, { custom, object: made });
  return made;
}

/** The value at a path such as `.spec.replicas`. */
export function valueAt(object: unknown, path: string): unknown {
  return path
    .split('.')
    .slice(1)
    .reduce<unknown>((at, name) => (isObject(at) ? ownValue(at, name) : undefined), object);
}

/** The object with another value at a path. */
export function withValueAt(object: JsonObject, path: string, value: unknown): JsonObject {
  const [name = '', ...rest] = path.split('.').slice(1);
  if (rest.length === 0) return { ...object, [name]: value };
  const inner = object[name];
  return { ...object, [name]: withValueAt(isObject(inner) ? inner : {}, `.${rest.join('.')}`, value) };
}

const INT32_MAX = 2147483647;

function validateCount(object: KubeObject, path: string, out: FieldError[]): void {
  const value = valueAt(object, path);
  if (value === undefined) return;
  if (typeof value !== 'number' || !Number.isInteger(value)) {
    const type = typeof value === 'number' ? 'float64' : typeof value;
    out.push(
      invalidValue(
        path,
        0,
        `${path} accessor error: ${String(value)} is of the type ${type}, expected int64`,
      ),
    );
  } else if (value < 0) out.push(invalidValue(path, value, 'should be a non-negative integer'));
  else if (value > INT32_MAX)
    out.push(invalidValue(path, value, `should be less than or equal to ${INT32_MAX}`));
}

function validateScale(
  object: KubeObject,
  scale: ScalePaths | undefined,
  isStatus: boolean,
  out: FieldError[],
): void {
  if (scale === undefined) return;
  if (!isStatus) validateCount(object, scale.specReplicasPath, out);
  validateCount(object, scale.statusReplicasPath, out);
}

/** Errors after which nobody can say whether the rules hold. */
const BLOCKING: ReadonlySet<string> = new Set([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
]);
const UNCHECKED: FieldError = {
  reason: 'FieldValueInvalid',
  message:
    'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
  field: '<nil>',
};

function askRules(
  object: KubeObject,
  old: KubeObject | undefined,
  schema: JsonSchema,
  out: FieldError[],
): void {
  if (!hasRules(schema)) return;
  if (out.some(({ reason }) => BLOCKING.has(reason))) out.push(UNCHECKED);
  else validateRules(object, schema, old, out);
}

function validateType(object: KubeObject, resource: Resource, out: FieldError[]): void {
  if (object.kind !== resource.kind) out.push(invalidValue('kind', object.kind, `must be ${resource.kind}`));
}

/** Complaints about an object in the version of the resource; `old` is what it was before an update. */
export function validateCustomObject(
  object: KubeObject,
  old: KubeObject | undefined,
  resource: Resource,
  subresource: string,
): readonly FieldError[] {
  const out: FieldError[] = [];
  validateType(object, resource, out);
  if (out.length > 0) return out;
  const { version } = resource.custom as Custom;
  const schema = schemaOfVersion(version);
  if (old === undefined)
    validateObjectMeta(object.metadata, resource.namespaced, dns1123SubdomainErrors, 'metadata', out);
  else validateObjectMetaUpdate(object.metadata, old.metadata, 'metadata', out);
  const isStatus = subresource === 'status';
  if (isStatus) {
    const status = schema.properties?.['status'];
    if (status !== undefined && object['status'] !== undefined)
      out.push(...validateBySchema(object['status'], status, old?.['status'], 'status'));
  } else out.push(...validateBySchema(object, schema, old));
  validateScale(object, version.subresources?.scale, isStatus, out);
  validateEmbedded(object, schema, out);
  validateListTypes(object, schema, out);
  askRules(object, old, schema, out);
  return out;
}

const STANDARD = new Set(['kubernetes', 'orphan', 'foregroundDeletion']);

/** What is said about new finalizers. Models generateWarningsFromObj. */
export function customObjectWarnings(object: KubeObject, old: KubeObject | undefined): readonly string[] {
  const added = (object.metadata.finalizers ?? []).filter(
    (name) => !old?.metadata.finalizers?.includes(name),
  );
  return added.toSorted().flatMap((name) => {
    const field = `metadata.finalizers: ${JSON.stringify(name)}: `;
    const advice = `prefer a domain-qualified finalizer name ${name.includes('.') ? 'including a path (/) ' : ''}to avoid accidental conflicts with other finalizer writers`;
    return [
      ...qualifiedNameErrors(name).map((error) => field + error),
      ...(name.includes('/') || STANDARD.has(name) ? [] : [field + advice]),
    ];
  });
}

/** Everything but the metadata: the generation counts its changes. */
const content = (object: KubeObject): JsonObject => ({ ...object, metadata: undefined });

/** What an update may change: the object itself not its status, a write of the status nothing else. Models strategy.go and status_strategy.go. */
export function preparedCustomObject(
  object: KubeObject,
  old: KubeObject | undefined,
  { subresources }: DefinitionVersion,
  subresource: string,
): KubeObject {
  const hasStatus = subresources?.status !== undefined;
  const { status, ...rest } = object as KubeObject & { readonly status?: unknown };
  const withStatus = (kept: unknown): KubeObject =>
    (kept === undefined ? rest : { ...rest, status: kept }) as KubeObject;
  const withGeneration = (next: KubeObject, generation: number | undefined): KubeObject =>
    next.metadata.generation === generation ? next : { ...next, metadata: { ...next.metadata, generation } };
  if (old === undefined) return withGeneration(hasStatus ? withStatus(undefined) : object, 1);
  const before = old.metadata.generation;
  if (subresource === 'status') {
    // Of the metadata only what the server notes by itself changes with the status.
    const { managedFields } = object.metadata;
    const metadata = managedFields === undefined ? old.metadata : { ...old.metadata, managedFields };
    return status === undefined ? { ...old, metadata, status: undefined } : { ...old, metadata, status };
  }
  const next = hasStatus ? withStatus(old['status']) : object;
  return withGeneration(next, jsonEqual(content(next), content(old)) ? before : (before ?? 0) + 1);
}
