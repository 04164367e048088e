/** At the end of a built-in lesson, starts the one that follows it in the curriculum. */
import { ArrowRight } from 'lucide-react';
import { lessonCards } from '../../../lessons/catalog.ts';
import { useText } from '../../kit/i18n.ts';
import { startLesson } from '../../lesson-state/lesson-lifecycle.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import css from './ending.module.css';

export function NextLessonButton() {
  const t = useText();
  const session = useSession();
  const index = useSessionState(({ lesson }) => lessonCards.findIndex(({ id }) => id === lesson));
  const next = index < 0 ? undefined : lessonCards[index + 1];
  if (next === undefined) return null;
  return (
    <button type="button" className={css.next} onClick={() => void startLesson(session, next.id)}>
      <span>
        <small>{t('story.nextLesson')}</small>
        {next.title[t.locale]}
      </span>
      <ArrowRight size={18} strokeWidth={1.75} aria-hidden />
    </button>
  );
}
