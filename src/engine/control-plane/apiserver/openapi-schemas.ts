/** Schemas of OpenAPI v3 and v2, made from the tables of kinds and from what Kubernetes says about its types. Models kube-openapi pkg/builder3 and pkg/common. */
import { lookupTable } from '../../../base/lookup.ts';
import type { TypeDescription } from '../../../kube/kinds/descriptions.ts';
import { type Resource, resources } from '../../../kube/kinds/kinds.ts';
import { readDescriptions } from '../../../kube/kinds/read-descriptions.ts';
import {
  schemaOf,
  schemaOfKind,
  type Schema,
  type SchemaField,
  type SchemaType,
} from '../../../kube/kinds/schema.ts';
import { apiVersionOf } from '../../../kube/json/value.ts';

/** The two forms differ in where schemas stand, in what may stand beside a reference, and in that the old one knows no defaults. */
export type SchemaDialect = 'v3' | 'v2';
type Json = Readonly<Record<string, unknown>>;
/** Takes the name of every type that a schema refers to. */
type Name = (name: string) => void;

const ROOTS = { v3: '#/components/schemas', v2: '#/definitions' } as const;
const NOTHING: TypeDescription = { text: '', fields: {} };

const INLINE: Readonly<Record<string, Json>> = lookupTable({
  string: { type: 'string' },
  int32: { type: 'integer', format: 'int32' },
  int64: { type: 'integer', format: 'int64' },
  number: { type: 'number', format: 'double' },
  boolean: { type: 'boolean' },
  bytes: { type: 'string', format: 'byte' },
});
/** Scalars that have a schema of their own. */
const NAMED: Readonly<Record<string, string>> = lookupTable({
  time: 'meta/v1.Time',
  microTime: 'meta/v1.MicroTime',
  quantity: 'api/resource.Quantity',
  intOrString: 'util/intstr.IntOrString',
});
const SPECIAL: Readonly<Record<SchemaDialect, Readonly<Record<string, Json>>>> = {
  v3: {
    'meta/v1.Time': { type: 'string', format: 'date-time' },
    'meta/v1.MicroTime': { type: 'string', format: 'date-time' },
    'api/resource.Quantity': { oneOf: [{ type: 'string' }, { type: 'number' }] },
    'util/intstr.IntOrString': { oneOf: [{ type: 'integer' }, { type: 'string' }], format: 'int-or-string' },
  },
  v2: {
    'meta/v1.Time': { type: 'string', format: 'date-time' },
    'meta/v1.MicroTime': { type: 'string', format: 'date-time' },
    'api/resource.Quantity': { type: 'string' },
    'util/intstr.IntOrString': { type: 'string', format: 'int-or-string' },
  },
};
/** Types that are any JSON have no schema to speak of; those of Kubernetes' own that are not looked into are objects. */
const schemaOfAny = (name: string): Json =>
  name.startsWith('apiextensions/v1.JSON') ? {} : { type: 'object' };
/** What the elements of lists and maps are when nothing is given. */
const ZEROS: Readonly<Record<string, unknown>> = lookupTable({
  string: '',
  int32: 0,
  int64: 0,
  boolean: false,
  ref: {},
});

const MACHINERY = 'io.k8s.apimachinery.pkg';
/** Where Go keeps types that are not in k8s.io/api, by the group in their short names. */
const PACKAGES: Readonly<Record<string, string>> = lookupTable({
  meta: `${MACHINERY}.apis.meta`,
  api: `${MACHINERY}.api`,
  util: `${MACHINERY}.util`,
  pkg: MACHINERY,
  apiextensions: 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions',
  apiregistration: 'io.k8s.kube-aggregator.pkg.apis.apiregistration',
});

/** `apps/v1.Deployment` → `io.k8s.api.apps.v1.Deployment`. */
function publicName(name: string): string {
  const [group = '', rest = ''] = name.split('/');
  return `${PACKAGES[group] ?? `io.k8s.api.${group}`}.${rest}`;
}

function describe(name: string): TypeDescription {
  const { types } = readDescriptions();
  return Object.hasOwn(types, name) ? (types[name] as TypeDescription) : NOTHING;
}

const described = (text: string | undefined): Json => (text ? { description: text } : {});

/** A reference; what is said beside it has to stand around it in v3. */
function reference(name: string, beside: Json, form: SchemaDialect, tell: Name): Json {
  tell(name);
  const ref = { $ref: `${ROOTS[form]}/${publicName(name)}` };
  if (form === 'v2') return { ...beside, ...ref };
  return Object.keys(beside).length === 0 ? ref : { ...beside, allOf: [ref] };
}

/** The schema of a value; `beside` is what its field says of it, `values` are the strings that there are. */
function valueSchema(
  type: SchemaType,
  beside: Json,
  { anyType, values }: { readonly anyType?: string; readonly values?: readonly string[] },
  form: SchemaDialect,
  tell: Name,
): Json {
  if (type.is === 'list' || type.is === 'map') {
    const zero = ZEROS[type.of.is];
    const inner = zero === undefined || form === 'v2' ? {} : { default: zero };
    const of = valueSchema(type.of, inner, { anyType, values }, form, tell);
    return type.is === 'list'
      ? { ...beside, type: 'array', items: of }
      : { ...beside, type: 'object', additionalProperties: of };
  }
  const name = type.is === 'ref' ? type.name : type.is === 'any' ? anyType : NAMED[type.is];
  if (name !== undefined) return reference(name, beside, form, tell);
  return { ...beside, ...(INLINE[type.is] ?? { type: 'object' }), ...(values ? { enum: values } : {}) };
}

/** How a field merges when it is patched or applied. */
function mergeWords({ type, ...field }: SchemaField, mapType: string | undefined): Json {
  const strategy = [
    field.patchMerge === true ? 'merge' : '',
    field.patchReplace === true ? 'replace' : '',
    field.patchRetainKeys === true ? 'retainKeys' : '',
  ].filter((word) => word !== '');
  const isList = type.is === 'list' || type.is === 'bytes';
  return {
    ...(field.mapKeys === undefined ? {} : { 'x-kubernetes-list-map-keys': field.mapKeys }),
    ...(isList && field.listType !== undefined ? { 'x-kubernetes-list-type': field.listType } : {}),
    ...(mapType === undefined ? {} : { 'x-kubernetes-map-type': mapType }),
    ...(field.mergeKey === undefined ? {} : { 'x-kubernetes-patch-merge-key': field.mergeKey }),
    ...(strategy.length === 0 ? {} : { 'x-kubernetes-patch-strategy': strategy.join(',') }),
  };
}

/** The schemas of types by their short names, and of everything that these name. */
export function schemasNamed(names: readonly string[], form: SchemaDialect): Json {
  return withNamed({}, new Set(names), form);
}

function objectSchema(schema: Schema, form: SchemaDialect, tell: Name): Json {
  const { text, fields, values, required, defaults, anyTypes, mapTypes, unions } = describe(schema.name);
  const properties = [...schema.fields.values()].map((field) => {
    const { name, type } = field;
    const fallback = form === 'v3' ? defaults?.[name] : undefined;
    const beside = { ...described(fields[name]), ...(fallback === undefined ? {} : { default: fallback }) };
    const hints = { anyType: anyTypes?.[name], values: values?.[name] };
    const value = valueSchema(type, beside, hints, form, tell);
    return [name, { ...value, ...mergeWords(field, mapTypes?.[name]) }] as const;
  });
  return {
    ...described(text),
    type: 'object',
    ...(required === undefined ? {} : { required }),
    properties: Object.fromEntries(properties),
    ...(schema.atomic ? { 'x-kubernetes-map-type': 'atomic' } : {}),
    ...(unions === undefined ? {} : { 'x-kubernetes-unions': unions }),
  };
}

/** Lists of a kind are all alike. */
function listOf(name: string): Schema {
  const fields: readonly SchemaField[] = [
    { name: 'apiVersion', type: { is: 'string' }, isRequired: false },
    { name: 'items', type: { is: 'list', of: { is: 'ref', name } }, isRequired: true },
    { name: 'kind', type: { is: 'string' }, isRequired: false },
    { name: 'metadata', type: { is: 'ref', name: 'meta/v1.ListMeta' }, isRequired: false },
  ];
  return {
    name: `${name}List`,
    fields: new Map(fields.map((field) => [field.name, field])),
    atomic: false,
  };
}

interface Kind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

/** Kinds by the short names of their schemas. */
const kinds = new Map<string, Kind>();
function kindOf(name: string): Kind | undefined {
  if (kinds.size === 0)
    for (const { group, version, kind, subresources = [] } of resources)
      for (const served of [{ group, version, kind }, ...subresources]) {
        const schema = schemaOfKind(apiVersionOf(served.group, served.version), served.kind);
        if (schema !== undefined) kinds.set(schema.name, served);
      }
  return kinds.get(name);
}

function kindSchema(schema: Schema, kind: Kind | undefined, form: SchemaDialect, tell: Name): Json {
  const object = objectSchema(schema, form, tell);
  if (kind === undefined) return object;
  const { group, version, kind: name } = kind;
  return { ...object, 'x-kubernetes-group-version-kind': [{ group, version, kind: name }] };
}

/** The schemas of all kinds of a version, of their lists and subresources, and of everything that these name. */
export function schemasOf(served: readonly Resource[], form: SchemaDialect): Json {
  const schemas: Record<string, Json> = {};
  const named = new Set<string>();
  const tell: Name = (name) => void named.add(name);
  for (const resource of served) {
    const { group, version, kind, subresources = [], verbs } = resource;
    for (const own of [resource, ...subresources]) {
      const schema = schemaOfKind(apiVersionOf(own.group, own.version), own.kind);
      if (schema !== undefined) tell(schema.name);
    }
    const schema = schemaOfKind(apiVersionOf(group, version), kind);
    if (schema === undefined || !verbs.includes('list')) continue;
    const list = listOf(schema.name);
    schemas[publicName(list.name)] = kindSchema(list, { group, version, kind: `${kind}List` }, form, tell);
  }
  return withNamed(schemas, named, form);
}

function withNamed(schemas: Record<string, Json>, named: Set<string>, form: SchemaDialect): Json {
  const tell: Name = (name) => void named.add(name);
  // A set may grow while it is walked: what a schema names is looked at in its turn.
  for (const name of named) {
    const schema = schemaOf(name);
    schemas[publicName(name)] =
      schema === undefined
        ? { ...described(describe(name).text), ...(SPECIAL[form][name] ?? schemaOfAny(name)) }
        : kindSchema(schema, kindOf(name), form, tell);
  }
  return schemas;
}
