/** Makes the time that an event tells the event's own. Models the plugin logstash-filter-date. */
import { formatSeconds, parseTimeUs } from '../../../../../kube/notation/time.ts';
import { type TimeZone, timeZoneOf, UTC } from '../../../../../kube/notation/time-zone.ts';
import type { Settings } from '../config/settings.ts';
import { pathOf, stringifyFieldValue, valueAt, withTag, withValue } from '../event.ts';
import { decorationOf, type Filter } from './filter.ts';
import { parseJoda, unknownLetter } from './time-format.ts';

export const DATE_SETTINGS = ['match', 'target', 'timezone', 'locale', 'tag_on_failure'];

/** ISO 8601 without a zone, or with a blank in its middle. */
function parseIso(text: string, zone: TimeZone, nowUs: number): number | undefined {
  const whole = text.trim().replace(' ', 'T').replace(',', '.');
  const [, date = '', fraction = ''] = /^([^.]*?)(?:\.(\d+))?$/.exec(whole) ?? [];
  const withColon = whole.replace(/([+-]\d\d)(\d\d)$/, '$1:$2');
  const zoned = parseTimeUs(withColon);
  if (zoned !== undefined) return zoned;
  const local =
    parseJoda("yyyy-MM-dd'T'HH:mm:ss", date, zone, nowUs) ?? parseJoda('yyyy-MM-dd', date, zone, nowUs);
  return local === undefined ? undefined : local + Number(fraction.padEnd(6, '0').slice(0, 6));
}

function parse(pattern: string, text: string, zone: TimeZone, nowUs: number): number | undefined {
  const number = text.trim() === '' ? Number.NaN : Number(text);
  switch (pattern) {
    case 'ISO8601':
      return parseIso(text, zone, nowUs);
    case 'UNIX':
      return Number.isFinite(number) ? Math.round(number * 1_000_000) : undefined;
    case 'UNIX_MS':
      return Number.isFinite(number) ? number * 1000 : undefined;
    default:
      return parseJoda(pattern, text, zone, nowUs);
  }
}

/** As events carry it: `2026-01-05T09:00:00.123Z` */
export function timestampOf(unixUs: number): string {
  const seconds = Math.floor(unixUs / 1_000_000);
  const milliseconds = Math.floor((unixUs - seconds * 1_000_000) / 1000);
  return `${formatSeconds(seconds).slice(0, -1)}.${String(milliseconds).padStart(3, '0')}Z`;
}

const WHOLE = new Set(['ISO8601', 'UNIX', 'UNIX_MS']);

export function dateFilter(settings: Settings): Filter {
  const [field, ...patterns] = settings.texts('match');
  if (field === undefined || patterns.length === 0)
    throw settings.problem('match', 'should have a field name and at least one date format');
  for (const pattern of patterns) {
    const letter = WHOLE.has(pattern) ? undefined : unknownLetter(pattern);
    if (letter !== undefined)
      throw settings.problem('match', `Illegal pattern component: ${letter} in "${pattern}"`);
  }
  const name = settings.text('timezone', 'UTC');
  const zone = name === 'UTC' ? UTC : timeZoneOf(name);
  if (zone === undefined)
    throw settings.problem('timezone', `The datetime zone id '${name}' is not recognised`);
  const target = pathOf(settings.text('target', '@timestamp'));
  const failures = settings.has('tag_on_failure') ? settings.texts('tag_on_failure') : ['_dateparsefailure'];
  const decorate = decorationOf(settings);
  return (event, { nowUnixUs }) => {
    const value = valueAt(event, pathOf(field));
    if (value === undefined) return event;
    const text = stringifyFieldValue(Array.isArray(value) ? (value[0] ?? '') : value);
    for (const pattern of patterns) {
      const atUs = parse(pattern, text, zone, nowUnixUs);
      if (atUs !== undefined) return decorate(withValue(event, target, timestampOf(atUs)));
    }
    return failures.reduce(withTag, event);
  };
}
