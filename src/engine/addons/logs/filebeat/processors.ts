/** Processors: what is added to an event on the node, and what drops it there. Models libbeat/processors and libbeat/conditions. */
import { ownValue } from '../../../../base/lookup.ts';
import { isObject, type Json, type JsonObject } from '../../../../kube/json/value.ts';
import { matchesRegexp } from '../../../../base/go/regexp.ts';
import { ConfigProblem, listOf, stringListOf } from './settings.ts';

export type Condition =
  | { readonly if: 'equals'; readonly fields: readonly (readonly [field: string, value: string])[] }
  | {
      readonly if: 'contains' | 'regexp';
      readonly fields: readonly (readonly [field: string, value: string])[];
    }
  | { readonly if: 'has_fields'; readonly names: readonly string[] }
  | { readonly if: 'and' | 'or' | 'not'; readonly of: readonly Condition[] };

export type Processor = { readonly when: Condition | null } & (
  | { readonly do: 'add_kubernetes_metadata' | 'add_host_metadata' | 'drop_event' }
  | { readonly do: 'drop_fields'; readonly names: readonly string[] }
  | { readonly do: 'add_fields'; readonly target: string; readonly fields: JsonObject }
  | { readonly do: 'decode_json_fields'; readonly names: readonly string[]; readonly target: string }
);

const ACTIONS = [
  'add_fields',
  'add_host_metadata',
  'add_kubernetes_metadata',
  'decode_json_fields',
  'drop_event',
  'drop_fields',
] as const;

function conditionOf(value: unknown, at: string): Condition {
  const [kind, ...more] = isObject(value) ? Object.keys(value) : [];
  if (kind === undefined || more.length > 0)
    throw new ConfigProblem(`missing or invalid condition accessing '${at}'`);
  const below = (value as JsonObject)[kind];
  const place = `${at}.${kind}`;
  switch (kind) {
    case 'equals':
    case 'contains':
    case 'regexp': {
      const fields = flatten(below).map(([name, text]) => [name, String(text)] as const);
      if (kind === 'regexp')
        for (const [name, text] of fields) stringListOf(text, `${place}.${name}`, 'regexp');
      return { if: kind, fields };
    }
    case 'has_fields':
      return { if: kind, names: stringListOf(below, place) };
    case 'not':
      return { if: kind, of: [conditionOf(below, place)] };
    case 'and':
    case 'or':
      return { if: kind, of: listOf(below, place).map((one, i) => conditionOf(one, `${place}.${i}`)) };
    default:
      throw new ConfigProblem(`missing or invalid condition: "${kind}" accessing '${at}'`);
  }
}

/** `{a: {b: 1}}` → `a.b`, 1 */
function flatten(value: unknown, prefix = ''): readonly (readonly [string, unknown])[] {
  if (!isObject(value)) return prefix === '' ? [] : [[prefix, value]];
  return Object.entries(value).flatMap(([key, below]) =>
    flatten(below, prefix === '' ? key : `${prefix}.${key}`),
  );
}

function processorOf(value: unknown, at: string): Processor {
  const [name, ...more] = isObject(value) ? Object.keys(value) : [];
  if (name === undefined || more.length > 0)
    throw new ConfigProblem(
      `each processor must have exactly one action, but found ${more.length + (name === undefined ? 0 : 1)} actions accessing '${at}'`,
    );
  const action = ACTIONS.find((one) => one === name);
  if (action === undefined)
    throw new ConfigProblem(
      `the processor action ${name} does not exist. Valid actions: ${ACTIONS.join(', ')}, accessing '${at}'`,
    );
  const given = (value as JsonObject)[name];
  const options = isObject(given) ? given : {};
  const when = options['when'] === undefined ? null : conditionOf(options['when'], `${at}.${name}.when`);
  switch (action) {
    case 'drop_fields':
      return { do: action, when, names: stringListOf(options['fields'], `${at}.${name}.fields`) };
    case 'decode_json_fields':
      return {
        do: action,
        when,
        names: stringListOf(options['fields'], `${at}.${name}.fields`),
        target: options['target'] === undefined ? '\u0000' : String(options['target']),
      };
    case 'add_fields': {
      const fields = options['fields'];
      return {
        do: action,
        when,
        target: String(options['target'] ?? 'fields'),
        fields: isObject(fields) ? fields : {},
      };
    }
    default:
      return { do: action, when };
  }
}

export const readProcessors = (value: unknown, at: string): readonly Processor[] =>
  listOf(value, at).map((one, i) => processorOf(one, `${at}.${i}`));

type Event = Readonly<Record<string, Json>>;

export function valueAt(event: unknown, path: string): unknown {
  let at = event;
  for (const word of path.split('.')) at = isObject(at) ? ownValue(at, word) : undefined;
  return at;
}

/** The event with a field at a path; a field that stands in the way gives way. */
export function withValue(event: Event, path: readonly string[], value: Json): Event {
  const [first = '', ...rest] = path;
  if (rest.length === 0) return { ...event, [first]: value };
  const below = ownValue(event, first);
  return { ...event, [first]: withValue(isObject(below) ? (below as Event) : {}, rest, value) };
}

function withoutValue(event: Event, path: readonly string[]): Event {
  const [first = '', ...rest] = path;
  const below = ownValue(event, first);
  if (rest.length > 0)
    return isObject(below) ? { ...event, [first]: withoutValue(below as Event, rest) } : event;
  const { [first]: _gone, ...kept } = event;
  return kept;
}

function holds(condition: Condition, event: Event): boolean {
  const textAt = (name: string) => {
    const value = valueAt(event, name);
    return value === undefined ? undefined : String(value);
  };
  switch (condition.if) {
    case 'equals':
      return condition.fields.every(([name, value]) => textAt(name) === value);
    case 'contains':
      return condition.fields.every(([name, value]) => textAt(name)?.includes(value) === true);
    case 'regexp':
      return condition.fields.every(([name, value]) => matchesRegexp(value, textAt(name) ?? '\u0000'));
    case 'has_fields':
      return condition.names.every((name) => valueAt(event, name) !== undefined);
    case 'and':
      return condition.of.every((one) => holds(one, event));
    case 'or':
      return condition.of.some((one) => holds(one, event));
    case 'not':
      return !condition.of.some((one) => holds(one, event));
  }
}

function decoded(event: Event, name: string, target: string): Event {
  const text = valueAt(event, name);
  if (typeof text !== 'string') return event;
  try {
    const value = JSON.parse(text) as Json;
    if (!isObject(value)) return event;
    // Without a target it takes the place of the text; an empty one means the event itself.
    if (target === '') return { ...event, ...(value as Event) };
    return withValue(event, (target === '\u0000' ? name : target).split('.'), value as Json);
  } catch {
    return event;
  }
}

/** What the processors know besides the event. */
export interface ProcessorContext {
  /** `kubernetes` and `container`, as far as the API server has told. */
  readonly metadata: Event;
  readonly host: Event;
}

/** What becomes of an event; null when it is dropped. */
export function runProcessors(
  event: Event,
  processors: readonly Processor[],
  known: ProcessorContext,
): Event | null {
  let now = event;
  for (const processor of processors) {
    if (processor.when !== null && !holds(processor.when, now)) continue;
    switch (processor.do) {
      case 'drop_event':
        return null;
      case 'add_kubernetes_metadata':
        now = { ...now, ...known.metadata };
        break;
      case 'add_host_metadata':
        now = { ...now, host: known.host };
        break;
      case 'drop_fields':
        // These two stay whatever is written here.
        for (const name of processor.names)
          if (name !== '@timestamp' && name !== 'type') now = withoutValue(now, name.split('.'));
        break;
      case 'add_fields': {
        const { target, fields } = processor;
        const before = target === '' ? now : valueAt(now, target);
        const merged = { ...(isObject(before) ? (before as Event) : {}), ...(fields as Event) };
        now = target === '' ? merged : withValue(now, target.split('.'), merged);
        break;
      }
      case 'decode_json_fields':
        for (const name of processor.names) now = decoded(now, name, processor.target);
        break;
    }
  }
  return now;
}
