/** Finds fields in text. Models the plugin logstash-filter-grok. */
import type { Settings } from '../config/settings.ts';
import { jsonOf } from '../config/settings.ts';
import { type Event, pathOf, stringifyFieldValue, valueAt, withTag, withValue } from '../event.ts';
import { type GrokExpression, grokExpression, grokMatch } from '../grok/expression.ts';
import { decorationOf, type Filter } from './filter.ts';

export const GROK_SETTINGS = [
  'match',
  'pattern_definitions',
  'break_on_match',
  'overwrite',
  'tag_on_failure',
  'named_captures_only',
  'keep_empty_captures',
  'ecs_compatibility',
  'timeout_millis',
];

interface Rule {
  readonly field: string;
  readonly expressions: readonly GrokExpression[];
}

function rulesOf(settings: Settings): readonly Rule[] {
  const own = settings.textPairs('pattern_definitions');
  return settings.pairs('match').map(([field, value]) => {
    const given = jsonOf(value);
    const patterns = Array.isArray(given) ? given.map(String) : [String(given)];
    const expressions = patterns.map((pattern) => {
      const made = grokExpression(pattern, own);
      if ('error' in made) throw settings.problem('match', made.error);
      return made;
    });
    return { field, expressions };
  });
}

/** A field that was there keeps its value beside the new one, unless it is to be written over. */
function add(event: Event, field: string, value: string | number, overwritten: readonly string[]): Event {
  const path = pathOf(field);
  const before = valueAt(event, path);
  if (before === undefined || overwritten.includes(field)) return withValue(event, path, value);
  const all = Array.isArray(before) ? before : [before];
  return all.includes(value) ? event : withValue(event, path, [...all, value]);
}

export function grokFilter(settings: Settings): Filter {
  const rules = rulesOf(settings);
  if (rules.length === 0) throw settings.problem('match', 'nothing to match');
  const endsAtFirst = settings.flag('break_on_match', true);
  const overwritten = settings.texts('overwrite');
  const failures = settings.has('tag_on_failure') ? settings.texts('tag_on_failure') : ['_grokparsefailure'];
  const decorate = decorationOf(settings);
  return (event) => {
    let now = event;
    let isFound = false;
    for (const { field, expressions } of rules) {
      const value = valueAt(event, pathOf(field));
      if (value === undefined) continue;
      for (const expression of expressions) {
        const found = grokMatch(expression, stringifyFieldValue(value));
        if (found === null) continue;
        for (const [name, text] of found) now = add(now, name, text, overwritten);
        isFound = true;
        if (endsAtFirst) break;
      }
      if (isFound && endsAtFirst) break;
    }
    return isFound ? decorate(now) : failures.reduce(withTag, now);
  };
}
