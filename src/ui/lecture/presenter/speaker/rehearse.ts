import type { Lesson } from '../../../../lessons/format/lesson.ts';
import { type Verdict, verdictOf } from '../../../../lessons/format/measure.ts';
import { storyStepAt } from '../../../narration/story-step.ts';
import type { FrameSource } from '../../../playback/frames.ts';
import { memoryJournal } from '../../../storage/journal.ts';
import { Session } from '../../../session/session.ts';
import { whenReady } from '../../../session/when-ready.ts';
import { playLesson } from '../../../learn/player/play-lesson.ts';
import { prepareOpening } from '../../../lesson-state/fast-forward.ts';
import type { DisposableEngine } from '../../../session/engine-port.ts';
import type { LessonMoment } from '../../../../lessons/format/lesson-moment.ts';

/** How a lesson goes from its first to its last step. */
export interface Rehearsal {
  readonly moments: readonly LessonMoment[];
  /** What the run says to each question, by the question's text id. */
  readonly answers: ReadonlyMap<string, Verdict>;
}

interface Manner {
  readonly engine: DisposableEngine;
  readonly seed: number;
  readonly isWanted: () => boolean;
  /** Resolves when the class's own engine can spare the time; asked before every step. */
  readonly calm: () => Promise<void>;
}

/** It goes by steps: nothing ever plays. */
const stillFrames: FrameSource = { nowInMs: () => 0, request: () => () => undefined };
/** More steps than any lesson has, those of a decision from inside included. */
const STEPS_MAX = 200;
/** An engine that has said nothing new for so long does not go on. */
const SILENCE_MAX_MS = 60_000;

/** Resolves with true when `isSo`, looked at whenever the playhead or the trace changes; with false after a long silence. */
function until(session: Session, isSo: () => boolean): Promise<boolean> {
  if (isSo()) return Promise.resolve(true);
  return new Promise((done) => {
    const end = (hasCome: boolean) => {
      clearTimeout(timer);
      stop();
      done(hasCome);
    };
    const timer = setTimeout(() => end(false), SILENCE_MAX_MS);
    const stop = session.playhead.subscribe(() => isSo() && end(true));
  });
}

/**
 * Plays a lesson through in an engine of its own, which nobody sees, and so knows beforehand what will be
 * said and what the run answers. With the same seed the class's run comes out the same. Null if it did not
 * come to its end, or nobody wants to know any more.
 */
export async function rehearse(
  lesson: Lesson,
  { engine, seed, isWanted, calm }: Manner,
): Promise<Rehearsal | null> {
  const session = new Session({
    port: engine,
    frames: stillFrames,
    journal: memoryJournal(),
    seed,
    preset: lesson.world,
    settings: { reducedMotion: true },
  });
  try {
    await session.start();
    await whenReady(session.store);
    await prepareOpening(session, lesson);
    const player = playLesson(session, lesson, { frames: stillFrames });
    const told = () => storyStepAt(session.storySteps, session.playhead.us);
    for (let i = 0; i < STEPS_MAX && told()?.ending === undefined; i += 1) {
      await calm();
      const before = told()?.atUs;
      session.playhead.step(1, 'storyStep');
      if (!(await until(session, () => told()?.atUs !== before)) || !isWanted()) return null;
    }
    const trace = session.wholeTrace;
    const { moments } = player.reading.progress(trace);
    player.close();
    const answers = moments.flatMap((moment): readonly (readonly [string, Verdict])[] => {
      const verdict = verdictOf(trace, moments, moment);
      return verdict === null ? [] : [[moment.step.text, verdict]];
    });
    return { moments, answers: new Map(answers) };
  } finally {
    session.close();
    engine.end();
  }
}
