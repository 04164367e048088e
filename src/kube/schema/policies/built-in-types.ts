/** Types that expressions see behind the schemas of built-in kinds. Models apiserver pkg/cel/common/schemas.go over pkg/cel/openapi/resolver. */
import { BOOL, DYN, INT, type ObjectField, STRING, type Type } from '../cel/types.ts';
import { escapedName } from '../custom-resources/rule-types.ts';
import { type ScalarName, schemaOf, schemaOfKind, type SchemaType } from '../../kinds/schema.ts';

const NO_FIELDS: Type = { is: 'object', name: 'object', fields: new Map() };

/** Quantities have no single type in their schema, so upstream hides fields that hold them. */
const SCALARS: Readonly<Record<ScalarName, Type | undefined>> = {
  string: STRING,
  int32: INT,
  int64: INT,
  number: { is: 'double' },
  boolean: BOOL,
  time: { is: 'timestamp' },
  microTime: { is: 'timestamp' },
  quantity: undefined,
  intOrString: DYN,
  bytes: { is: 'bytes' },
  any: NO_FIELDS,
};

/** By the name of their schema. A type that holds itself is seen as an empty object there. */
const types = new Map<string, Type>();

/** The type of a schema by its short name, `core/v1.PodSpec`. */
export function typeNamed(name: string): Type {
  const known = types.get(name);
  if (known !== undefined) return known;
  const schema = schemaOf(name);
  if (schema === undefined) return NO_FIELDS;
  types.set(name, NO_FIELDS);
  const fields = new Map<string, ObjectField>();
  for (const field of schema.fields.values()) {
    const escaped = escapedName(field.name);
    const type = typeOf(field.type);
    if (escaped !== undefined && type !== undefined) fields.set(escaped, { name: field.name, type });
  }
  const type: Type = { is: 'object', name, fields };
  types.set(name, type);
  return type;
}

/** Undefined for what expressions cannot look into. */
function typeOf(type: SchemaType): Type | undefined {
  if (type.is === 'ref') return typeNamed(type.name);
  if (type.is !== 'list' && type.is !== 'map') return SCALARS[type.is];
  const of = typeOf(type.of);
  if (of === undefined) return undefined;
  return type.is === 'list' ? { is: 'list', of } : { is: 'map', key: STRING, of };
}

/** The type of a built-in kind, undefined for others. */
export function typeOfKind(apiVersion: string, kind: string): Type | undefined {
  const schema = schemaOfKind(apiVersion, kind);
  return schema && typeNamed(schema.name);
}
