/** A playlist as plain data. docs/reference/playlist-format.md describes its file. */
import { MAP_LAYERS } from '../../../protocol/step-view.ts';
import type { Locale } from '../../kit/i18n.ts';

/** One text for all languages, or one per language. */
export type PlaylistText = string | Readonly<Record<Locale, string>>;

export const ARCHITECTURE_CHOICES = ['tour', ...MAP_LAYERS] as const;
export const ITEM_KINDS = ['lesson', 'architecture', 'component', 'slide'] as const;
export const MINUTES_MAX = 600;

interface LessonRange {
  readonly lesson: string;
  readonly from: string;
  readonly to: string;
}

/** An empty string stands for a field that is not set. */
export type PlaylistItem = { readonly minutes: number; readonly notes: PlaylistText } & (
  | (LessonRange & {
      readonly kind: 'lesson';
      /** The range in a lesson that has since been merged. It is saved instead, until the teacher accepts or changes the new one. */
      readonly former?: LessonRange | undefined;
    })
  | { readonly kind: 'architecture'; readonly architecture: (typeof ARCHITECTURE_CHOICES)[number] }
  | {
      readonly kind: 'component';
      readonly component: string;
      readonly view: string;
      readonly world: string;
      readonly caption: PlaylistText;
    }
  | { readonly kind: 'slide'; readonly slide: PlaylistText; readonly caption: PlaylistText }
);

export type ItemOf<Kind extends PlaylistItem['kind']> = Extract<PlaylistItem, { readonly kind: Kind }>;

export interface Playlist {
  readonly title: PlaylistText;
  readonly items: readonly PlaylistItem[];
}

export const textIn = (text: PlaylistText, locale: Locale): string =>
  typeof text === 'string' ? text : text[locale];

/** Editing a text that has two languages leaves the other one alone. */
export const withText = (text: PlaylistText, locale: Locale, value: string): PlaylistText =>
  typeof text === 'string' ? value : { ...text, [locale]: value };

/** The planned start of the item at `index`, or the total without one. */
export const plannedMinutes = ({ items }: Playlist, index = items.length): number =>
  items.slice(0, index).reduce((sum, { minutes }) => sum + minutes, 0);

/** Whole minutes behind the plan (positive) or ahead of it (negative); 0 within the item's own time slot. */
export function minutesBehind(playlist: Playlist, index: number, elapsedInMs: number): number {
  const elapsed = elapsedInMs / 60_000;
  const [start, end] = [plannedMinutes(playlist, index), plannedMinutes(playlist, index + 1)];
  return Math.trunc(elapsed - Math.min(Math.max(elapsed, start), end)) || 0;
}
