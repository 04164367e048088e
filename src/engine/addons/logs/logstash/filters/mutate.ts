/** Changes fields, in an order of its own whatever that of the settings is. Models the plugin logstash-filter-mutate. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { LIMITS } from '../../../../../base/limits.ts';
import { MatchLimitError } from '../../../../../base/pattern/matcher.ts';
import { type Pattern, replaceMatches } from '../../../../../base/pattern/pattern.ts';
import { isObject, type Json } from '../../../../../kube/json/value.ts';
import type { Settings } from '../config/settings.ts';
import {
  type Event,
  interpolated,
  pathOf,
  stringifyFieldValue,
  valueAt,
  withoutValue,
  withValue,
} from '../event.ts';
import { rubyExpression } from '../grok/expression.ts';
import { decorationOf, type Filter } from './filter.ts';

export const MUTATE_SETTINGS = [
  'coerce',
  'rename',
  'update',
  'replace',
  'convert',
  'gsub',
  'uppercase',
  'capitalize',
  'lowercase',
  'strip',
  'split',
  'join',
  'merge',
  'copy',
  'tag_on_failure',
];

type Change = (event: Event) => Event;

const changed = (event: Event, name: string, change: (value: Json) => Json): Event => {
  const path = pathOf(name);
  const value = valueAt(event, path);
  return value === undefined ? event : withValue(event, path, change(value));
};

/** A list is changed item by item. */
const each =
  (change: (value: Json) => Json) =>
  (value: Json): Json =>
    Array.isArray(value) ? (value as readonly Json[]).map(change) : change(value);

const ofText = (change: (text: string) => Json) =>
  each((value) => (typeof value === 'string' ? change(value) : value));

const TRUE = /^(?:true|t|yes|y|1|1\.0)$/i;
const FALSE = /^(?:false|f|no|n|0|0\.0)$/i;

function numberOf(value: Json): number {
  if (typeof value === 'boolean') return value ? 1 : 0;
  const number = Number.parseFloat(String(value));
  return Number.isFinite(number) ? number : 0;
}

const KINDS: Readonly<Record<string, (value: Json) => Json>> = lookupTable({
  integer: (value) => Math.trunc(numberOf(value)),
  integer_eu: (value) => Math.trunc(numberOf(String(value).replaceAll('.', '').replace(',', '.'))),
  float: numberOf,
  float_eu: (value) => numberOf(String(value).replaceAll('.', '').replace(',', '.')),
  string: stringifyFieldValue,
  boolean: (value) => (TRUE.test(String(value)) ? true : FALSE.test(String(value)) ? false : value),
});

const capitalized = (text: string) => text.charAt(0).toUpperCase() + text.slice(1).toLowerCase();

function conversions(settings: Settings): readonly Change[] {
  return settings.textPairs('convert').map(([name, kind]) => {
    const convert = KINDS[kind];
    if (convert === undefined)
      throw settings.problem(
        'convert',
        `Invalid conversion type "${kind}", expected one of '${Object.keys(KINDS).join(',')}'`,
      );
    return (event) => changed(event, name, each(convert));
  });
}

/** Leaves the text unchanged if the search reaches the step limit. */
function substitute(text: string, expression: Pattern, replacement: string): string {
  try {
    return replaceMatches(text, expression.findAll(text), replacement, LIMITS.shellTextInBytes);
  } catch (error) {
    if (error instanceof MatchLimitError) return text;
    throw error;
  }
}

/** Threes of a field, an expression, and what takes the place of what it finds. */
function substitutions(settings: Settings): readonly Change[] {
  const words = settings.texts('gsub');
  if (words.length % 3 !== 0)
    throw settings.problem('gsub', 'expected a field, a pattern and its replacement, three by three');
  const found: Change[] = [];
  for (let i = 0; i < words.length; i += 3) {
    const [name = '', pattern = '', replacement = ''] = words.slice(i, i + 3);
    const expression = rubyExpression(pattern);
    if (expression === undefined) throw settings.problem('gsub', `invalid regular expression /${pattern}/`);
    found.push((event) =>
      changed(
        event,
        name,
        ofText((value) => substitute(value, expression, replacement)),
      ),
    );
  }
  return found;
}

const listed = (value: Json | undefined): readonly Json[] =>
  value === undefined ? [] : Array.isArray(value) ? (value as readonly Json[]) : [value];

function merged(event: Event, name: string, added: string): Event {
  const from = valueAt(event, pathOf(added));
  if (from === undefined) return event;
  const path = pathOf(name);
  const before = valueAt(event, path);
  if (isObject(before) && isObject(from))
    return withValue(event, path, { ...(before as Event), ...(from as Event) });
  return withValue(event, path, [...listed(before), ...listed(from)]);
}

/** In the order in which the plugin does them. */
function changesOf(settings: Settings): readonly Change[] {
  const pairs = (
    name: string,
    change: (event: Event, field: string, text: string) => Event,
  ): readonly Change[] =>
    settings.textPairs(name).map(
      ([field, text]) =>
        (event: Event) =>
          change(event, field, text),
    );
  const texts = (name: string, change: (text: string) => string): readonly Change[] =>
    settings.texts(name).map((field) => (event: Event) => changed(event, field, ofText(change)));
  return [
    ...pairs('coerce', (event, field, text) =>
      valueAt(event, pathOf(field)) === null
        ? withValue(event, pathOf(field), interpolated(event, text))
        : event,
    ),
    ...pairs('rename', (event, field, to) => {
      const value = valueAt(event, pathOf(field));
      const target = pathOf(interpolated(event, to));
      return value === undefined ? event : withValue(withoutValue(event, pathOf(field)), target, value);
    }),
    ...pairs('update', (event, field, text) => changed(event, field, () => interpolated(event, text))),
    ...pairs('replace', (event, field, text) => withValue(event, pathOf(field), interpolated(event, text))),
    ...conversions(settings),
    ...substitutions(settings),
    ...texts('uppercase', (text) => text.toUpperCase()),
    ...texts('capitalize', capitalized),
    ...texts('lowercase', (text) => text.toLowerCase()),
    ...texts('strip', (text) => text.trim()),
    ...pairs('split', (event, field, separator) =>
      changed(event, field, (value) => (typeof value === 'string' ? value.split(separator) : value)),
    ),
    ...pairs('join', (event, field, separator) =>
      changed(event, field, (value) =>
        Array.isArray(value) ? (value as readonly Json[]).map(stringifyFieldValue).join(separator) : value,
      ),
    ),
    ...pairs('merge', merged),
    ...pairs('copy', (event, field, to) => {
      const value = valueAt(event, pathOf(field));
      return value === undefined ? event : withValue(event, pathOf(interpolated(event, to)), value);
    }),
  ];
}

export function mutateFilter(settings: Settings): Filter {
  const changes = changesOf(settings);
  const decorate = decorationOf(settings);
  return (event) => decorate(changes.reduce((now, change) => change(now), event));
}
