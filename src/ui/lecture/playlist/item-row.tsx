/** One line of a playlist's outline. */
import { CornerDownRight, TriangleAlert } from 'lucide-react';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { type TextCode, type Translate, useText } from '../../kit/i18n.ts';
import { useLesson } from '../../lesson-state/current-lesson.ts';
import { itemLabel } from './item-title.ts';
import css from './playlist-sheet.module.css';
import { type Playlist, type PlaylistItem, plannedMinutes } from './playlist.ts';
import { type ItemNotice, stepRangeOf } from './references.ts';

const startTime = (minutes: number): string =>
  `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`;

/** A part of a lesson names its steps, and one that continues the previous item does not repeat the title. */
function labelsOf(
  t: Translate,
  item: PlaylistItem,
  lesson: Lesson | null,
  continues: boolean,
): { readonly title: string; readonly detail: string } {
  const whole = { title: itemLabel(item, t), detail: t(`playlist.kind.${item.kind}`) };
  if (item.kind !== 'lesson' || lesson === null) return whole;
  const [first, last] = stepRangeOf(item, lesson);
  if (first < 0 || last < first || last - first === lesson.steps.length - 1) return whole;
  const isSummary = first === last && lesson.steps[first]?.chapter === 'end';
  return {
    title: continues ? t(isSummary ? 'playlist.row.summary' : 'playlist.row.continued') : whole.title,
    detail:
      first === last
        ? t('playlist.row.step', { step: first + 1 })
        : t('playlist.row.steps', { first: first + 1, last: last + 1 }),
  };
}

function flagOf({ isAdvice, replacement }: ItemNotice): TextCode {
  if (isAdvice === true) return 'playlist.unanswered';
  return replacement ? 'playlist.changed' : 'playlist.broken';
}

interface Props {
  readonly playlist: Playlist;
  readonly item: PlaylistItem;
  readonly index: number;
  readonly notice: ItemNotice | null | undefined;
  readonly isSelected: boolean;
  readonly onSelect: () => void;
}

const lessonIdOf = (item: PlaylistItem | undefined): string | null =>
  item?.kind === 'lesson' ? item.lesson : null;

export function ItemRow({ playlist, item, index, notice, isSelected, onSelect }: Props) {
  const t = useText();
  const id = lessonIdOf(item);
  const continues = id !== null && id === lessonIdOf(playlist.items[index - 1]);
  const { title, detail } = labelsOf(t, item, useLesson(id), continues);
  return (
    <button type="button" aria-current={isSelected} data-kind={item.kind} onClick={onSelect}>
      <time>{startTime(plannedMinutes(playlist, index))}</time>
      <strong>
        {continues && <CornerDownRight size={14} aria-hidden />}
        {title}
      </strong>
      {notice ? (
        <span className={css.flag}>
          <TriangleAlert size={14} aria-hidden />
          {t(flagOf(notice))}
        </span>
      ) : (
        <span>{detail}</span>
      )}
      <span>{item.minutes > 0 && t('playlist.minutes', { minutes: item.minutes })}</span>
    </button>
  );
}
