/** A playlist's file. docs/reference/playlist-format.md describes it. */
import * as v from 'valibot';
import type { Schema } from '../../../base/schema/issue.ts';
import { byKey, isMapping, mapping } from '../../../base/schema/mappings.ts';
import { convert, either, integer, list, oneOf, text, unchecked } from '../../../base/schema/values.ts';
import { currentLessonId, currentStepId, MERGED_LESSONS } from '../../../lessons/merged-lessons.ts';
import {
  ARCHITECTURE_CHOICES,
  MINUTES_MAX,
  type Playlist,
  type PlaylistItem,
  type PlaylistText,
} from './playlist.ts';

export const PLAYLIST_VERSION = 1;

const translations = convert(
  mapping({ en: v.optional(text), 'zh-CN': v.optional(text) }),
  ({ en, 'zh-CN': chinese }): PlaylistText =>
    en === undefined || chinese === undefined ? (en ?? chinese ?? '') : { en, 'zh-CN': chinese },
);

const playlistText = either(isMapping, translations, text);
const optionalText = v.optional(text, '');
const caption = v.optional(playlistText, '');
const COMMON = { minutes: v.optional(integer(0, MINUTES_MAX), 0), notes: v.optional(playlistText, '') };

const item = byKey<PlaylistItem>({
  lesson: convert(mapping({ lesson: text, from: optionalText, to: optionalText, ...COMMON }), (fields) => ({
    kind: 'lesson',
    ...fields,
    lesson: currentLessonId(fields.lesson),
    from: currentStepId(fields.lesson, fields.from),
    to: currentStepId(fields.lesson, fields.to),
    ...(MERGED_LESSONS.has(fields.lesson) && {
      former: { lesson: fields.lesson, from: fields.from, to: fields.to },
    }),
  })),
  architecture: convert(mapping({ architecture: oneOf(ARCHITECTURE_CHOICES), ...COMMON }), (fields) => ({
    kind: 'architecture',
    ...fields,
  })),
  component: convert(
    mapping({ component: text, view: optionalText, world: optionalText, caption, ...COMMON }),
    (fields) => ({ kind: 'component', ...fields }),
  ),
  slide: convert(mapping({ slide: playlistText, caption, ...COMMON }), (fields) => ({
    kind: 'slide',
    ...fields,
  })),
});

export const playlistSchema: Schema<Playlist> = convert(
  mapping({ playlist: unchecked(v.literal(PLAYLIST_VERSION)), title: playlistText, items: list(item) }),
  ({ title, items }) => ({ title, items }),
);
