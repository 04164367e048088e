/**
 * Offsets of time zones, without asking the host: its data would differ from machine to machine. Each zone is known by its POSIX TZ rule, such as
 * `CET-1CEST,M3.5.0,M10.5.0/3`, so that times before the rule began come out by today's rule.
 */
import { civilFromDays, daysFromCivil } from './time.ts';
import table from './time-zones.json' with { type: 'json' };

const DAY = 86_400;

/** `M10.5.0/3`: the week's day of a month (week 5 = the last), and the second of that day. */
interface Change {
  readonly month: number;
  readonly week: number;
  readonly weekday: number;
  readonly second: number;
}

export interface TimeZone {
  /** Seconds east of UTC. */
  readonly standard: number;
  readonly summer?: { readonly offset: number; readonly from: Change; readonly to: Change };
}

export const UTC: TimeZone = { standard: 0 };

const NAME = String.raw`(?:<[^>]+>|[A-Za-z]+)`;
const OFFSET = String.raw`([+-]?\d+(?::\d+){0,2})`;
const RULE = new RegExp(`^${NAME}${OFFSET}(?:${NAME}${OFFSET}?,([^,]+),([^,]+))?$`);
const CHANGE = /^M(\d+)\.(\d)\.(\d)(?:\/([+-]?\d+(?::\d+){0,2}))?$/;

/** `-3:30` → seconds. */
function secondsOf(text: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = text.replace(/^[+-]/, '').split(':').map(Number);
  return (text.startsWith('-') ? -1 : 1) * (hours * 3600 + minutes * 60 + seconds);
}

function changeOf(text: string): Change {
  const [, month, week, weekday, time = '2'] = CHANGE.exec(text) ?? [];
  return { month: Number(month), week: Number(week), weekday: Number(weekday), second: secondsOf(time) };
}

function parseRule(rule: string): TimeZone {
  const [, west = '0', summerWest, from, to] = RULE.exec(rule) ?? [];
  // POSIX counts westwards.
  const standard = 0 - secondsOf(west);
  if (from === undefined || to === undefined) return { standard };
  const offset = summerWest === undefined ? standard + 3600 : 0 - secondsOf(summerWest);
  return { standard, summer: { offset, from: changeOf(from), to: changeOf(to) } };
}

const ZONES: ReadonlyMap<string, TimeZone> = new Map(
  Object.entries(table).flatMap(([rule, names]) => {
    const zone = parseRule(rule);
    return names.split(' ').map((name) => [name, zone] as const);
  }),
);

/** The zone of this name, capitals and all; undefined when there is none. The empty name and `Local` are UTC, as on a server. */
export function timeZoneOf(name: string): TimeZone | undefined {
  return name === '' || name === 'Local' ? UTC : ZONES.get(name);
}

/** Local seconds at which the offset changes in a year. */
function changeAt(year: number, { month, week, weekday, second }: Change): number {
  const first = daysFromCivil(year, month, 1);
  const firstWeekday = (first + 4) % 7;
  let day = first + ((weekday - firstWeekday + 7) % 7) + (week - 1) * 7;
  const next = month === 12 ? daysFromCivil(year + 1, 1, 1) : daysFromCivil(year, month + 1, 1);
  while (day >= next) day -= 7;
  return day * DAY + second;
}

/** Seconds east of UTC at a Unix second. */
export function offsetAt({ standard, summer }: TimeZone, unixSeconds: number): number {
  if (summer === undefined) return standard;
  const { year } = civilFromDays(Math.floor((unixSeconds + standard) / DAY));
  const from = changeAt(year, summer.from) - standard;
  const to = changeAt(year, summer.to) - summer.offset;
  const isSummer =
    from < to ? from <= unixSeconds && unixSeconds < to : !(to <= unixSeconds && unixSeconds < from);
  return isSummer ? summer.offset : standard;
}

/** The Unix second at which clocks in a zone show `localSeconds`. A time that they skip or show twice comes out as Go's time.Date has it. */
export function unixOf(zone: TimeZone, localSeconds: number): number {
  const offset = offsetAt(zone, localSeconds);
  return localSeconds - offsetAt(zone, localSeconds - offset);
}
