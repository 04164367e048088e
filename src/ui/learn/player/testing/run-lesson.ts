import type { Lesson } from '../../../../lessons/format/lesson.ts';
import { cachedHost } from '../../../../host/testing/cached-host.ts';
import type { Update } from '../../../../protocol/update.ts';
import { translatorFor } from '../../../kit/i18n.ts';
import { storyStepAt } from '../../../narration/story-step.ts';
import type { FrameSource } from '../../../playback/frames.ts';
import { memoryJournal } from '../../../storage/journal.ts';
import type { EnginePort } from '../../../session/engine-port.ts';
import { Session } from '../../../session/session.ts';
import { prepareOpening } from '../../../lesson-state/fast-forward.ts';
import { runFirstAction } from '../run-first-action.ts';
import { lessonMomentAt } from '../../../lesson-state/lesson-narration.ts';
import { STALL_BANNER } from '../../../lesson-state/stall.ts';
import { type LessonPlayer, playLesson } from '../play-lesson.ts';

/** How a person goes through it: playing at a speed, or by *Next step*. */
export type PlaybackMode = 'step' | number;

interface Reader {
  readonly seed?: number;
  /** Says *Just show me* wherever it stands still. */
  readonly onlyLooks?: boolean;
  /** The ID of the step at which the run stops, if not the last. */
  readonly until?: string;
  /** Called once for each step, on arrival, with the step's index. */
  readonly onStep?: (run: PlayedLesson, index: number) => void;
}

export interface PlayedLesson {
  readonly session: Session;
  readonly played: LessonPlayer;
}

export interface LessonRunResult extends PlayedLesson {
  /** What was said, in order, with places instead of names: which node it was may depend on when it was asked. */
  readonly said: readonly string[];
  /** The same with its names. */
  readonly told: readonly string[];
  readonly isOver: boolean;
  /** What the page says about a condition that never held, a sentence each. Empty if there is none. */
  readonly stall: readonly string[];
  /** Where playing stood still, by the names of the steps. */
  readonly stops: readonly string[];
  /** Human seconds that it takes at the normal pace; 0 by steps. */
  readonly seconds: number;
}

/** A page without a page: frames come when they are asked for. */
export class Frames implements FrameSource {
  private nowMs = 0;
  private waiting = new Set<(nowInMs: number) => void>();
  nowInMs = (): number => this.nowMs;
  request = (tick: (nowInMs: number) => void): (() => void) => {
    this.waiting.add(tick);
    return () => this.waiting.delete(tick);
  };
  next(): void {
    this.nowMs += 100;
    const due = this.waiting;
    this.waiting = new Set();
    for (const tick of due) tick(this.nowMs);
  }
}

/** An engine in this process. */
export function localEngine(): EnginePort {
  let listen: (update: Update) => void = () => undefined;
  const host = cachedHost((update) => listen(update));
  return {
    post: (command) => queueMicrotask(() => host.handle(command)),
    onUpdate: (fn) => {
      listen = fn;
    },
    respawn: () => undefined,
  };
}

export async function openSession(seed: number, preset: string, frames: Frames): Promise<Session> {
  const session = new Session({
    port: localEngine(),
    frames,
    journal: memoryJournal(),
    seed,
    preset,
    settings: { reducedMotion: true },
  });
  await session.start();
  while (session.state.engine !== 'ready') await turn();
  return session;
}

export const turn = async (): Promise<void> => {
  for (let i = 0; i < 12; i += 1) await Promise.resolve();
};

/** More than any lesson takes: ten minutes of frames. */
const FRAMES_MAX = 6_000;
const STEPS_MAX = 200;

/** Plays a lesson from its first to its last sentence, in a fresh cluster, without ever answering a question. */
export async function runLesson(
  lesson: Lesson,
  manner: PlaybackMode,
  { seed = 1, onlyLooks = false, until, onStep }: Reader = {},
): Promise<LessonRunResult> {
  const frames = new Frames();
  const session = await openSession(seed, lesson.world, frames);
  await prepareOpening(session, lesson);
  const played = playLesson(session, lesson, { frames });
  if (lesson.steps[0]?.kind !== 'question' && manner !== 'step') await runFirstAction(session, lesson);
  const t = translatorFor('en');
  const said: string[] = [];
  const told: string[] = [];
  let position = 0;
  const listen = () => {
    const storyStep = storyStepAt(played.reading.storySteps(session.wholeTrace), session.playhead.us);
    if (storyStep === undefined) return;
    if (storyStep.position.step > position) {
      position = storyStep.position.step;
      onStep?.({ session, played }, position - 1);
    }
    const text = `${t.say({ code: storyStep.what.code })} ${t.say({ code: storyStep.why.code })}`;
    if (said.at(-1) === text) return;
    said.push(text);
    told.push(`${t.say(storyStep.what)} ${t.say(storyStep.why)}`);
  };
  listen();
  const currentStep = () =>
    lessonMomentAt(played.reading.progress(session.wholeTrace).moments, session.playhead.us)?.step;
  const isOver = () => (until === undefined ? currentStep()?.kind === 'end' : currentStep()?.text === until);
  const stops: string[] = [];
  const goOn = () => {
    stops.push(currentStep()?.text ?? '');
    if (onlyLooks) played.show();
    session.playhead.play();
  };
  const isDone = () => isOver() || stallOf(session) !== undefined;
  if (manner === 'step') await byStep(session, isDone, listen);
  else await byPlaying(session, { isOver: isDone, listen, goOn, frames, speed: manner });
  const stall = stallOf(session);
  return {
    session,
    played,
    said,
    told,
    isOver: isOver(),
    stall: stall ? [stall.text, ...(stall.details ?? [])].map(t.say) : [],
    stops,
    seconds: manner === 'step' ? 0 : (frames.nowInMs() / 1000) * manner,
  };
}

const stallOf = ({ state }: Session) => state.banners.find(({ id }) => id === STALL_BANNER);

async function byStep(session: Session, isOver: () => boolean, listen: () => void): Promise<void> {
  for (let i = 0; i < STEPS_MAX && !isOver(); i += 1) {
    const toldUs = () => storyStepAt(session.storySteps, session.playhead.us)?.atUs;
    const before = toldUs();
    session.playhead.step(1, 'storyStep');
    for (let j = 0; j < 4_000 && toldUs() === before && !stallOf(session); j += 1) await turn();
    listen();
  }
}

async function byPlaying(
  session: Session,
  how: {
    readonly isOver: () => boolean;
    readonly listen: () => void;
    readonly goOn: () => void;
    readonly frames: Frames;
    readonly speed: number;
  },
): Promise<void> {
  session.playhead.setSpeed(how.speed);
  for (let i = 0; i < FRAMES_MAX && !how.isOver(); i += 1) {
    // It stands still at its questions; whoever does not answer goes on.
    if (!session.playhead.playing) how.goOn();
    how.frames.next();
    await turn();
    how.listen();
  }
}
