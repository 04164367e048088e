/** Finds what an object uses that the simulator does not model. */
import { memoizeByIdentity } from '../../base/collections/memo.ts';
import { ownValue } from '../../base/lookup.ts';
import { LOCAL_PATH } from '../api/storage-class.ts';
import { isObject, type KubeObject } from '../json/value.ts';
import { type Schema, type SchemaType, schemaOf, schemaOfKind } from '../kinds/schema.ts';
import { INGRESS_NGINX_ANNOTATIONS, INGRESS_NGINX_PREFIX } from './network-fields.ts';
import { namesAt, type SupportRow } from './support.ts';
import { FIELD_SUPPORT, STORED_ONLY_KINDS } from './table.ts';

export interface Gap {
  /** A path such as `spec.template.spec.hostPID`, or `kind` if nothing acts on the whole object. */
  readonly field: string;
  /** Set if only this value of the field is not modelled. */
  readonly value?: string;
}

const PROVISIONERS: readonly unknown[] = [LOCAL_PATH, 'kubernetes.io/no-provisioner'];

const levelsOf = memoizeByIdentity((row: SupportRow) => ({
  modelled: new Set(namesAt(row, 'modelled')),
  noEffect: new Set(namesAt(row, 'noEffect')),
  notModelled: new Set(namesAt(row, 'notModelled')),
}));

/** Generated manifests spell out defaults such as `hostPID: false`, which ask for nothing. */
const isUsed = (value: unknown): boolean => (Array.isArray(value) ? value.length > 0 : Boolean(value));

const isExcepted = ({ exceptValues = {} }: SupportRow, name: string, value: unknown): boolean =>
  ownValue(exceptValues, name)?.some((excepted) => excepted === value) ?? false;

function visitValue(value: unknown, type: SchemaType, path: string, gaps: Gap[]): void {
  if (type.is === 'list' && Array.isArray(value))
    value.forEach((item, i) => visitValue(item, type.of, `${path}[${i}]`, gaps));
  else if (type.is === 'ref') visitObject(value, schemaOf(type.name), `${path}.`, gaps);
}

function visitObject(object: unknown, schema: Schema | undefined, prefix: string, gaps: Gap[]): void {
  const row = schema && FIELD_SUPPORT.get(schema.name);
  if (row === undefined || !isObject(object)) return;
  const { modelled, notModelled } = levelsOf(row);
  for (const [name, value] of Object.entries(object)) {
    const type = schema?.fields.get(name)?.type;
    if (notModelled.has(name) && isUsed(value)) gaps.push({ field: prefix + name });
    else if (isExcepted(row, name, value)) gaps.push({ field: prefix + name, value: String(value) });
    else if (type && typeof value === 'object' && modelled.has(name))
      visitValue(value, type, prefix + name, gaps);
  }
}

function annotationGaps({ metadata: { annotations = {} } }: KubeObject): readonly Gap[] {
  const { modelled, noEffect } = levelsOf(INGRESS_NGINX_ANNOTATIONS);
  return Object.entries(annotations).flatMap(([key, value]) => {
    if (!key.startsWith(INGRESS_NGINX_PREFIX)) return [];
    const name = key.slice(INGRESS_NGINX_PREFIX.length);
    const field = `metadata.annotations[${key}]`;
    if (isExcepted(INGRESS_NGINX_ANNOTATIONS, name, value.toUpperCase())) return [{ field, value }];
    return modelled.has(name) || noEffect.has(name) ? [] : [{ field }];
  });
}

export function gapsOf(object: KubeObject): readonly Gap[] {
  const { apiVersion, kind } = object;
  const schema = schemaOfKind(apiVersion, kind);
  if (schema === undefined) return [];
  if (STORED_ONLY_KINDS.has(kind)) return [{ field: 'kind', value: kind }];
  const gaps: Gap[] = kind === 'Ingress' ? [...annotationGaps(object)] : [];
  if (kind === 'StorageClass' && !PROVISIONERS.includes(object['provisioner']))
    gaps.push({ field: 'provisioner', value: String(object['provisioner']) });
  visitObject(object, schema, '', gaps);
  return gaps;
}

export const hasGaps = (object: KubeObject | undefined): boolean =>
  object !== undefined && gapsOf(object).length > 0;

/** `spec.hostPID`, `spec.volumeMode=Block` or `CSIDriver`. */
export function gapName({ field, value }: Gap): string {
  if (value === undefined) return field;
  return field === 'kind' ? value : `${field}=${value}`;
}
