/** A lesson looks and works the same in the course, in a topic and in search results. */
import { CircleCheck, Info } from 'lucide-react';
import type { ReactNode } from 'react';
import type { LessonCard } from '../../../lessons/format/lesson.ts';
import { lessonOutlines } from '../../../lessons/outlines.ts';
import { IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { NO_PROGRESS, type ProgressByLesson } from '../../lesson-state/progress.ts';
import css from './lesson-list.module.css';
import { LessonPicture } from './lesson-picture.tsx';

/** What all lists on the page share. */
export interface ListContext {
  readonly progress: ProgressByLesson;
  /** The lesson of the primary button. */
  readonly nextId: string | undefined;
  readonly onOpen: (id: string) => void;
  readonly onDetails: (id: string, button: HTMLElement) => void;
}

interface LessonItemProps extends Pick<LessonCard, 'id' | 'number' | 'minutes'> {
  readonly title: string;
  readonly line?: string | undefined;
  readonly picture: ReactNode;
  readonly list: ListContext;
}

export function LessonItem({ id, number, minutes, title, line, picture, list }: LessonItemProps) {
  const t = useText();
  const { isDone, step } = list.progress[id] ?? NO_PROGRESS;
  // The first page has no outline, and so no details.
  const steps = lessonOutlines.get(id)?.steps.length;
  const status =
    steps !== undefined && step > 0 && !isDone
      ? t('index.isAt', { n: Math.min(step, steps), of: steps })
      : t('index.minutes', { n: minutes });
  return (
    <li className={css.item} data-next={id === list.nextId}>
      <button
        type="button"
        className={css.lesson}
        data-lesson={id}
        aria-current={id === list.nextId}
        onClick={() => list.onOpen(id)}
      >
        <span className={css.picture}>{picture}</span>
        <span className={css.words}>
          <strong>{title}</strong> {line !== undefined && <span className={css.line}>{line} </span>}
          <small className="numbers">
            {isDone && <CircleCheck size={16} role="img" aria-label={t('index.isDone')} />}
            {t('lessons.number', { number })} · {status}
          </small>
        </span>
      </button>
      {steps !== undefined && (
        <IconButton
          icon={Info}
          className={css.details}
          label={t('index.details', { name: title })}
          aria-haspopup="dialog"
          onClick={(event) => list.onDetails(id, event.currentTarget)}
        />
      )}
    </li>
  );
}

interface LessonRowsProps {
  readonly label: string;
  readonly cards: readonly LessonCard[];
  readonly list: ListContext;
}

export function LessonRows({ label, cards, list }: LessonRowsProps) {
  const t = useText();
  return (
    <ul className={css.rows} aria-label={label}>
      {cards.map((card) => (
        <LessonItem
          key={card.id}
          id={card.id}
          number={card.number}
          minutes={card.minutes}
          title={card.title[t.locale]}
          line={card.line[t.locale]}
          picture={<LessonPicture card={card} />}
          list={list}
        />
      ))}
    </ul>
  );
}
