/** Fields of a text that is JSON. Models the plugin logstash-filter-json. */
import { isObject, type Json } from '../../../../../kube/json/value.ts';
import { parseTimeUs } from '../../../../../kube/notation/time.ts';
import type { Settings } from '../config/settings.ts';
import { type Event, pathOf, valueAt, withTag, withValue } from '../event.ts';
import { decorationOf, type Filter } from './filter.ts';

export const JSON_SETTINGS = [
  'source',
  'target',
  'tag_on_failure',
  'skip_on_invalid_json',
  'ecs_compatibility',
];

function parsed(text: string): { readonly value: Json } | null {
  try {
    return { value: JSON.parse(text) as Json };
  } catch {
    return null;
  }
}

export function jsonFilter(settings: Settings): Filter {
  const source = settings.text('source', '');
  if (source === '')
    throw settings.problem('source', 'missing a required setting for the json filter plugin');
  const target = settings.has('target') ? pathOf(settings.text('target', '')) : null;
  const isSilent = settings.flag('skip_on_invalid_json', false);
  const failures = settings.has('tag_on_failure') ? settings.texts('tag_on_failure') : ['_jsonparsefailure'];
  const decorate = decorationOf(settings);
  return (event) => {
    const text = valueAt(event, pathOf(source));
    if (text === undefined) return event;
    const found = typeof text === 'string' ? parsed(text) : null;
    if (found !== null && target !== null) return decorate(withValue(event, target, found.value));
    if (found !== null && isObject(found.value)) {
      const { '@timestamp': own, ...fields } = found.value as Event;
      const now: Event = { ...event, ...fields };
      // A time that is none would spoil the event's own.
      const isTime = typeof own === 'string' && parseTimeUs(own) !== undefined;
      return decorate(isTime ? { ...now, '@timestamp': own } : now);
    }
    return isSilent ? event : failures.reduce(withTag, event);
  };
}
