/** What `kubectl explain` prints of an OpenAPI v3 document. Models kubectl pkg/explain/v2/templates/plaintext.tmpl; a function here is a template there. */
import { ownValue } from '../../../../base/lookup.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { wrapWords } from '../word-wrap.ts';

type Kind = Pick<Resource, 'group' | 'version' | 'kind'>;

/** A schema as documents hold it: of its own, or what a field or an element is. */
export interface OpenApiSchema {
  readonly $ref?: string;
  readonly description?: string;
  readonly type?: string;
  readonly enum?: readonly string[];
  readonly properties?: Readonly<Record<string, OpenApiSchema>>;
  readonly required?: readonly string[];
  readonly items?: OpenApiSchema;
  readonly additionalProperties?: OpenApiSchema;
  readonly allOf?: readonly OpenApiSchema[];
  readonly 'x-kubernetes-group-version-kind'?: readonly Kind[];
}

/** All schemas of a document by their public names. */
export type Schemas = Readonly<Record<string, OpenApiSchema>>;

const WIDTH = 76;
/** Values that a list of fields names of each choice. */
const VALUES_MAX = 4;

function indent(text: string, by: number): string {
  const pad = ' '.repeat(by);
  return pad + text.replaceAll('\n', `\n${pad}`);
}

const lastWord = (text: string, between: string) => text.slice(text.lastIndexOf(between) + 1);

/** What a reference leads to; any other schema itself. */
export function resolved(schema: OpenApiSchema, schemas: Schemas): OpenApiSchema {
  return (schema.$ref === undefined ? undefined : schemas[lastWord(schema.$ref, '/')]) ?? schema;
}

/** The schemas that a schema is made of besides its own fields, in the order in which they are looked through. */
function parts({ allOf = [], items, additionalProperties }: OpenApiSchema): readonly OpenApiSchema[] {
  return [...allOf, items, additionalProperties].filter((part) => part !== undefined);
}

/** `string`, `[]Container`, `map[string]Quantity`. */
function typeWord(schema: OpenApiSchema, schemas: Schemas): string {
  const { items, additionalProperties, allOf = [], $ref } = schema;
  if (items !== undefined) return `[]${typeWord(items, schemas)}`;
  if (additionalProperties !== undefined) return `map[string]${typeWord(additionalProperties, schemas)}`;
  const [only] = allOf;
  if (only !== undefined && allOf.length === 1 && schema.properties === undefined)
    return typeWord(only, schemas);
  const type = $ref === undefined ? schema.type : resolved(schema, schemas).type;
  if (type !== undefined && type !== 'object') return type;
  return $ref === undefined ? 'Object' : lastWord($ref, '.');
}

/** What is said about a schema and about all that it is made of. */
function description(schema: OpenApiSchema, schemas: Schemas): string {
  const found = resolved(schema, schemas);
  const own = found.description ? `${found.description}\n` : '';
  return (
    own +
    parts(found)
      .map((part) => description(part, schemas))
      .join('')
  );
}

const valueWord = (value: string) => (value === '' ? '""' : value);

function fieldText(
  name: string,
  owner: OpenApiSchema,
  { schemas, isRecursive }: Explained,
  level: number,
): string {
  const schema = ownValue(owner.properties, name) ?? {};
  const by = level * 2;
  const required = owner.required?.includes(name) === true ? ' -required-' : '';
  const { enum: values = [] } = schema;
  const shown = values.slice(0, VALUES_MAX).map(valueWord).join(', ');
  const choice =
    values.length === 0
      ? ''
      : `\n${indent(`enum: ${shown}${values.length > VALUES_MAX ? ', ....' : ''}`, by)}`;
  const head = `${indent(name, by)}\t<${typeWord(schema, schemas)}>${required}${choice}\n`;
  if (isRecursive) return head;
  const text = wrapWords(schema.description || '<no description>', WIDTH + 2 - by);
  return `${head}${indent(text, by + 2)}\n\n`;
}

interface Explained {
  readonly schemas: Schemas;
  readonly isRecursive: boolean;
}

/** The fields of a schema and of all that it is made of. A type within itself ends there. */
function fieldList(
  schema: OpenApiSchema,
  explained: Explained,
  level = 1,
  above: readonly string[] = [],
): string {
  const { $ref = '' } = schema;
  if ($ref !== '' && above.includes($ref)) return '';
  const history = [...above, $ref];
  const found = resolved(schema, explained.schemas);
  const fields = Object.entries(found.properties ?? {})
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, field]) => {
      const own = fieldText(name, found, explained, level);
      return explained.isRecursive ? own + fieldList(field, explained, level + 1, history) : own;
    });
  return [...fields, ...parts(found).map((part) => fieldList(part, explained, level, history))].join('');
}

function wholeText(schema: OpenApiSchema, explained: Explained): string {
  const found = resolved(schema, explained.schemas);
  const text = wrapWords(description(found, explained.schemas) || '<empty>', WIDTH);
  const fields = fieldList(found, explained);
  return `DESCRIPTION:\n${indent(text, 4)}\n${fields === '' ? '' : `FIELDS:\n${fields}`}`;
}

/** Goes down the path, through lists, maps and references; empty when a name on it is unknown. */
function followed(schema: OpenApiSchema, path: readonly string[], explained: Explained): string {
  const [name, ...rest] = path;
  if (name === undefined) return wholeText(schema, explained);
  const found = resolved(schema, explained.schemas);
  const field = ownValue(found.properties, name);
  if (field === undefined) {
    for (const part of parts(found)) {
      const text = followed(part, path, explained);
      if (text !== '') return text;
    }
    return '';
  }
  if (rest.length > 0) return followed(field, rest, explained);
  const { enum: values = [] } = field;
  const choice =
    values.length === 0 ? '' : `ENUM:${values.map((value) => `\n    ${valueWord(value)}`).join('')}`;
  const head = `FIELD: ${name} <${typeWord(field, explained.schemas)}>\n${choice}\n\n`;
  return head + followed(field, rest, explained);
}

/** The lines that name the kind. They are printed also when a field of it is not found. */
export function kindLines({ group, version, kind }: Kind): string {
  return `${group === '' ? '' : `GROUP:      ${group}\n`}KIND:       ${kind}\nVERSION:    ${version}\n\n`;
}

/** The schema that a document has for a kind. */
export function schemaFor({ group, version, kind }: Kind, schemas: Schemas): OpenApiSchema | undefined {
  return Object.values(schemas).find((schema) =>
    schema['x-kubernetes-group-version-kind']?.some(
      (served) => served.group === group && served.version === version && served.kind === kind,
    ),
  );
}

/** What there is to say about a field of a kind, or about the kind; empty if the path leads nowhere. */
export function explainedText(kind: Kind, path: readonly string[], explained: Explained): string {
  const schema = schemaFor(kind, explained.schemas);
  return schema === undefined ? '' : followed(schema, path, explained);
}
