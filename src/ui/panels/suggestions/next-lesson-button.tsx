/** At the end of a built-in lesson, starts the one that follows it in the curriculum. */
import { ArrowRight } from 'lucide-react';
import { lessonCards } from '../../../lessons/catalog.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { startLesson } from '../../lesson-state/lesson-lifecycle.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';

export function NextLessonButton() {
  const t = useText();
  const session = useSession();
  const index = useSessionState(({ lesson }) => lessonCards.findIndex(({ id }) => id === lesson));
  const next = index < 0 ? undefined : lessonCards[index + 1];
  if (next === undefined) return null;
  return (
    <Button
      look="primary"
      icon={ArrowRight}
      title={next.title[t.locale]}
      onClick={() => void startLesson(session, next.id)}
    >
      {t('story.nextLesson')}
    </Button>
  );
}
