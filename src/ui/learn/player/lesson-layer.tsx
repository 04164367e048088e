/** The overlay of a running lesson: its question, the answer markers and the exit button. */
import { Undo2, X } from 'lucide-react';
import { Fragment, type RefObject, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { dialStepOf } from '../../../lessons/format/dial.ts';
import { hasBlanks } from '../../../lessons/format/has-blanks.ts';
import { IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { isKeyboardFocusLost } from '../../kit/lost-focus.ts';
import { setResumableLesson, useLeftLesson } from '../../lesson-state/lesson-branches.ts';
import { lessonLabel } from '../../lesson-state/lesson-label.ts';
import { asLessonStep } from '../../narration/story-step.ts';
import { useAtPlayhead, useSession, useSessionState, useStoryStep } from '../../session/hooks.ts';
import { updatePlace } from '../../session/places/navigator.ts';
import { SubjectHighlight } from '../../widgets/subjects/subject-highlight.tsx';
import { type DialRuns, useDialRuns } from '../dial/use-dial-runs.ts';
import { DetourExit } from './detour-exit.tsx';
import { FillInCallout } from './fill-in-callout.tsx';
import { LessonExit } from './lesson-exit.tsx';
import { ManifestControls } from './manifest-controls.tsx';
import { Recap } from './recap.tsx';
import { Closing } from './closing.tsx';
import { SetupNote } from './setup-note.tsx';
import { StepCommand } from './step-command.tsx';
import { WhatIfLayer } from './what-if-layer.tsx';
import css from './player.module.css';
import { pendingVerdict } from './pending-verdict.ts';
import { AnswerFeedback } from './feedback.tsx';
import { LessonTitle, LessonExitSlot } from './lesson-slots.tsx';
import { LessonFaultButtons } from './fault-buttons.tsx';
import { resumeLesson } from '../../lesson-state/lesson-lifecycle.ts';
import { lessonMomentAt } from '../../lesson-state/lesson-narration.ts';
import type { LessonPlayer } from './play-lesson.ts';
import {
  type SavedLessonProgress,
  NO_PROGRESS,
  saveProgress,
  useSavedProgress,
} from '../../lesson-state/progress.ts';
import { QuestionOnMap } from './question-on-map.tsx';
import './texts.ts';
import { useLessonPlayer } from './running-lesson.ts';
import { GoalReached, YourTurn } from './your-turn.tsx';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';

/** A dial's runs are computed during the steps before it, so that it answers at once. */
const DIAL_LEAD_IN_STEPS = 3;

/** What a running lesson lays over the map: its question, the places that answer it, the way out. */
export function LessonLayer() {
  return (
    <>
      <SubjectHighlight />
      <LessonControls />
    </>
  );
}

function LessonControls() {
  const played = useLessonPlayer();
  const kind = useSessionState((state) => state.place.kind);
  if (kind === 'what-if') return <DetourExit />;
  if (played === null) return kind === 'playground' ? <ResumeButton /> : null;
  if (kind === 'counterexample') return <WhatIfLayer scene={played.lesson} />;
  return <RunningLesson key={played.lesson.id} played={played} />;
}

/** A lesson that was left can be taken up again from anywhere, until the reader wants no more of it. */
function ResumeButton() {
  const t = useText();
  const session = useSession();
  const left = useLeftLesson();
  if (left === undefined) return null;
  return (
    <LessonExitSlot>
      <button type="button" title={left.title[t.locale]} onClick={() => void resumeLesson(session, left.id)}>
        <Undo2 size={16} strokeWidth={1.75} aria-hidden />
        {t('lessons.back')}
      </button>
      <IconButton icon={X} label={t('lessons.noBack')} onClick={() => setResumableLesson(null)} />
    </LessonExitSlot>
  );
}

function RunningLesson({ played }: { readonly played: LessonPlayer }) {
  const t = useText();
  const session = useSession();
  const layer = useRef<HTMLDivElement>(null);
  const { lesson, reading } = played;
  const progress = useSavedProgress()[lesson.id] ?? NO_PROGRESS;
  const moment = useAtPlayhead((_, us) =>
    lessonMomentAt(reading.progress(session.wholeTrace).moments, session.state.replay?.returnUs ?? us),
  );
  // What was asked at the previous step goes as soon as the next motion begins.
  const captioned = asLessonStep(useStoryStep())?.position.step;
  const isReplaying = useSessionState((state) => state.replay !== null);
  const step = moment === undefined ? 0 : lesson.steps.indexOf(moment.step) + 1;
  const dialStep = dialStepOf(lesson);
  const dialAt = lesson.steps.findIndex((one) => one === dialStep) + 1;
  const dialRuns = useDialRuns(lesson, step >= dialAt - DIAL_LEAD_IN_STEPS && step <= dialAt);
  const runs = step === dialAt ? dialRuns : undefined;
  useEffect(() => {
    if (step === 0) return;
    updatePlace(session, 'lesson', { step });
    saveProgress(lesson.id, { step });
  }, [session, lesson, step]);
  // Next lesson is offered with the last caption, which comes before the playhead reaches that step.
  const isDone = (captioned ?? step) === lesson.steps.length;
  useEffect(() => {
    if (isDone) saveProgress(lesson.id, { isDone });
  }, [lesson, isDone]);
  // The answer or the button that has ended a step is gone with it.
  useEffect(() => {
    if (isKeyboardFocusLost()) document.querySelector<HTMLElement>('[data-next-button]')?.focus();
  }, [step, captioned]);
  return (
    <div ref={layer} className={css.layer} data-lesson-id={lesson.id} data-step={moment?.step.text}>
      <LessonTitle title={lessonLabel(t, lesson.id, lesson.texts[t.locale].title)} />
      <LessonExit id={lesson.id} />
      <StepCommand played={played} />
      {moment !== undefined && !isReplaying && (captioned ?? step) === step && (
        <Fragment key={moment.step.text}>
          {moment.step.manifest && <ManifestControls {...{ played, moment }} />}
          <AtMoment {...{ layer, played, moment, progress, runs }} />
        </Fragment>
      )}
    </div>
  );
}

/** Whether the step shows the result of a task that the learner solved, and did not skip. */
function useIsSolved({ lesson: { steps }, store }: LessonPlayer, { step }: LessonMoment): boolean {
  const before = steps[steps.indexOf(step) - 1];
  const isDone = useStore(store, ({ isDoneByLearner }) => isDoneByLearner[before?.text ?? ''] === true);
  // After a task with blanks, the picture shows the checks instead.
  return isDone && !hasBlanks(before) && (step.kind === 'say' || step.kind === 'end');
}

/** One thing at a time: what the run said to an answer, else what is asked or offered. */
function AtMoment({
  layer,
  played,
  moment,
  progress,
  runs,
}: {
  readonly layer: RefObject<HTMLDivElement | null>;
  readonly played: LessonPlayer;
  readonly moment: LessonMoment;
  readonly progress: SavedLessonProgress;
  readonly runs: DialRuns | undefined;
}) {
  const session = useSession();
  const isSolved = useIsSolved(played, moment);
  const { step } = moment;
  const { said } = progress;
  const trace = session.wholeTrace;
  const due = pendingVerdict(trace, played.reading.progress(trace).moments, moment, progress);
  if (due !== null) {
    const { text } = due.question.step;
    return <AnswerFeedback key={text} {...{ played, ...due }} said={said[text] ?? ''} />;
  }
  if (step.kind === 'end' && step.subjects.length > 0)
    return <Closing lesson={played.lesson} {...{ moment, runs, isSolved }} />;
  if (runs !== undefined || step.recalls !== undefined) return <Recap lesson={played.lesson} runs={runs} />;
  if (isSolved) return <GoalReached {...{ moment }} />;
  if (step.kind === 'break') return <LessonFaultButtons {...{ played, moment }} />;
  if (hasBlanks(step)) return <FillInCallout {...{ played, moment }} />;
  if (step.kind === 'try') return <YourTurn {...{ played, moment }} />;
  if (step.isStaged) return <SetupNote {...{ played, moment }} />;
  return step.ask !== null && said[step.text] === undefined ? (
    <QuestionOnMap {...{ layer, played, moment }} ask={step.ask} />
  ) : null;
}
