/** The imported lessons, listed after the built-in ones, and the button that creates a lesson. */
import { ListVideo, PencilLine } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { ensureCluster } from '../../session/places/navigator.ts';
import type { Session } from '../../session/session.ts';
import { LessonFileButton } from './lesson-file-button.tsx';
import css from './custom-lesson-list.module.css';
import { customLessons } from '../../lesson-state/custom-lessons.ts';

/** The lesson parser loads only when a file is opened. */
const openFile = async (session: Session, name: string, content: string): Promise<void> => {
  const { openLessonFile } = await import('./open-lesson.ts');
  await openLessonFile(session, name, content);
};

/** Behind the built-in lessons: those that came as files, and the way to make one. */
export function CustomLessonList({ onOpen }: { readonly onOpen: (id: string) => void }) {
  const t = useText();
  const session = useSession();
  const makeLesson = () => {
    ensureCluster(session);
    session.set({ overlay: 'lesson-maker' });
  };
  return (
    <section className={css.own} aria-label={t('lessons.custom')}>
      <h3>{t('lessons.custom')}</h3>
      {customLessons().map(({ card }) => (
        <Button key={card.id} onClick={() => onOpen(card.id)}>
          {card.title[t.locale]}
        </Button>
      ))}
      <Button look="quiet" icon={PencilLine} onClick={makeLesson}>
        {t('lessons.make')}
      </Button>
      <Button look="quiet" icon={ListVideo} onClick={() => session.set({ overlay: 'playlists' })}>
        {t('lessons.playlists')}
      </Button>
      <LessonFileButton
        label={t('lessons.openFile')}
        onFile={(name, content) => void openFile(session, name, content)}
      />
    </section>
  );
}
