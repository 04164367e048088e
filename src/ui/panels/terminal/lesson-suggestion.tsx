/** Suggests a related lesson below a "not simulated yet" message. */
import { GraduationCap } from 'lucide-react';
import { lessonCards } from '../../../lessons/catalog.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { startLesson } from '../../lesson-state/lesson-lifecycle.ts';
import css from './terminal.module.css';

/** Below "not simulated yet": what can be seen of that subject all the same. kubectl itself knows no lessons. */
export function LessonSuggestion({ id }: { readonly id: string }) {
  const t = useText();
  const session = useSession();
  const card = lessonCards.find((known) => known.id === id);
  if (card === undefined) return null;
  return (
    <div className={css.candidates}>
      <Button size="small" icon={GraduationCap} onClick={() => void startLesson(session, id)}>
        {t('panels.terminal.nearestLesson', { title: card.title[t.locale] })}
      </Button>
    </div>
  );
}
