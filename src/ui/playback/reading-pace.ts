import {
  instantAtProgress,
  motionSecondsOf,
  type MotionTiming,
  progressAt,
  type StoryStep,
  storyStepAt,
} from '../narration/story-step.ts';
import type { PaceMap } from './pace.ts';
import { countUpTo } from '../trace/sorted-index.ts';

/** After the words, time to look at the picture. */
const LOOK_IN_SECONDS = 1.2;
/** Of a beat's time so much belongs to the message that it speaks of; what else happens before the next beat shares the rest. */
const SUBJECT_SHARE = 0.65;

export interface ReadingPace {
  readonly storySteps: readonly StoryStep[];
  /** Human seconds that a beat's words take. */
  readonly secondsOf: (storyStep: StoryStep) => number;
  /** How the time of a beat is shared out among what happens in it. */
  readonly pace: PaceMap;
  /** All virtual time before this is known; nothing behind it can be played. */
  readonly knownUs: number;
  /** True when it is known that nothing comes for so long that nobody waits for it. */
  readonly quiet: boolean;
}

interface Piece {
  readonly fromUs: number;
  readonly toUs: number;
  readonly seconds: number;
  /** A motion follows its own keyframes, whatever happens in its time. */
  readonly motion?: MotionTiming;
}

/** A step plays its motion, and then holds until its caption has been read. */
function motionPiece(
  step: StoryStep,
  next: StoryStep | undefined,
  us: number,
  readingInSeconds: number,
): Piece | undefined {
  const { atUs, standUs } = step;
  const motionInSeconds = motionSecondsOf(step) ?? 0;
  if (us < standUs) return { fromUs: atUs, toUs: standUs, seconds: motionInSeconds, motion: step };
  const seconds = Math.max(0, readingInSeconds - motionInSeconds) + LOOK_IN_SECONDS;
  return next && { fromUs: standUs, toUs: next.atUs, seconds, motion: { atUs: standUs, standUs: next.atUs } };
}

/** Where a piece of a beat ends and how long it lasts; null where no beat says how fast time goes: then things last as long as they take to be seen. */
function pieceAt({ storySteps, secondsOf, knownUs, quiet }: ReadingPace, us: number): Piece | 'wait' | null {
  const storyStep = storyStepAt(storySteps, us);
  if (storyStep === undefined) return null;
  const next = storySteps[countUpTo(storySteps, us, (known) => known.atUs)];
  const words = secondsOf(storyStep);
  const atEnd = quiet || storyStep.ending !== undefined ? null : 'wait';
  if (motionSecondsOf(storyStep) !== undefined) return motionPiece(storyStep, next, us, words) ?? atEnd;
  if (words === 0) return null;
  // Who has just asked for something looks for the first thing that moves: there is nothing to look at before.
  const isOpening = storyStep.chapter === 'ask' && storyStep.standUs - storyStep.atUs <= 1;
  const seconds = words + (isOpening ? 0 : LOOK_IN_SECONDS);
  const subjectEndUs = Math.min(2 * storyStep.standUs - storyStep.atUs, next?.atUs ?? knownUs);
  // Where the next beat follows on the message's heels, nothing is left to share the time with.
  const subjectShare = subjectEndUs === next?.atUs ? 1 : SUBJECT_SHARE;
  if (us < subjectEndUs)
    return { fromUs: storyStep.atUs, toUs: subjectEndUs, seconds: seconds * subjectShare };
  if (next !== undefined) {
    const share = subjectEndUs > storyStep.atUs ? 1 - SUBJECT_SHARE : 1;
    return { fromUs: Math.max(storyStep.atUs, subjectEndUs), toUs: next.atUs, seconds: seconds * share };
  }
  return atEnd;
}

/** How much of a piece lies behind an instant, 0 to 1: by the pace where something happens in it, else evenly. */
function shareAt(pace: PaceMap, { fromUs, toUs, motion }: Piece, us: number): number {
  if (motion) return progressAt(motion, us);
  const from = pace.toSeconds(fromUs);
  const length = pace.toSeconds(toUs) - from;
  return length > 0 ? (pace.toSeconds(us) - from) / length : (us - fromUs) / (toUs - fromUs);
}

function instantAt(pace: PaceMap, { fromUs, toUs, motion }: Piece, share: number): number {
  if (motion) return instantAtProgress(motion, share);
  const from = pace.toSeconds(fromUs);
  const length = pace.toSeconds(toUs) - from;
  const us = length > 0 ? pace.toUs(from + share * length) : fromUs + share * (toUs - fromUs);
  return Math.min(toUs, Math.max(fromUs, us));
}

/**
 * The instant that is reached from `us` after so many human seconds, when every beat stays as long as it takes to read it. `rest` are the
 * seconds that are left where no beat says how fast time goes; `waits` says that the next beat has to be known first.
 */
export function advanceAtReadingPace(
  reading: ReadingPace,
  us: number,
  seconds: number,
): { readonly us: number; readonly rest: number; readonly waits: boolean } {
  let at = us;
  let rest = seconds;
  while (rest > 0) {
    const piece = pieceAt(reading, at);
    if (piece === null) return { us: at, rest, waits: false };
    if (piece === 'wait') return { us: at, rest: 0, waits: true };
    const share = shareAt(reading.pace, piece, at);
    const left = (1 - share) * piece.seconds;
    if (rest < left) {
      const reached = instantAt(reading.pace, piece, share + rest / piece.seconds);
      return { us: Math.max(at, reached), rest: 0, waits: false };
    }
    rest -= left;
    at = piece.toUs;
  }
  return { us: at, rest: 0, waits: false };
}
