/** Events and the ways to their fields: `[kubernetes][pod][name]`, and texts with fields in them. Models logstash-core org/logstash/{Event,FieldReference,StringInterpolation}.java. */
import { ownValue } from '../../../../base/lookup.ts';
import { isObject, type Json } from '../../../../kube/json/value.ts';
import { parseTimeUs } from '../../../../kube/notation/time.ts';
import { jodaText } from './filters/time-format.ts';

export type Event = Readonly<Record<string, Json>>;
export type Path = readonly string[];

const REMEMBERED_MAX = 4096;
const paths = new Map<string, Path>();

/** `message` and `[message]` are the same. */
export function pathOf(reference: string): Path {
  let path = paths.get(reference);
  if (path === undefined) {
    path = reference.startsWith('[') ? reference.slice(1, -1).split(/\]\s*\[/) : [reference];
    if (paths.size >= REMEMBERED_MAX) paths.clear();
    paths.set(reference, path);
  }
  return path;
}

export function valueAt(event: Event, path: Path): Json | undefined {
  let at: Json | undefined = event;
  for (const word of path) {
    if (Array.isArray(at)) at = (at as readonly Json[])[Number(word)];
    else if (isObject(at) && Object.hasOwn(at, word)) at = (at as Event)[word];
    else return undefined;
  }
  return at;
}

/** What is no hash on the way there gives way to one. */
export function withValue(event: Event, path: Path, value: Json): Event {
  const [first = '', ...rest] = path;
  if (rest.length === 0) return { ...event, [first]: value };
  const below = ownValue(event, first);
  return { ...event, [first]: withValue(isObject(below) ? (below as Event) : {}, rest, value) };
}

export function withoutValue(event: Event, path: Path): Event {
  const [first = '', ...rest] = path;
  const below = ownValue(event, first);
  if (below === undefined) return event;
  if (rest.length > 0)
    return isObject(below) ? { ...event, [first]: withoutValue(below as Event, rest) } : event;
  const { [first]: _gone, ...kept } = event;
  return kept;
}

/** A value within a text: lists with commas, hashes as JSON. */
export function stringifyFieldValue(value: Json): string {
  if (Array.isArray(value)) return (value as readonly Json[]).map(stringifyFieldValue).join(',');
  return isObject(value) ? JSON.stringify(value) : String(value);
}

/** `%{host}`, `%{[host][name]}` and `%{+YYYY.MM.dd}`, the event's own time. A field that is not there leaves the text as it is. */
export function interpolated(event: Event, text: string): string {
  if (!text.includes('%{')) return text;
  return text.replace(/%\{([^}]+)\}/g, (whole, inner: string) => {
    if (inner.startsWith('+')) {
      const atUs = parseTimeUs(String(event['@timestamp']));
      return atUs === undefined ? whole : jodaText(inner.slice(1), atUs);
    }
    const value = valueAt(event, pathOf(inner));
    return value === undefined ? whole : stringifyFieldValue(value);
  });
}

export function withTag(event: Event, tag: string): Event {
  const before = event['tags'];
  const tags = Array.isArray(before) ? (before as readonly Json[]) : before === undefined ? [] : [before];
  return tags.includes(tag) ? event : { ...event, tags: [...tags, tag] };
}
