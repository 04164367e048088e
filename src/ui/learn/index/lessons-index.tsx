import './texts.ts';
import { useEffect, useMemo, useState } from 'react';
import { useText } from '../../kit/i18n.ts';
import { Sheet } from '../../kit/sheet.tsx';
import { useKnowledge } from '../../search/use-knowledge.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { type ProgressByLesson, useSavedProgress } from '../../lesson-state/progress.ts';
import { filterLessons } from './filter-lessons.ts';
import { LessonDetails } from './lesson-details.tsx';
import { lessonEntries, type LessonIndexEntry } from './entries.ts';
import { type FilterValues, LessonFilters } from './filters.tsx';
import { findLessons } from './find-lessons.ts';
import { SavedProgress } from './saved-progress.tsx';
import { lessonInUrl, setLessonInUrl } from './lesson-url.ts';
import css from './lessons-index.module.css';
import { LessonList } from './lesson-list.tsx';
import { useIsNarrow } from './use-is-narrow.ts';

/** Every lesson of the curriculum on one page, by level: what it answers, what comes before it, how far one has come. */
export function LessonsIndex() {
  const t = useText();
  const session = useSession();
  const open = useSessionState((state) => state.overlay === 'lessons');
  return (
    <Sheet
      place="page"
      open={open}
      title={t('index.title')}
      onOpenChange={(now) => session.set({ overlay: now ? 'lessons' : null })}
    >
      <Index running={session.state.lesson} />
    </Sheet>
  );
}

const ALL: FilterValues = { typed: '', exam: 'cka', domain: null, timeInMinutes: 0 };

/** The lesson that one is most likely here for: the one that runs, else one that was begun, else the first that is not done. */
function likely(progress: ProgressByLesson, running: string | null): string {
  const isOpen = ({ card }: LessonIndexEntry) => progress[card.id]?.isDone !== true;
  const begun = lessonEntries.find((entry) => isOpen(entry) && (progress[entry.card.id]?.step ?? 0) > 0);
  return running ?? (begun ?? lessonEntries.find(isOpen) ?? lessonEntries[0])?.card.id ?? '';
}

interface IndexProps {
  readonly running: string | null;
}

function Index({ running }: IndexProps) {
  const progress = useSavedProgress();
  const [chosen, setChosen] = useState(ALL);
  const [wanted, setWanted] = useState(() => lessonInUrl() || likely(progress, running));
  const t = useText();
  const knowledge = useKnowledge();
  const isNarrow = useIsNarrow();
  const typed = chosen.typed.trim();
  const { entries, isOnlyRelated, term } = useMemo(() => findLessons(typed, knowledge), [typed, knowledge]);
  const found = filterLessons(entries, chosen);
  // What is shown of one lesson is of one that is in sight.
  const shown = found.find(({ card }) => card.id === wanted) ?? found[0];
  const id = shown?.card.id;
  useEffect(() => {
    if (id !== undefined) setLessonInUrl(id);
  }, [id]);
  useEffect(() => {
    const follow = () => setWanted((before) => lessonInUrl() || before);
    window.addEventListener('hashchange', follow);
    return () => {
      window.removeEventListener('hashchange', follow);
      setLessonInUrl(null);
    };
  }, []);
  const choose = (other: string) => {
    setWanted(other);
    // What is asked for by name is shown, whatever was chosen before.
    if (!found.some(({ card }) => card.id === other)) setChosen({ ...ALL, exam: chosen.exam });
  };
  const details = shown !== undefined && (
    <LessonDetails key={id} entry={shown} progress={progress} onChoose={choose} />
  );
  return (
    <div className={css.index}>
      <div className={css.all}>
        <LessonFilters chosen={chosen} found={found} onChange={setChosen} />
        {term !== undefined && (
          <div role="note" aria-label={t('index.term')}>
            <p className={css.term}>
              <strong>{term.title(t)}</strong> {term.detail?.(t)}
            </p>
          </div>
        )}
        <LessonList
          entries={found}
          isRanked={typed !== ''}
          isOnlyRelated={isOnlyRelated}
          chosen={id ?? ''}
          progress={progress}
          onChoose={choose}
          onClear={() => setChosen(ALL)}
          typed={typed}
        >
          {isNarrow && details}
        </LessonList>
        <SavedProgress progress={progress} />
      </div>
      {!isNarrow && details}
    </div>
  );
}
