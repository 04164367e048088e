/**
 * A Pod template as Go's spew prints the struct: what upstream's hash of it is made of. Models k8s.io/utils/dump ForHash, which prints each
 * field with its name and type, and nothing of pointers but what they point to.
 */
import { lookupTable } from '../../base/lookup.ts';
import STRUCTS from '../kinds/pod-template.json' with { type: 'json' };
import { parseQuantity, type Quantity } from '../notation/quantity.ts';
import { parseTimeUs } from '../notation/time.ts';
import type { PodTemplateSpec } from '../types/pod.ts';
import type { JsonObject } from './value.ts';

interface Field {
  readonly name: string;
  readonly json: string;
  readonly type: string;
  /** Its fields stand among those of the outer object. */
  readonly inline: boolean;
}

const DEFINITIONS: Readonly<Record<string, string>> = STRUCTS;
const known = new Map<string, readonly Field[]>();

function fieldsOf(struct: string): readonly Field[] {
  const before = known.get(struct);
  if (before !== undefined) return before;
  const fields = (DEFINITIONS[struct] ?? '').split(' ').map((text) => {
    const [, inline = '', name = '', json, type = ''] = /^(\+?)(\w+)(?:=(\w+))?:(.*)$/.exec(text) ?? [];
    return { name, json: (json ?? name).toLowerCase(), type, inline: inline !== '' };
  });
  known.set(struct, fields);
  return fields;
}

function quantityDump({ amount, scale, format, text, wide }: Quantity): string {
  const number = wide
    ? '{value:(int64)0 scale:(resource.Scale)0}'
    : `{value:(int64)${amount} scale:(resource.Scale)${scale}}`;
  return `{i:(resource.int64Amount)${number} d:(resource.infDecAmount){Dec:(*inf.Dec)<nil>} s:(string)${text} Format:(resource.Format)${format}}`;
}

function timeDump(value: unknown): string {
  const seconds =
    typeof value === 'string' ? Math.floor((parseTimeUs(value) ?? 0) / 1e6) + 62_135_596_800 : 0;
  return `{Time:(time.Time){wall:(uint64)0 ext:(int64)${seconds} loc:(*time.Location)<nil>}}`;
}

function portDump(value: unknown): string {
  const isText = typeof value === 'string';
  return `{Type:(intstr.Type)${isText ? 1 : 0} IntVal:(int32)${isText ? 0 : String(value ?? 0)} StrVal:(string)${isText ? value : ''}}`;
}

const SPECIAL: Readonly<Record<string, (value: unknown) => string>> = lookupTable({
  'resource.Quantity': (value) =>
    value === undefined
      ? '{i:(resource.int64Amount){value:(int64)0 scale:(resource.Scale)0} d:(resource.infDecAmount){Dec:(*inf.Dec)<nil>} s:(string) Format:(resource.Format)}'
      : quantityDump(parseQuantity(value as string)),
  'intstr.IntOrString': portDump,
  'v1.Time': timeDump,
  bool: (value) => String(value ?? false),
});

function listDump(type: string, value: unknown): string {
  return Array.isArray(value) ? `[${value.map((item) => dump(type, item)).join(' ')}]` : '<nil>';
}

function mapDump(type: string, value: unknown): string {
  if (value === undefined) return '<nil>';
  const entries = Object.entries(value as JsonObject).sort(([a], [b]) => (a < b ? -1 : 1));
  return `map[${entries.map(([key, item]) => `${key}:${dump(type, item)}`).join(' ')}]`;
}

function structDump(struct: string, value: unknown): string {
  const given = new Map(
    Object.entries((value ?? {}) as JsonObject).map(([key, item]) => [key.toLowerCase(), item]),
  );
  const fields = fieldsOf(struct).map(
    ({ name, json, type, inline }) =>
      `${name}:(${type})${dump(type, inline ? value : (given.get(json) ?? undefined))}`,
  );
  return `{${fields.join(' ')}}`;
}

/** A value without its type before it. */
function dump(type: string, value: unknown): string {
  if (type.startsWith('*')) return value === undefined ? '<nil>' : dump(type.slice(1), value);
  if (type.startsWith('[]')) return listDump(type.slice(2), value);
  if (type.startsWith('map[')) return mapDump(type.slice(type.indexOf(']') + 1), value);
  const special = SPECIAL[type];
  if (special !== undefined) return special(value);
  const definition = DEFINITIONS[type.replace('v1.', '')];
  if (definition === undefined) return String(value ?? (/^u?int|^float/.test(type) ? 0 : ''));
  return definition.includes(':') ? structDump(type.replace('v1.', ''), value) : dump(definition, value);
}

export const templateDump = (template: PodTemplateSpec): string =>
  `(v1.PodTemplateSpec)${structDump('PodTemplateSpec', template)}`;
