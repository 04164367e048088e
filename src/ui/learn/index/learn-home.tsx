import { ChevronRight } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { COURSE, FINAL_TASK_PLACE, FIRST_PAGE } from '../../../lessons/course.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSavedProgress } from '../../lesson-state/progress.ts';
import { useSession } from '../../session/hooks.ts';
import { goTo } from '../../session/places/navigator.ts';
import { CustomLessonList } from '../editor/custom-lesson-list.tsx';
import { COURSE_IN_MINUTES, CourseTiles } from './course-tiles.tsx';
import { startOrContinue } from './enter-lesson.ts';
import { lessonEntries } from './entries.ts';
import { type LessonFilter, NO_FILTER } from './filter-lessons.ts';
import { LessonFilters, LessonSearch } from './filters.tsx';
import { FinalTask } from './final-task.tsx';
import { focusNeighbor } from './grid-navigation.ts';
import css from './learn-home.module.css';
import { LessonDetails } from './lesson-details.tsx';
import { hasReachedFinalTask, isFirstPageNext, nextLesson } from './next-lesson.ts';
import { ProgressNotice } from './progress-notice.tsx';
import { SavedProgress } from './saved-progress.tsx';
import { SearchResults } from './search-results.tsx';
import './texts.ts';
import { TopicFolds } from './topic-folds.tsx';

interface LearnHomeProps {
  /** The lesson whose details are open. An ID that is not a built-in lesson's opens nothing. */
  readonly selected?: string | undefined;
  readonly onSelect: (id: string | undefined) => void;
  /** It is a lab, so Labs keeps its result. */
  readonly isFinalTaskDone: boolean;
}

interface ContinueButtonProps {
  readonly name: string;
  readonly isStart?: boolean;
  readonly onClick: () => void;
}

function ContinueButton({ name, isStart = false, onClick }: ContinueButtonProps) {
  const t = useText();
  return (
    <Button look="primary" className={css.next} onClick={onClick}>
      {t(isStart ? 'course.start' : 'course.continue', { name })}
      <ChevronRight size={18} aria-hidden />
    </Button>
  );
}

/** The list of all lessons: the course, the others by topic, and the user's own. */
export function LearnHome({ selected, onSelect, isFinalTaskDone }: LearnHomeProps) {
  const t = useText();
  const session = useSession();
  const progress = useSavedProgress();
  const [typed, setTyped] = useState('');
  // Null while the filters are hidden.
  const [filter, setFilter] = useState<LessonFilter | null>(null);
  const home = useRef<HTMLElement>(null);
  const entry = lessonEntries.find(({ card }) => card.id === selected);
  const opener = useRef<HTMLElement>(null);
  const hasDetails = entry !== undefined;
  // The sheet has no trigger of its own to return the focus to.
  useEffect(() => {
    if (hasDetails) opener.current ??= home.current;
    else {
      opener.current?.focus();
      opener.current = null;
    }
  }, [hasDetails]);

  const onOpen = (id: string) => startOrContinue(session, id);
  const onDetails = (id: string, button: HTMLElement) => {
    opener.current = button;
    onSelect(id);
  };
  const clear = () => {
    setTyped('');
    setFilter(null);
    home.current?.focus();
  };
  const openFinalTask = () => void goTo(session, FINAL_TASK_PLACE);
  const isFinalTaskNext = !isFinalTaskDone && hasReachedFinalTask(progress);
  const isNew = isFirstPageNext(progress);
  const next = isNew || isFinalTaskNext ? undefined : nextLesson(progress);
  const list = { progress, nextId: isNew ? FIRST_PAGE : next?.id, onOpen, onDetails };
  const query = typed.trim();
  const active = filter ?? NO_FILTER;
  const hasResults = query !== '' || active.domain !== null || active.timeInMinutes > 0;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- arrow keys move between the buttons in it
    <main ref={home} id="map" className={css.home} tabIndex={-1} data-own-arrows onKeyDown={focusNeighbor}>
      <ProgressNotice progress={progress} />
      <header>
        <h2>{t('course.title', { count: COURSE.length })}</h2>
        <p>{t('course.minutes', { minutes: Math.round(COURSE_IN_MINUTES / 5) * 5 })}</p>
        <LessonSearch
          typed={typed}
          onType={setTyped}
          showsFilters={filter !== null}
          onToggleFilters={() => setFilter(filter === null ? NO_FILTER : null)}
        />
        {isNew && <ContinueButton isStart name={t('shell.firstPage')} onClick={() => onOpen(FIRST_PAGE)} />}
        {next && <ContinueButton name={next.title[t.locale]} onClick={() => onOpen(next.id)} />}
        {isFinalTaskNext && <ContinueButton name={t('course.final')} onClick={openFinalTask} />}
      </header>
      {filter !== null && <LessonFilters filter={filter} onChange={setFilter} />}
      {hasResults ? (
        <SearchResults query={query} filter={active} list={list} onClear={clear} />
      ) : (
        <>
          <CourseTiles list={list} />
          <FinalTask isDone={isFinalTaskDone} isNext={isFinalTaskNext} onOpen={openFinalTask} />
          <TopicFolds list={list} />
          <CustomLessonList onOpen={onOpen} />
        </>
      )}
      <SavedProgress progress={progress} />
      {entry && <LessonDetails entry={entry} progress={progress} onSelect={onSelect} />}
    </main>
  );
}
