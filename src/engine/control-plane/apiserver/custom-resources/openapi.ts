/** Schemas of custom resources as OpenAPI documents show them. Models pkg/controller/openapi/builder. */
import type { JsonSchema } from '../../../../kube/schema/custom-resources/definition.ts';
import { schemaOfVersion } from '../../../../kube/schema/custom-resources/definition.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { isObject } from '../../../../kube/json/value.ts';
import { type SchemaDialect, schemasNamed } from '../openapi-schemas.ts';

type Json = Readonly<Record<string, unknown>>;

const META = 'io.k8s.apimachinery.pkg.apis.meta.v1';
/** A built-in kind whose own three fields say what they say everywhere. */
const ANY_KIND = 'core/v1.ConfigMap';
const ANY_KIND_NAME = 'io.k8s.api.core.v1.ConfigMap';
/** What the old form has no words for. */
const NOT_IN_V2 = new Set(['default', 'nullable', 'oneOf', 'anyOf', 'allOf', 'not']);

/** `example.com`, `v1`, `App` → `com.example.v1.App`. */
const nameOf = ({ group, version }: Resource, kind: string) =>
  [...group.split('.').reverse(), version, kind].join('.');

function inForm(value: unknown, form: SchemaDialect): unknown {
  if (form === 'v3') return value;
  if (Array.isArray(value)) return (value as readonly unknown[]).map((item) => inForm(item, form));
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([word]) => !NOT_IN_V2.has(word))
      .map(([word, inner]) => [word, inForm(inner, form)]),
  );
}

/** `x-kubernetes-selectable-fields`, where there are any. */
function selectable({ custom }: Resource): Json {
  const fields = custom?.version.selectableFields ?? [];
  return fields.length === 0
    ? {}
    : { 'x-kubernetes-selectable-fields': fields.map(({ jsonPath }) => ({ fieldPath: jsonPath.slice(1) })) };
}

function kindSchema(resource: Resource, schema: JsonSchema, common: Json, form: SchemaDialect): Json {
  const { group, version, kind } = resource;
  return {
    ...(inForm(schema, form) as Json),
    properties: { ...(inForm(schema.properties ?? {}, form) as Json), ...common },
    'x-kubernetes-group-version-kind': [{ group, kind, version }],
    ...selectable(resource),
  };
}

function listSchema(resource: Resource, common: Json, root: string, form: SchemaDialect): Json {
  const { group, version, kind } = resource;
  const { apiVersion, kind: kindField } = common;
  const of = { $ref: `${root}/${nameOf(resource, kind)}` };
  const meta = { $ref: `${root}/${META}.ListMeta` };
  return {
    description: `${kind}List is a list of ${kind}`,
    type: 'object',
    required: ['items'],
    properties: {
      apiVersion,
      items: { description: `List of ${resource.plural}.`, type: 'array', items: of },
      kind: kindField,
      metadata: form === 'v3' ? { allOf: [meta] } : meta,
    },
    'x-kubernetes-group-version-kind': [{ group, kind: `${kind}List`, version }],
  };
}

/** The schemas of all custom resources among those served, and what they refer to. */
export function customSchemas(served: readonly Resource[], form: SchemaDialect): Json {
  const custom = served.filter((resource) => resource.custom !== undefined);
  if (custom.length === 0) return {};
  const { [ANY_KIND_NAME]: any, ...rest } = schemasNamed([ANY_KIND, 'meta/v1.ListMeta'], form) as Readonly<
    Record<string, { readonly properties?: Json }>
  >;
  const { apiVersion, kind, metadata } = any?.properties ?? {};
  // A default has no place beside what every object has.
  const { default: _, ...plainMetadata } = metadata as Json;
  const common = { apiVersion, kind, metadata: plainMetadata };
  const root = form === 'v3' ? '#/components/schemas' : '#/definitions';
  const own = custom.flatMap((resource) => {
    const version = (resource.custom as NonNullable<Resource['custom']>).version;
    return [
      [
        nameOf(resource, resource.kind),
        kindSchema(resource, schemaOfVersion(version), common, form),
      ] as const,
      [nameOf(resource, `${resource.kind}List`), listSchema(resource, common, root, form)] as const,
    ];
  });
  return { ...rest, ...Object.fromEntries(own) };
}
