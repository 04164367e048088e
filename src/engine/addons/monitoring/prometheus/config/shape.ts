/** What the YAML decoder of Prometheus (go.yaml.in/yaml, strict) says about fields that nobody knows and values of the wrong kind. */
import { lookupTable, ownValue } from '../../../../../base/lookup.ts';
import { isObject } from '../../../../../kube/json/value.ts';

/** Fields of a struct, each with its Go type, or with the struct that lies below. */
export type Shape = Readonly<Record<string, string>>;

const TAGS: Readonly<Record<string, string>> = lookupTable({ string: 'str', number: 'int', boolean: 'bool' });

function tagOf(value: unknown): string {
  if (Array.isArray(value)) return '!!seq';
  if (isObject(value)) return '!!map';
  if (typeof value === 'number' && !Number.isInteger(value)) return '!!float';
  return `!!${TAGS[typeof value] ?? 'null'}`;
}

function isScalar(value: unknown): boolean {
  return !Array.isArray(value) && !isObject(value);
}

const FITS: Readonly<Record<string, (value: unknown) => boolean>> = lookupTable({
  string: isScalar,
  'model.LabelNames': Array.isArray,
  '[]string': Array.isArray,
  uint64: (value) => typeof value === 'number' && Number.isInteger(value) && value >= 0,
  uint: (value) => typeof value === 'number' && Number.isInteger(value) && value >= 0,
  int: (value) => typeof value === 'number' && Number.isInteger(value),
  bool: (value) => typeof value === 'boolean',
  'map[string]string': (value) => isObject(value) && Object.values(value).every(isScalar),
});

function shown(value: unknown): string {
  if (!isScalar(value)) return '';
  const text = String(value);
  return ` \`${text.length > 10 ? `${text.slice(0, 7)}...` : text}\``;
}

/** The decoder's complaint about `value` as a struct of Go type `type`, or undefined when it can be read. A struct on one line is line 1. */
export function fieldsProblem(value: unknown, shape: Shape, type: string): string | undefined {
  const complaints: string[] = [];
  if (value !== null && value !== undefined && !isObject(value))
    complaints.push(`cannot unmarshal ${tagOf(value)}${shown(value)} into ${type}`);
  for (const [name, inner] of Object.entries(isObject(value) ? value : {})) {
    const wanted = ownValue(shape, name);
    if (wanted === undefined) complaints.push(`field ${name} not found in type ${type}`);
    else if (inner !== null && !(FITS[wanted]?.(inner) ?? true))
      complaints.push(`cannot unmarshal ${tagOf(inner)}${shown(inner)} into ${wanted}`);
  }
  if (complaints.length === 0) return undefined;
  return `yaml: unmarshal errors:\n${complaints.map((complaint) => `  line 1: ${complaint}`).join('\n')}`;
}
