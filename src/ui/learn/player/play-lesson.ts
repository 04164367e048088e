import { toEngineAction } from '../../../lessons/format/lesson-action.ts';
import type { Lesson, LessonAction } from '../../../lessons/format/lesson.ts';
import { interpolateVariables } from '../../../lessons/format/pattern.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { readingSeconds } from '../../narration/story-step.ts';
import { browserFrames, type FrameSource } from '../../playback/frames.ts';
import type { Session } from '../../session/session.ts';
import {
  lessonTextCode,
  registerLessonTexts,
  type LessonNarration,
  lessonNarrationOf,
} from './lesson-narration.ts';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';

/** A lesson that tells what is seen. */
export interface LessonPlayer {
  readonly lesson: Lesson;
  readonly reading: LessonNarration;
  /** Does what comes next; one of the offered acts if the reader chose. */
  readonly act: (act: LessonAction) => void;
  /** The reader only wants to see: what is to be broken next is broken without asking. */
  readonly show: () => void;
  readonly close: () => void;
}

export interface PlayLessonOptions {
  /** Where the reader's seconds come from. */
  readonly frames?: FrameSource;
  /** Playing stops there, too: something has come to light that the reader wants to read. */
  readonly stopsAt?: (moment: LessonMoment, moments: readonly LessonMoment[]) => boolean;
}

/** The moment that is told at an instant. */
export function lessonMomentAt(moments: readonly LessonMoment[], us: number): LessonMoment | undefined {
  return moments.findLast((moment) => moment.atUs <= us);
}

/** So long in the cluster's time a way of the reader's own may take. */
const OWN_WAY_IN_US = 30_000_000;

/** Where it is the reader's turn: playing stops there, and goes on when the reader says so. */
interface Turns {
  readonly isTurn: (moment: Pick<LessonMoment, 'step'>) => boolean;
  readonly show: () => void;
  /** A question is the reader's again, whatever was only shown before. */
  readonly stopped: (moment: LessonMoment) => void;
}

function turnsOf(): Turns {
  let isShown = false;
  return {
    isTurn: ({ step }) => step.ask !== null || ((step.kind === 'break' || step.kind === 'try') && !isShown),
    show: () => {
      isShown = true;
    },
    stopped: ({ step }) => {
      if (step.ask !== null) isShown = false;
    },
  };
}

/**
 * Lets a lesson tell what is seen on the current branch. It does its own acts when the reader goes on behind what is told, stops playing where it is
 * the reader's turn, and shows a decision or a part from inside where it wants to. How far it is, it never remembers: that stands in the trace.
 */
export function playLesson(
  session: Session,
  lesson: Lesson,
  { frames = browserFrames, stopsAt = () => false }: PlayLessonOptions = {},
): LessonPlayer {
  registerLessonTexts(lesson);
  const reading = lessonNarrationOf(lesson);
  const { playhead, trace } = session;
  let cutsBefore = -1;

  /** Until the engine has taken an act, the trace does not know of it: it must not be done twice, nor on top of the reader's own. */
  const isActing = () =>
    playhead.awaitsAnswer ||
    (cutsBefore === trace.cuts && !session.state.banners.some((banner) => banner.id === 'refused'));

  const act = (chosen: LessonAction): void => {
    if (isActing()) return;
    const wasPlaying = playhead.playing;
    cutsBefore = trace.cuts;
    // Acting in the shown past would make a branch of its own.
    if (playhead.us < playhead.playedToUs) playhead.seek(playhead.playedToUs);
    void session.actAsIs(toEngineAction(chosen, session.wholeTrace.faultsAt(playhead.us))).then(() => {
      if (!wasPlaying) playhead.step(1, 'storyStep');
    });
  };

  /** The reader did something of their own, and it is not yet computed where that leads: the lesson does not do it for them. */
  const isTrying = (): boolean => {
    const { triedAtUs } = reading.progress(session.wholeTrace);
    return triedAtUs > 0 && trace.frontierUs < triedAtUs + OWN_WAY_IN_US;
  };

  const onward = (): boolean => {
    const { next } = reading.progress(session.wholeTrace);
    if (isTrying()) return true;
    const [first] = typeof next === 'string' ? [] : next;
    if (first === undefined || isActing()) return next !== 'over';
    // The act steps on by itself. To look ahead while it is written down would compute a future that it drops, and make it wait for that.
    act(first);
    return false;
  };

  let restedFor = 0;
  /** A way of the reader's own that led nowhere is not passed over: playing rests once, so that they can try again. */
  const rests = (): boolean => {
    const { triedAtUs, moments } = reading.progress(session.wholeTrace);
    if (moments.at(-1)?.step.kind !== 'try' || triedAtUs === restedFor || isTrying()) return false;
    restedFor = triedAtUs;
    return triedAtUs > 0;
  };

  const turns = turnsOf();
  const attention = attendTo(session, reading, { turns, stopsAt });
  const reader = readOn(session, lesson, { reading, frames, turns, onward, rests });
  const stops = [playhead.subscribe(attention), playhead.subscribe(reader.look), reader.stop];
  session.tellBy({
    storySteps: () => reading.storySteps(session.wholeTrace),
    onward,
    awaits: () => reading.progress(session.wholeTrace).next === 'time' || isTrying(),
  });
  return {
    lesson,
    reading,
    act,
    show: turns.show,
    close: () => {
      for (const stop of stops) stop();
      session.tellBy(null);
    },
  };
}

/** An act cuts off what lay ahead, and with it for a moment a message that was told of: to find that again is no new turn. */
const isCutOff = (before: LessonMoment | undefined, now: LessonMoment | undefined, us: number): boolean =>
  before !== undefined && before.atUs <= us && (now?.atUs ?? 0) < before.atUs;

/** What a moment showed from inside is closed behind it. */
function leaveInside(session: Session, { step }: LessonMoment): void {
  if (step.inside !== '' && session.state.inside !== null) session.set({ inside: null });
  if (step.xray && session.state.xray === step.xray.part) session.set({ xray: null });
}

/** What a moment wants of the page when the playhead comes to it: time for the reader's turn, or a look inside. */
function attendTo(
  session: Session,
  reading: LessonNarration,
  { turns, stopsAt }: { readonly turns: Turns; readonly stopsAt: NonNullable<PlayLessonOptions['stopsAt']> },
): () => void {
  const { playhead } = session;
  let told = lessonMomentAt(reading.progress(session.wholeTrace).moments, playhead.us);
  return () => {
    const { moments } = reading.progress(session.wholeTrace);
    const before = told;
    const now = lessonMomentAt(moments, playhead.us);
    if (now?.step === before?.step) return;
    if (playhead.playing && isCutOff(before, now, playhead.us)) return;
    told = now;
    if (before !== undefined) leaveInside(session, before);
    const passed = playhead.playing
      ? moments.filter(({ atUs }) => atUs > (before?.atUs ?? 0) && atUs <= (now?.atUs ?? 0))
      : [];
    const turn = passed.find((moment) => turns.isTurn(moment) || stopsAt(moment, moments));
    if (turn !== undefined) {
      told = turn;
      turns.stopped(turn);
      playhead.pause();
      playhead.seek(turn.standUs);
    }
    if (told !== undefined && told.step.inside !== '')
      session.set({ inside: interpolateVariables(told.step.inside, told.names) });
    if (told?.step.xray) session.set({ xray: told.step.xray.part, etcdView: told.step.xray.view });
  };
}

/** After the words, time to look at the picture. */
const LOOK_IN_SECONDS = 1.2;
const FRAME_MAX_IN_SECONDS = 0.1;

/** A playing page goes on behind the last thing that is told once it was read; until then there is nothing to wait for but the reader. */
function readOn(
  session: Session,
  lesson: Lesson,
  {
    reading,
    frames,
    turns,
    onward,
    rests,
  }: {
    readonly reading: LessonNarration;
    readonly frames: FrameSource;
    readonly turns: Turns;
    readonly onward: () => boolean;
    readonly rests: () => boolean;
  },
): { readonly look: () => void; readonly stop: () => void } {
  const { playhead } = session;
  let stopFrame: (() => void) | null = null;
  let read = { step: '', seconds: 0, atMs: 0 };

  const lastTold = (): LessonMoment | null => {
    const { moments, next } = reading.progress(session.wholeTrace);
    const now = lessonMomentAt(moments, playhead.us);
    return playhead.playing && typeof next !== 'string' && now !== undefined && now === moments.at(-1)
      ? now
      : null;
  };

  const secondsOf = ({ step, names }: LessonMoment): number => {
    // What it was the reader's turn for was read while the page stood still.
    if (turns.isTurn({ step })) return 0;
    const t = translatorFor(session.state.locale);
    const code = lessonTextCode(lesson, step.text);
    const text = `${t.say({ code, params: names })} ${t.say({ code: `${code}.why`, params: names })}`;
    return readingSeconds(text) * playhead.hopInSeconds + LOOK_IN_SECONDS;
  };

  const tick = (nowInMs: number): void => {
    stopFrame = null;
    const moment = lastTold();
    if (moment === null) return;
    const seconds = Math.min(FRAME_MAX_IN_SECONDS, Math.max(0, (nowInMs - read.atMs) / 1000));
    read = { ...read, seconds: read.seconds + seconds * playhead.speed, atMs: nowInMs };
    if (read.seconds >= secondsOf(moment)) {
      if (rests()) playhead.pause();
      else onward();
    }
    stopFrame = frames.request(tick);
  };

  return {
    look: () => {
      const moment = lastTold();
      if (moment === null || stopFrame !== null) return;
      const { text } = moment.step;
      read = { step: text, seconds: read.step === text ? read.seconds : 0, atMs: frames.nowInMs() };
      stopFrame = frames.request(tick);
    },
    stop: () => stopFrame?.(),
  };
}
