/** The types that expressions see behind a schema, with how large values can get. Models apiserver pkg/cel/common/schemas.go. */
import { lookupTable } from '../../../base/lookup.ts';
import type { ObjectField, Type } from '../cel/types.ts';
import { additionalOf, itemsOf, type JsonSchema } from './definition.ts';

/** The largest request that the server takes: no value can be longer. */
const REQUEST_BYTES = 3 * 1024 * 1024;
const TIME_BYTES = 32;
const DATE_BYTES = 12;

const RESERVED: ReadonlySet<string> = new Set(
  'true false null in as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
);
const ESCAPES: Readonly<Record<string, string>> = lookupTable({
  __: '__underscores__',
  '.': '__dot__',
  '-': '__dash__',
  '/': '__slash__',
});

/** A field's name as expressions write it; undefined when they cannot. */
export function escapedName(name: string): string | undefined {
  if (!/^[a-zA-Z_./-][\w./-]*$/.test(name)) return undefined;
  return RESERVED.has(name) ? `__${name}__` : name.replace(/__|[./-]/g, (sign) => ESCAPES[sign] ?? sign);
}

function textType(schema: JsonSchema): Type {
  const { format, maxLength, enum: values } = schema;
  if (format === 'duration') return { is: 'duration', max: TIME_BYTES, minBytes: 3 };
  if (format === 'date-time') return { is: 'timestamp', max: TIME_BYTES, minBytes: 21 };
  if (format === 'date') return { is: 'timestamp', max: DATE_BYTES, minBytes: DATE_BYTES };
  const longest = values?.length
    ? Math.max(...values.map((value) => String(value).length))
    : REQUEST_BYTES - 2;
  if (format === 'byte') return { is: 'bytes', max: maxLength ?? REQUEST_BYTES - 2, minBytes: 2 };
  return { is: 'string', max: maxLength === undefined ? longest : maxLength * 4, minBytes: 2 };
}

const NAME: JsonSchema = { type: 'string' };
const METADATA: JsonSchema = { type: 'object', properties: { name: NAME, generateName: NAME } };

function objectType(schema: JsonSchema, name: string, isResource: boolean): Type {
  const properties = isResource
    ? { ...schema.properties, kind: NAME, apiVersion: NAME, metadata: METADATA }
    : (schema.properties ?? {});
  const fields = new Map<string, ObjectField>();
  let minBytes = 2;
  for (const [field, inner] of Object.entries(properties)) {
    const escaped = escapedName(field);
    const type = typeOfSchema(inner, `${name}.${escaped ?? field}`);
    if (type === undefined) continue;
    if (escaped !== undefined) fields.set(escaped, { name: field, type });
    if (schema.required?.includes(field) && inner.default === undefined)
      minBytes += field.length + (type.minBytes ?? 1) + 4;
  }
  return { is: 'object', name, fields, minBytes, max: 0 };
}

/** Undefined for what expressions cannot look into. `isResource`: it has metadata, of which the names can be asked for. */
export function typeOfSchema(
  schema: JsonSchema,
  name: string,
  isResource = schema['x-kubernetes-embedded-resource'] === true,
): Type | undefined {
  if (schema['x-kubernetes-int-or-string'] === true)
    return { is: 'dyn', max: (schema.maxLength ?? REQUEST_BYTES / 4) * 4, minBytes: 1 };
  switch (schema.type) {
    case 'array': {
      const items = itemsOf(schema);
      const of = items && typeOfSchema(items, `${name}.@idx`);
      const most = Math.floor((REQUEST_BYTES - 2) / ((of?.minBytes ?? 1) + 1));
      return of && { is: 'list', of, max: schema.maxItems ?? most, minBytes: 2 };
    }
    case 'object': {
      const rest = additionalOf(schema);
      if (rest === undefined) return objectType(schema, name, isResource);
      const of = typeOfSchema(rest, `${name}.@elem`);
      const most = Math.floor((REQUEST_BYTES - 2) / ((of?.minBytes ?? 1) + 6));
      return of && { is: 'map', key: { is: 'string' }, of, max: schema.maxProperties ?? most, minBytes: 2 };
    }
    case 'string':
      return textType(schema);
    case 'boolean':
      return { is: 'bool', max: 0, minBytes: 4 };
    case 'number':
      return { is: 'double', max: 0, minBytes: 1 };
    case 'integer':
      return { is: 'int', max: 0, minBytes: 1 };
    default:
      return undefined;
  }
}
