/** What server-side apply needs to know of a type: which containers are one value, and by what elements of lists are told apart. Models the schemas of structured-merge-diff, as managedfields make them of OpenAPI. */
import { lookupTable, ownValue } from '../../../base/lookup.ts';
import type { JsonSchema } from '../../schema/custom-resources/definition.ts';
import { additionalOf, itemsOf } from '../../schema/custom-resources/definition.ts';
import {
  schemaOf,
  schemaOfKind,
  type Schema,
  type SchemaField,
  type SchemaType,
} from '../../kinds/schema.ts';

export type Shape =
  | { readonly is: 'scalar'; readonly type: 'string' | 'number' | 'boolean' | 'any' }
  | {
      readonly is: 'list';
      readonly mode: 'atomic' | 'set' | 'map';
      readonly keys: readonly string[];
      /** What a key is that an element leaves out; undefined for one that has no default. */
      readonly defaultOf: (key: string) => unknown;
      readonly of: () => Shape;
    }
  | {
      readonly is: 'map';
      readonly isAtomic: boolean;
      /** Undefined for a field that there is not. */
      readonly fieldOf: (name: string) => Shape | undefined;
      /** Whether the type itself has a field of that name. */
      readonly names: (name: string) => boolean;
    }
  /** Nothing is known: lists are one value, maps are not. */
  | { readonly is: 'any' };

export const ANY: Shape = { is: 'any' };

const scalar = (type: Extract<Shape, { is: 'scalar' }>['type']): Shape => ({ is: 'scalar', type });
const NEVER = () => false;

const SCALARS: Readonly<Record<string, Shape>> = lookupTable({
  string: scalar('string'),
  bytes: scalar('string'),
  int32: scalar('number'),
  int64: scalar('number'),
  number: scalar('number'),
  boolean: scalar('boolean'),
  time: scalar('any'),
  microTime: scalar('any'),
  quantity: scalar('any'),
  intOrString: scalar('any'),
  any: ANY,
});

const shapes = new WeakMap<Schema, Shape>();

function shapeOfSchema(schema: Schema, isAtomic = schema.atomic): Shape {
  const known = isAtomic === schema.atomic ? shapes.get(schema) : undefined;
  if (known !== undefined) return known;
  const fields = new Map<string, Shape>();
  const shape: Shape = {
    is: 'map',
    isAtomic,
    names: (name) => schema.fields.has(name),
    fieldOf: (name) => {
      const field = schema.fields.get(name);
      if (field === undefined) return undefined;
      const found = fields.get(name) ?? shapeOfField(field);
      fields.set(name, found);
      return found;
    },
  };
  if (isAtomic === schema.atomic) shapes.set(schema, shape);
  return shape;
}

/** A key that has to be there is empty where it is not; the protocol of a port is TCP. */
function defaultOfKey(of: SchemaType, key: string): unknown {
  const field = of.is === 'ref' ? schemaOf(of.name)?.fields.get(key) : undefined;
  if (key === 'protocol') return 'TCP';
  if (!field?.isRequired) return undefined;
  return field.type.is === 'string' ? '' : 0;
}

function listOf(of: SchemaType, field: SchemaField | undefined): Shape {
  const { listType, mapKeys, patchMerge, mergeKey } = field ?? {};
  // Lists that say nothing merge as strategic patches merge them.
  const byPatch = patchMerge ? (mergeKey === undefined ? 'set' : 'map') : 'atomic';
  return {
    is: 'list',
    mode: listType ?? byPatch,
    keys: mapKeys ?? (mergeKey === undefined ? [] : [mergeKey]),
    defaultOf: (key) => defaultOfKey(of, key),
    of: () => shapeOfType(of),
  };
}

function shapeOfType(type: SchemaType, field?: SchemaField): Shape {
  if (type.is === 'list') return listOf(type.of, field);
  const isAtomic = field?.listType === 'atomic';
  if (type.is === 'map') return { is: 'map', isAtomic, names: NEVER, fieldOf: () => shapeOfType(type.of) };
  if (type.is !== 'ref') return SCALARS[type.is] ?? ANY;
  const schema = schemaOf(type.name);
  if (schema === undefined) return ANY;
  return shapeOfSchema(schema, isAtomic || schema.atomic);
}

const shapeOfField = (field: SchemaField): Shape => shapeOfType(field.type, field);

/** Of a built-in kind; undefined for others. */
export function shapeOfKind(apiVersion: string, kind: string): Shape | undefined {
  const schema = schemaOfKind(apiVersion, kind);
  return schema === undefined ? undefined : shapeOfSchema(schema);
}

const customScalars: Readonly<Record<string, Shape>> = lookupTable({
  string: scalar('string'),
  integer: scalar('number'),
  number: scalar('number'),
  boolean: scalar('boolean'),
});

function shapeOfCustom(schema: JsonSchema): Shape {
  if (schema['x-kubernetes-int-or-string']) return scalar('any');
  if (schema.type === 'array') {
    const items = itemsOf(schema) ?? {};
    const mode = schema['x-kubernetes-list-type'];
    return {
      is: 'list',
      mode: mode === 'map' || mode === 'set' ? mode : 'atomic',
      keys: schema['x-kubernetes-list-map-keys'] ?? [],
      defaultOf: (key) => ownValue(items.properties, key)?.default,
      of: () => shapeOfCustom(items),
    };
  }
  if (schema.type !== 'object') return ownValue(customScalars, schema.type ?? '') ?? ANY;
  const additional = additionalOf(schema);
  const isOpen =
    schema['x-kubernetes-preserve-unknown-fields'] === true ||
    schema.additionalProperties === true ||
    (additional === undefined && schema.properties === undefined);
  return {
    is: 'map',
    isAtomic: schema['x-kubernetes-map-type'] === 'atomic',
    names: (name) => schema.properties !== undefined && Object.hasOwn(schema.properties, name),
    fieldOf: (name) => {
      const own = ownValue(schema.properties, name) ?? additional;
      return own === undefined ? (isOpen ? ANY : undefined) : shapeOfCustom(own);
    },
  };
}

const META = shapeOfKind('v1', 'ConfigMap');

/** Of a custom kind by its schema; metadata is that of all objects. */
export function shapeOfDefinition(schema: JsonSchema): Shape {
  const own = shapeOfCustom({ ...schema, type: 'object' });
  if (own.is !== 'map' || META?.is !== 'map') return own;
  const shared = new Set(['apiVersion', 'kind', 'metadata']);
  return {
    ...own,
    names: (name) => shared.has(name) || own.names(name),
    fieldOf: (name) => (shared.has(name) ? META.fieldOf(name) : own.fieldOf(name)),
  };
}
