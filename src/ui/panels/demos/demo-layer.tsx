import { Undo2, X } from 'lucide-react';
import { type RefObject, useEffect, useRef } from 'react';
import type { LessonMoment } from '../../../lessons/follow-lesson.ts';
import { lessonCards } from '../../../lessons/shelf.ts';
import { IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { Arranged } from './arranged.tsx';
import { useAside } from './aside.ts';
import { AsideLayer } from './aside-layer.tsx';
import css from './demos.module.css';
import { dueVerdict } from './due-verdict.ts';
import { Feedback } from './feedback.tsx';
import { LessonTitle, LessonWay } from './off-map.tsx';
import { Offers } from './offers.tsx';
import { goOnWithDemo, leaveDemo, offerWayBackTo } from './open-demo.ts';
import { momentAt, type PlayedLesson } from './play-lesson.ts';
import { type DemoProgress, NOTHING, remember, useProgress } from './progress.ts';
import { QuestionOnMap } from './question-on-map.tsx';
import './texts.ts';
import { useDemo } from './use-demo.ts';
import { Reached, YourTurn } from './your-turn.tsx';

/** What a running demo lays over the map: its question, the places that answer it, the way out. */
export function DemoLayer() {
  const played = useDemo();
  const aside = useAside();
  const branch = useSessionState((state) => state.branch);
  if (played !== null) return <Running key={played.lesson.id} played={played} />;
  return aside !== null && aside.branch === branch ? <AsideLayer aside={aside} /> : <WayBack />;
}

/** A demo that was left can be taken up again from anywhere, until the reader wants no more of it. */
function WayBack() {
  const t = useText();
  const session = useSession();
  const progress = useProgress();
  const isFree = useSessionState((state) => state.lesson === null && state.branches.length > 0);
  const left = lessonCards.find(({ id }) => progress[id]?.isLeft === true && !progress[id].isDone);
  if (!isFree || left === undefined) return null;
  return (
    <LessonWay>
      <button type="button" title={left.title[t.locale]} onClick={() => void goOnWithDemo(session, left.id)}>
        <Undo2 size={16} strokeWidth={1.75} aria-hidden />
        {t('lessons.back')}
      </button>
      <IconButton icon={X} label={t('lessons.noBack')} onClick={() => offerWayBackTo(null)} />
    </LessonWay>
  );
}

function Running({ played }: { readonly played: PlayedLesson }) {
  const t = useText();
  const session = useSession();
  const layer = useRef<HTMLDivElement>(null);
  const { lesson, reading } = played;
  const progress = useProgress()[lesson.id] ?? NOTHING;
  const moment = useAtPlayhead((_, us) => momentAt(reading.progress(session.wholeTrace).moments, us));
  const step = moment === undefined ? 0 : lesson.steps.indexOf(moment.step) + 1;
  useEffect(() => {
    if (step === 0) return;
    remember(lesson.id, { step, ...(step === lesson.steps.length ? { isDone: true } : {}) });
  }, [lesson, step]);
  return (
    <div ref={layer} className={css.layer} data-demo={lesson.id} data-step={moment?.step.text}>
      <LessonTitle title={lesson.texts[t.locale].title} />
      <LessonWay>
        <button type="button" onClick={() => void leaveDemo(session)}>
          <X size={16} strokeWidth={1.75} aria-hidden />
          {t('lessons.leave')}
        </button>
      </LessonWay>
      {moment !== undefined && <AtMoment key={moment.step.text} {...{ layer, played, moment, progress }} />}
    </div>
  );
}

/** The step that tells what the reader's own turn has led to. */
function isBehindTry({ lesson: { steps } }: PlayedLesson, { step }: LessonMoment): boolean {
  return (step.kind === 'say' || step.kind === 'end') && steps[steps.indexOf(step) - 1]?.kind === 'try';
}

/** One thing at a time: what the run said to an answer, else what is asked or offered. */
function AtMoment({
  layer,
  played,
  moment,
  progress,
}: {
  readonly layer: RefObject<HTMLDivElement | null>;
  readonly played: PlayedLesson;
  readonly moment: LessonMoment;
  readonly progress: DemoProgress;
}) {
  const session = useSession();
  const { step } = moment;
  const { said, read, right } = progress;
  const trace = session.wholeTrace;
  const due = dueVerdict(trace, played.reading.progress(trace).moments, moment, progress);
  if (due !== null) {
    const { text } = due.question.step;
    const isRight = right[text] === true || said[text] === due.verdict.answer;
    const onRead = () =>
      remember(played.lesson.id, { read: [...read, text], right: { ...right, [text]: isRight } });
    return <Feedback key={text} {...{ layer, played, ...due, onRead }} said={said[text] ?? ''} />;
  }
  if (isBehindTry(played, moment)) return <Reached {...{ layer, moment }} />;
  if (step.kind === 'break') return <Offers {...{ layer, played, moment }} />;
  if (step.kind === 'try') return <YourTurn {...{ layer, played, moment }} />;
  if (step.isStaged) return <Arranged {...{ layer, played, moment }} />;
  return step.ask !== null && said[step.text] === undefined ? (
    <QuestionOnMap {...{ layer, played, moment }} ask={step.ask} />
  ) : null;
}
