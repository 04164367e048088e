/** Types of fields: what an index was told, and what it makes of fields that it has not seen before. Models index/mapper/DynamicFieldsBuilder. */
import { lookupTable, ownValue, setOwnValue } from '../../../../../base/lookup.ts';
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';
import { parseTimeUs } from '../../../../../kube/notation/time.ts';
import { patternOf } from './analysis.ts';
import { type Leaf, leavesOf } from './fields.ts';

export type FieldType = 'text' | 'keyword' | 'long' | 'double' | 'boolean' | 'date';

export interface Field {
  readonly type: FieldType;
  /** Longer texts are kept, and not found by this field. */
  readonly ignoreAbove?: number;
  /** The path in the document where it is another one than its name: `message` of `message.keyword`. */
  readonly from?: string;
}

/** Fields by their whole names, `kubernetes.pod.name`. */
export type Mapping = Readonly<Record<string, Field>>;

export interface DynamicTemplate {
  /** `string`, `long` …, or `*`. */
  readonly kind: string;
  readonly path: string;
  readonly field: JsonObject;
}

export interface MappingRules {
  readonly mapping: Mapping;
  readonly templates: readonly DynamicTemplate[];
}

export const NO_RULES: MappingRules = { mapping: {}, templates: [] };

/** `index.mapping.total_fields.limit` */
const FIELDS_MAX = 1000;

/** Types that are found in the same way here. */
const ALIKE: Readonly<Record<string, FieldType>> = lookupTable({
  text: 'text',
  match_only_text: 'text',
  keyword: 'keyword',
  constant_keyword: 'keyword',
  wildcard: 'keyword',
  ip: 'keyword',
  long: 'long',
  integer: 'long',
  short: 'long',
  byte: 'long',
  double: 'double',
  float: 'double',
  half_float: 'double',
  scaled_float: 'double',
  boolean: 'boolean',
  date: 'date',
});

/** Says what is wrong with a mapping, in Elasticsearch's words. */
export class MappingProblem extends Error {
  readonly type: string;
  constructor(message: string, type = 'mapper_parsing_exception') {
    super(message);
    this.type = type;
  }
}

function addField(name: string, told: unknown, into: Record<string, Field>): void {
  if (!isObject(told))
    throw new MappingProblem(
      `Expected map for property [fields] on field [${name}] but got a class java.lang.String`,
    );
  const inner = told['properties'];
  const word = told['type'] ?? (inner === undefined ? undefined : 'object');
  if (word === undefined) throw new MappingProblem(`No type specified for field [${name}]`);
  if (word === 'object' || word === 'nested') {
    for (const [below, field] of Object.entries(isObject(inner) ? inner : {}))
      addField(`${name}.${below}`, field, into);
    return;
  }
  const type = ALIKE[String(word)];
  if (type === undefined)
    throw new MappingProblem(`No handler for type [${String(word)}] declared on field [${name}]`);
  const limit = told['ignore_above'];
  into[name] = { type, ...(typeof limit === 'number' ? { ignoreAbove: limit } : {}) };
  const more = told['fields'];
  for (const [below, field] of Object.entries(isObject(more) ? more : {})) {
    const own: Record<string, Field> = {};
    addField(`${name}.${below}`, field, own);
    for (const [path, each] of Object.entries(own)) into[path] = { ...each, from: name };
  }
}

/** The `mappings` of a template or of a new index. */
export function readMappings(mappings: unknown): MappingRules {
  if (!isObject(mappings)) return NO_RULES;
  const mapping: Record<string, Field> = {};
  const { properties, dynamic_templates: templates } = mappings as Record<string, unknown>;
  for (const [name, field] of Object.entries(isObject(properties) ? properties : {}))
    addField(name, field, mapping);
  const rules = (Array.isArray(templates) ? templates : []).flatMap((named: unknown) =>
    Object.values(isObject(named) ? named : {}).flatMap((rule) => {
      if (!isObject(rule) || !isObject(rule['mapping'])) return [];
      const path = rule['path_match'] ?? rule['match'] ?? '*';
      return [
        { kind: String(rule['match_mapping_type'] ?? '*'), path: String(path), field: rule['mapping'] },
      ];
    }),
  );
  return { mapping, templates: rules };
}

/** `2026-12-24`, with a time or without: what `strict_date_optional_time` takes. */
const DATE = /^\d{4}-\d\d-\d\d(?:T\d\d(?::\d\d(?::\d\d(?:[.,]\d{1,9})?)?)?(?:Z|[+-]\d\d:?\d\d)?)?$/;

/** Milliseconds since 1970, or undefined. Numbers are that already. */
export function dateOf(value: Leaf): number | undefined {
  if (typeof value === 'number') return value;
  if (typeof value === 'boolean') return undefined;
  if (!DATE.test(value)) return /^-?\d{1,16}$/.test(value) ? Number(value) : undefined;
  const [day = '', clock = ''] = value.replace(',', '.').split('T');
  const [, time = '', zone = ''] = /^([\d:.]*)(.*)$/.exec(clock) ?? [];
  const whole = `${time}${'00:00:00'.slice(time.length)}`;
  const atUs = parseTimeUs(`${day}T${time.length >= 8 ? time : whole}${zone || 'Z'}`);
  return atUs === undefined ? undefined : Math.floor(atUs / 1000);
}

/** What kind of value it is, in the words of `match_mapping_type`. */
function kindOf(value: Leaf): string {
  if (typeof value === 'boolean') return 'boolean';
  if (typeof value === 'number') return Number.isInteger(value) ? 'long' : 'double';
  return DATE.test(value) ? 'date' : 'string';
}

const USUAL: Readonly<Record<string, JsonObject>> = lookupTable({
  boolean: { type: 'boolean' },
  long: { type: 'long' },
  double: { type: 'float' },
  date: { type: 'date' },
  string: { type: 'text', fields: { keyword: { type: 'keyword', ignore_above: 256 } } },
});

/** Fields that a document brings along; the same mapping when all of them are known. */
export function mappingWith({ mapping, templates }: MappingRules, source: JsonObject): Mapping {
  let added: Record<string, Field> | undefined;
  for (const [path, value] of leavesOf(source)) {
    if (Object.hasOwn(mapping, path) || (added !== undefined && Object.hasOwn(added, path))) continue;
    added ??= {};
    const kind = kindOf(value);
    const name = path.slice(path.lastIndexOf('.') + 1);
    const rule = templates.find((one) => {
      const pattern = patternOf(one.path);
      return (one.kind === '*' || one.kind === kind) && (pattern.test(path) || pattern.test(name));
    });
    addField(path, rule?.field ?? USUAL[kind], added);
  }
  if (added === undefined) return mapping;
  const next = { ...mapping, ...added };
  const count = Object.keys(next).length;
  if (count > FIELDS_MAX)
    throw new MappingProblem(
      `Limit of total fields [${FIELDS_MAX}] has been exceeded while adding new fields [${Object.keys(added).length}]`,
      'illegal_argument_exception',
    );
  return next;
}

/** A value as a field keeps it: a text, or a number for dates and figures. Undefined: it is none of that type. */
export function valueFor({ type, ignoreAbove }: Field, value: Leaf): string | number | undefined {
  switch (type) {
    case 'text':
      return String(value);
    case 'keyword': {
      const text = String(value);
      return ignoreAbove !== undefined && text.length > ignoreAbove ? undefined : text;
    }
    case 'boolean':
      return value === true || value === 'true'
        ? 'true'
        : value === false || value === 'false'
          ? 'false'
          : undefined;
    case 'date':
      return dateOf(value);
    default: {
      const figure = typeof value === 'boolean' || value === '' ? Number.NaN : Number(value);
      if (Number.isNaN(figure)) return undefined;
      return type === 'long' ? Math.trunc(figure) : figure;
    }
  }
}

/** Why an index cannot take a document, or undefined. */
export function problemOf(mapping: Mapping, source: JsonObject): string | undefined {
  for (const [path, value] of leavesOf(source)) {
    const field = ownValue(mapping, path);
    if (field === undefined || field.type === 'text' || field.type === 'keyword') continue;
    if (valueFor(field, value) === undefined)
      return `failed to parse field [${path}] of type [${field.type}] in document. Preview of field's value: '${String(value)}'`;
  }
  return undefined;
}

/** As `GET /_mapping` shows it. */
export function mappingJson(mapping: Mapping): JsonObject {
  const root: Record<string, unknown> = {};
  for (const [name, { type, ignoreAbove, from }] of Object.entries(mapping)) {
    const path = (from ?? name).split('.');
    let place = root;
    path.forEach((word, i) => {
      const properties = (place['properties'] ??= {}) as Record<string, Record<string, unknown>>;
      place = ownValue(properties, word) ?? setOwnValue(properties, word, {});
      if (i < path.length - 1) return;
      const shown = {
        type: type === 'double' ? 'float' : type,
        ...(ignoreAbove === undefined ? {} : { ignore_above: ignoreAbove }),
      };
      if (from === undefined) Object.assign(place, shown);
      else place['fields'] = { ...(place['fields'] as object), [name.slice(from.length + 1)]: shown };
    });
  }
  return root;
}
