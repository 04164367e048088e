/** What a new index is like: what was asked for, over what templates say of its name. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';
import { patternOf } from '../documents/analysis.ts';
import { MappingProblem, readMappings } from '../documents/mapping.ts';
import { unassigned } from './allocation.ts';
import type { ClusterState, Index } from './types.ts';

const DELAY_IN_MS = 60_000;
const REFRESH_IN_MS = 1000;
const UNITS: Readonly<Record<string, number>> = lookupTable({
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
});

/** `1m`, `500ms`, `-1`. Undefined: it is no such text. */
export function durationInMs(text: string): number | undefined {
  if (text === '-1' || text === '0') return Number(text);
  const [, count, unit = ''] = /^(\d+)(ms|s|m|h|d)$/.exec(text) ?? [];
  return count === undefined ? undefined : Number(count) * (UNITS[unit] as number);
}

/** `{ index: { number_of_shards: 1 } }` and `{ "number_of_shards": 1 }` come to `number_of_shards`. Null sets a setting back. */
export function flatSettings(value: unknown, prefix = ''): Readonly<Record<string, string | null>> {
  const flat: Record<string, string | null> = {};
  for (const [name, told] of Object.entries(isObject(value) ? value : {})) {
    const path = prefix + name;
    if (isObject(told)) Object.assign(flat, flatSettings(told, `${path}.`));
    else flat[path.replace(/^index\./, '')] = told === null ? null : String(told);
  }
  return flat;
}

/** Throws a MappingProblem with Elasticsearch's words for a setting that cannot be. */
function wholeNumber(
  settings: Readonly<Record<string, string | null>>,
  name: string,
  least: number,
  most: number,
): number {
  const text = settings[name] ?? '1';
  const figure = Number(text);
  const refuse = (why: string) => {
    throw new MappingProblem(
      `Failed to parse value [${text}] for setting [index.${name}] ${why}`,
      'illegal_argument_exception',
    );
  };
  if (!Number.isInteger(figure)) refuse('');
  if (figure < least) refuse(`must be >= ${least}`);
  if (figure > most) refuse(`must be <= ${most}`);
  return figure;
}

export const replicasOf = (settings: Readonly<Record<string, string | null>>): number =>
  wholeNumber(settings, 'number_of_replicas', 0, 100);

/** The template with the highest priority that fits a name. */
export function templateFor(
  { templates }: Pick<ClusterState, 'templates'>,
  index: string,
): readonly [name: string, body: JsonObject] | undefined {
  const fitting = [...templates].filter(([, { index_patterns: patterns }]) =>
    (Array.isArray(patterns) ? patterns : [patterns]).some((pattern) =>
      patternOf(String(pattern)).test(index),
    ),
  );
  return fitting.sort(([, a], [, b]) => Number(b['priority'] ?? 0) - Number(a['priority'] ?? 0))[0];
}

const objectAt = (value: unknown, name: string): JsonObject => {
  const inner = isObject(value) ? value[name] : undefined;
  return isObject(inner) ? inner : {};
};

export function newIndex(
  state: ClusterState,
  name: string,
  body: JsonObject,
  nowMs: number,
  uuid: string,
): Index {
  const template = templateFor(state, name)?.[1]['template'];
  const settings = {
    ...flatSettings(objectAt(template, 'settings')),
    ...flatSettings(objectAt(body, 'settings')),
  };
  const below = readMappings(objectAt(template, 'mappings'));
  const own = readMappings(objectAt(body, 'mappings'));
  const replicas = replicasOf(settings);
  const copies = [
    unassigned(true, 'INDEX_CREATED', nowMs),
    ...Array.from({ length: replicas }, () => unassigned(false, 'INDEX_CREATED', nowMs)),
  ];
  const length = wholeNumber(settings, 'number_of_shards', 1, 1024);
  return {
    name,
    uuid,
    createdAtMs: nowMs,
    refreshInMs: durationInMs(settings['refresh_interval'] ?? '') ?? REFRESH_IN_MS,
    delayInMs: durationInMs(settings['unassigned.node_left.delayed_timeout'] ?? '') ?? DELAY_IN_MS,
    replicas,
    isReadOnly: false,
    rules: {
      mapping: { ...below.mapping, ...own.mapping },
      templates: [...own.templates, ...below.templates],
    },
    shards: Array.from({ length }, () => ({ copies, inSync: [], term: 1 })),
  };
}

/** Why an index cannot have a name, or undefined. */
export function nameProblem(name: string): string | undefined {
  if (name !== name.toLowerCase()) return 'must be lowercase';
  if (/^[-_+]/.test(name)) return "must not start with '_', '-', or '+'";
  if (/[\s"*\\<|,>/?]/.test(name))
    return "must not contain the following characters ['\\\\','/','*','?','\"','<','>','|',' ',',']";
  if (name.includes('#')) return "must not contain '#'";
  if (name.includes(':')) return "must not contain ':'";
  if (name === '' || name === '.' || name === '..') return "must not be '.' or '..'";
  return name.length > 255 ? `index name is too long, (${name.length} > 255)` : undefined;
}
