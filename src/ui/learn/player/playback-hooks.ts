/** What a lesson does as the playhead moves: it pauses for the learner, opens views and continues by itself. */
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { readingSeconds, storyStepAt } from '../../narration/story-step.ts';
import type { FrameSource } from '../../playback/frames.ts';
import { without } from '../../session/canvas.ts';
import type { Session } from '../../session/session.ts';
import { lessonMomentAt, type LessonNarration, lessonTextCode } from '../../lesson-state/lesson-narration.ts';
import { playsController } from '../../lesson-state/step-motion.ts';
import { isInScene } from '../../lesson-state/step-subjects.ts';
import { directView } from './direct-view.ts';

/** An action discards the computed future, and with it briefly the current step. Finding it again is no news. */
const isCutOff = (before: LessonMoment | undefined, now: LessonMoment | undefined, us: number): boolean =>
  before !== undefined && before.atUs <= us && (now?.atUs ?? 0) < before.atUs;

interface StepOptions {
  readonly pausesAt: (moment: LessonMoment, moments: readonly LessonMoment[]) => boolean;
  readonly onPaused: (moment: LessonMoment) => void;
}

/** The step whose view is shown. It changes as a motion begins, but the scene stays until the motion has arrived, unless the view plays it. */
function directedMomentOf(
  { wholeTrace, playhead }: Session,
  reading: LessonNarration,
): LessonMoment | undefined {
  const { moments } = reading.progress(wholeTrace);
  const reached = lessonMomentAt(moments, playhead.us);
  const coming = moments[(storyStepAt(reading.storySteps(wholeTrace), playhead.us)?.position.step ?? 0) - 1];
  if (reached === undefined || coming === undefined) return reached;
  const leavesScene =
    isInScene(reached.step) &&
    (!isInScene(coming.step) || (coming.step.kind === 'end' && coming.step.subjects.length === 0));
  return leavesScene && !playsController(coming) ? reached : coming;
}

/** Pauses at steps that need the learner, and opens the views that a step asks for. Returns a stop function. */
export function followSteps(
  session: Session,
  lesson: Lesson,
  reading: LessonNarration,
  { pausesAt, onPaused }: StepOptions,
): () => void {
  const { playhead } = session;
  let current = lessonMomentAt(reading.progress(session.wholeTrace).moments, playhead.us);
  let directed: LessonMoment | undefined;
  const direct = () => {
    const [before, now] = [directed, directedMomentOf(session, reading)];
    if (now?.step === before?.step) return;
    directed = now;
    directView(session, lesson, now, before);
  };
  direct();
  const unsubscribe = playhead.subscribe(() => {
    if (session.state.replay !== null) return;
    const { moments } = reading.progress(session.wholeTrace);
    const before = current;
    const now = lessonMomentAt(moments, playhead.us);
    if (now?.step === before?.step) return direct();
    if (playhead.playing && isCutOff(before, now, playhead.us)) return;
    current = now;
    const passed = playhead.playing
      ? moments.filter(({ atUs }) => atUs > (before?.atUs ?? 0) && atUs <= (now?.atUs ?? 0))
      : [];
    const stop = passed.find((moment) => pausesAt(moment, moments));
    if (stop !== undefined) {
      current = stop;
      onPaused(stop);
      playhead.pause();
      playhead.seek(stop.standUs);
    }
    direct();
  });
  return () => {
    unsubscribe();
    session.set({ subjects: [], canvas: without(session.state.canvas, 'exhibit') });
  };
}

/** Time to look at the picture after reading the caption. */
const LOOK_IN_SECONDS = 1.2;
const FRAME_MAX_IN_SECONDS = 0.1;

interface ReadingOptions {
  readonly reading: LessonNarration;
  readonly frames: FrameSource;
  /** True for a step whose caption was read while playback was paused. */
  readonly isRead: (moment: LessonMoment) => boolean;
  readonly onRead: () => void;
}

/** During playback, calls `onRead` in every frame once the latest step has been read. Returns a stop function. */
export function continueAfterReading(
  session: Session,
  lesson: Lesson,
  { reading, frames, isRead, onRead }: ReadingOptions,
): () => void {
  const { playhead } = session;
  let stopFrame: (() => void) | null = null;
  let read = { step: '', seconds: 0, atMs: 0 };

  const latestStep = (): LessonMoment | null => {
    if (session.state.replay !== null) return null;
    const { moments, next } = reading.progress(session.wholeTrace);
    const now = lessonMomentAt(moments, playhead.us);
    return playhead.playing && typeof next !== 'string' && now !== undefined && now === moments.at(-1)
      ? now
      : null;
  };

  const secondsOf = (moment: LessonMoment): number => {
    if (isRead(moment)) return 0;
    const t = translatorFor(session.state.locale);
    const code = lessonTextCode(lesson, moment.step.text);
    const params = moment.names;
    const text = `${t.say({ code, params })} ${t.say({ code: `${code}.why`, params })}`;
    return readingSeconds(text) + LOOK_IN_SECONDS;
  };

  const tick = (nowInMs: number): void => {
    stopFrame = null;
    const moment = latestStep();
    if (moment === null) return;
    const seconds = Math.min(FRAME_MAX_IN_SECONDS, Math.max(0, (nowInMs - read.atMs) / 1000));
    read = { ...read, seconds: read.seconds + seconds * playhead.speed, atMs: nowInMs };
    if (read.seconds >= secondsOf(moment)) onRead();
    stopFrame ??= frames.request(tick);
  };

  const unsubscribe = playhead.subscribe(() => {
    const moment = latestStep();
    if (moment === null || stopFrame !== null) return;
    const { text } = moment.step;
    read = { step: text, seconds: read.step === text ? read.seconds : 0, atMs: frames.nowInMs() };
    stopFrame = frames.request(tick);
  });
  return () => {
    unsubscribe();
    stopFrame?.();
  };
}
