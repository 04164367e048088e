/** What `kubectl explain --output=plaintext-openapiv2` prints: the older of its two forms. Models kubectl pkg/explain model_printer.go, fields_printer.go, formatter.go. */
import { ownValue } from '../../../../base/lookup.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { apiVersionOf } from '../../../../kube/json/value.ts';
import { raise } from '../results.ts';
import { type OpenApiSchema, resolved, schemaFor, type Schemas } from './explain-text.ts';

const WIDTH = 80;
const BULLET = /^(\d+\.?|-|\*)\s/;

/** Puts words on lines of at most `width`; code, lists and paragraphs stay apart. Models formatter.go wrapString. */
function wrapped(text: string, width: number): readonly string[] {
  const lines: string[] = [];
  let line = '';
  let lastWord = '';
  const flush = (): void => {
    if (line === '') return;
    lines.push(line);
    line = '';
    lastWord = '';
  };
  for (const source of text.split('\n')) {
    const trimmed = source.trim();
    const isCode = source.startsWith('    ');
    if (isCode || (trimmed === '' && lines.length > 0)) {
      flush();
      lines.push(isCode ? source : '');
      continue;
    }
    if (lastWord.endsWith(':') || trimmed === '' || BULLET.test(trimmed)) flush();
    for (const word of trimmed.split(/\s+/).filter((one) => one !== '')) {
      lastWord = word;
      if (line !== '' && line.length + 1 + word.length > width) flush();
      line = line === '' ? word : `${line} ${word}`;
    }
  }
  flush();
  return lines;
}

function paragraph(text: string, by: number): string {
  const pad = ' '.repeat(by);
  return wrapped(text, WIDTH - by)
    .map((line) => (line === '' ? '\n' : `${pad}${line}\n`))
    .join('');
}

/** What lists and maps are made of. */
const elementOf = ({ items, additionalProperties }: OpenApiSchema) => items ?? additionalProperties;

function typeWord(schema: OpenApiSchema, schemas: Schemas): string {
  const found = resolved(schema, schemas);
  if (found.items !== undefined) return `[]${typeWord(found.items, schemas)}`;
  if (found.properties !== undefined) return 'Object';
  if (found.type !== 'object') return found.type ?? '';
  const { additionalProperties } = found;
  return `map[string]${additionalProperties === undefined ? '' : typeWord(additionalProperties, schemas)}`;
}

function fieldLines(
  schema: OpenApiSchema,
  schemas: Schemas,
  isRecursive: boolean,
  by = 3,
  above: readonly string[] = [],
): string {
  const { $ref = '' } = schema;
  if ($ref !== '' && above.includes($ref)) return '';
  const history = $ref === '' ? above : [...above, $ref];
  const found = resolved(schema, schemas);
  const element = elementOf(found);
  if (element !== undefined) return fieldLines(element, schemas, isRecursive, by, history);
  return Object.entries(found.properties ?? {})
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, field]) => {
      const head = `${' '.repeat(by)}${name}\t<${typeWord(field, schemas)}>`;
      if (isRecursive) return `${head}\n${fieldLines(field, schemas, true, by + 3, history)}`;
      const required = found.required?.includes(name) === true ? ' -required-' : '';
      return `${head}${required}\n${paragraph(field.description ?? '', by + 2)}\n`;
    })
    .join('');
}

/** Goes down the path, through lists, maps and references; a text is the name that does not exist. */
function follow(root: OpenApiSchema, path: readonly string[], schemas: Schemas): OpenApiSchema | string {
  let schema = root;
  for (const name of path) {
    let owner = resolved(schema, schemas);
    for (let element = elementOf(owner); element !== undefined; element = elementOf(owner))
      owner = resolved(element, schemas);
    // Upstream stops at a plain value, however much of the path is left.
    if (owner.properties === undefined) return schema;
    const field = ownValue(owner.properties, name);
    if (field === undefined) return name;
    schema = field;
  }
  return schema;
}

/** Everything that is said on the way from a field to the type that it is made of. */
function descriptions(schema: OpenApiSchema, schemas: Schemas): readonly string[] {
  const next = schema.$ref === undefined ? elementOf(schema) : resolved(schema, schemas);
  const own = schema.description ?? '';
  return next === undefined || next === schema ? [own] : [own, ...descriptions(next, schemas)];
}

/** The text, or the error when the path leads nowhere. */
export function explainedByV2(
  resource: Pick<Resource, 'group' | 'version' | 'kind'>,
  path: readonly string[],
  schemas: Schemas,
  isRecursive: boolean,
): { readonly text: string } | { readonly error: string } {
  const { group, version, kind } = resource;
  const root = schemaFor(resource, schemas);
  if (root === undefined)
    return { error: `error: couldn't find resource for "${group}/${version}, Kind=${kind}"` };
  const schema = follow(root, path, schemas);
  if (typeof schema === 'string')
    return {
      error: raise({ kind: 'missing-field', name: schema }, `error: field "${schema}" does not exist`),
    };
  const fields = fieldLines(schema, schemas, isRecursive);
  const type = typeWord(schema, schemas);
  const name = path.at(-1);
  const title = fields === '' ? `FIELD:    ${name} <${type}>\n\n` : `RESOURCE: ${name} <${type}>\n\n`;
  const said = descriptions(schema, schemas)
    .map((text, i) => (text === '' ? '' : `${i === 0 ? '' : '\n'}${paragraph(text, 5)}`))
    .join('');
  return {
    text: [
      `KIND:     ${kind}\nVERSION:  ${apiVersionOf(group, version)}\n\n`,
      name === undefined ? '' : title,
      `DESCRIPTION:\n${said || '     <empty>\n'}`,
      fields === '' ? '' : `\nFIELDS:\n${fields}`,
    ].join(''),
  };
}
