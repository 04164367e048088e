/** What a filter is, and what all of them can do besides when they have found what they look for. Models logstash-core/lib/logstash/filters/base.rb. */
import type { Settings } from '../config/settings.ts';
import { type Event, interpolated, pathOf, valueAt, withoutValue, withTag, withValue } from '../event.ts';

/** Null: the event is dropped. */
export type Filter = (event: Event, clock: Clock) => Event | null;

export interface Clock {
  /** Microseconds since 1970. */
  readonly nowUnixUs: number;
  /** In [0, 1). */
  readonly chance: () => number;
}

export function decorationOf(settings: Settings): (event: Event) => Event {
  const added = settings.textPairs('add_field');
  const removed = settings.texts('remove_field');
  const tags = settings.texts('add_tag');
  const goneTags = settings.texts('remove_tag');
  return (event) => {
    let now = event;
    for (const [name, text] of added) {
      const path = pathOf(interpolated(now, name));
      const value = interpolated(now, text);
      const before = valueAt(now, path);
      // A field that is there already becomes a list.
      const all = before === undefined ? value : [...(Array.isArray(before) ? before : [before]), value];
      now = withValue(now, path, all);
    }
    for (const name of removed) now = withoutValue(now, pathOf(interpolated(now, name)));
    for (const tag of tags) now = withTag(now, interpolated(now, tag));
    const { tags: before } = now;
    if (goneTags.length > 0 && Array.isArray(before))
      now = { ...now, tags: before.filter((tag) => !goneTags.includes(String(tag))) };
    return now;
  };
}
