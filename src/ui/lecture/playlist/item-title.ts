/** What a playlist item is called in lists and on screen. */
import type { Translate } from '../../kit/i18n.ts';
import { allLessonCards } from '../../lesson-state/custom-lessons.ts';
import { lessonLabel } from '../../lesson-state/lesson-label.ts';
import { type PlaylistItem, textIn } from './playlist.ts';
import './texts.ts';

export function itemTitle(item: PlaylistItem, t: Translate): string {
  switch (item.kind) {
    case 'lesson':
      return allLessonCards().find(({ id }) => id === item.lesson)?.title[t.locale] ?? item.lesson;
    case 'architecture':
      return t('playlist.title.architecture', { what: t(`playlist.architecture.${item.architecture}`) });
    case 'component':
      return t('playlist.title.component', { component: item.component });
    case 'slide':
      return textIn(item.slide, t.locale);
  }
}

/** The editor adds a lesson's number. The audience sees only its title. */
export const itemLabel = (item: PlaylistItem, t: Translate): string =>
  item.kind === 'lesson' ? lessonLabel(t, item.lesson, itemTitle(item, t)) : itemTitle(item, t);
