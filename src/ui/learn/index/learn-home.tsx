import { ArrowRight, ChevronRight, LayoutGrid } from 'lucide-react';
import { useEffect } from 'react';
import { lessonCards } from '../../../lessons/catalog.ts';
import { COURSE, FIRST_PAGE } from '../../../lessons/course.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { isLessonInProgress, resumeLesson, startLesson } from '../../lesson-state/lesson-lifecycle.ts';
import { useSavedProgress } from '../../lesson-state/progress.ts';
import { hasCanvasMoved } from '../../session/canvas.ts';
import { useSession } from '../../session/hooks.ts';
import type { SessionState } from '../../session/state.ts';
import { CourseTiles } from './course-tiles.tsx';
import css from './learn-home.module.css';
import './texts.ts';
import { TopicFolds } from './topic-folds.tsx';

const FIRST_PAGE_IN_MINUTES = 3;
const COURSE_IN_MINUTES = COURSE.reduce(
  (sum, { id }) => sum + (lessonCards.find((card) => card.id === id)?.minutes ?? FIRST_PAGE_IN_MINUTES),
  0,
);

/** A change in any of these is a request to see the cluster, such as from the search or a key. */
const CLUSTER_FIELDS = [
  'mode',
  'lesson',
  'world',
  'branch',
  'guest',
  'hasActed',
  'replay',
  'selection',
  'drawerOpen',
  'presenting',
  'playing',
] as const satisfies readonly (keyof SessionState)[];

/** Learn without a lesson: the course, and the other lessons by topic. */
export function LearnHome() {
  const t = useText();
  const session = useSession();
  useEffect(
    () =>
      session.store.subscribe((now, before) => {
        if (
          now.isOnLearnHome &&
          (hasCanvasMoved(now, before) || CLUSTER_FIELDS.some((field) => now[field] !== before[field]))
        )
          session.set({ isOnLearnHome: false });
      }),
    [session],
  );
  const progress = useSavedProgress();
  // Learn is reached through the first page, so that is never the next step.
  const isDone = (id: string) => progress[id]?.isDone === true;
  const next = COURSE.find(({ id }) => id !== FIRST_PAGE && !isDone(id));
  const onOpen = (id: string) => {
    if (id === FIRST_PAGE) session.set({ isOnFirstPage: true });
    else void (isLessonInProgress(session, id) ? resumeLesson : startLesson)(session, id);
  };
  return (
    <main id="map" className={css.home} tabIndex={-1}>
      <header>
        <h2>{t('course.title', { count: COURSE.length })}</h2>
        <p>{t('course.minutes', { minutes: Math.round(COURSE_IN_MINUTES / 5) * 5 })}</p>
        <Button look="quiet" icon={LayoutGrid} onClick={() => session.set({ overlay: 'lessons' })}>
          {t('index.title')}
        </Button>
        <Button look="quiet" onClick={() => session.set({ isOnLearnHome: false })}>
          {t('index.ownCluster')}
          <ArrowRight size={16} aria-hidden />
        </Button>
        {next && (
          <Button look="primary" size="large" onClick={() => onOpen(next.id)}>
            {t('course.continue', { name: t(`course.${next.id}`) })}
            <ChevronRight size={18} aria-hidden />
          </Button>
        )}
      </header>
      <CourseTiles {...{ next, isDone, onOpen }} />
      <TopicFolds {...{ isDone, onOpen }} />
    </main>
  );
}
