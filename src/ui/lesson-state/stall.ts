/** Tells why a lesson does not reach its next step. */
import type { LessonProgress } from '../../lessons/format/follow-lesson.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { explainUnmet } from '../../lessons/format/unmet-condition.ts';
import { STORY_SEARCH_MAX_IN_US } from '../playback/playhead.ts';
import type { Session } from '../session/session.ts';
import './texts.ts';

export const STALL_BANNER = 'stalled';

const MINUTE_IN_US = 60_000_000;

/** Shows a banner, and returns true, if a condition has not held for as long as Next looks ahead. */
export function reportStall(session: Session, lesson: Lesson, { awaited }: LessonProgress): boolean {
  if (awaited === undefined) return false;
  const { wholeTrace: trace, playhead } = session;
  const { step, sinceUs, until, goal } = awaited;
  if (trace.frontierUs - Math.max(sinceUs, playhead.us) < STORY_SEARCH_MAX_IN_US) return false;
  const own = explainUnmet(trace, sinceUs, until);
  const details = own.length > 0 ? own : explainUnmet(trace, sinceUs, goal);
  if (details.length === 0) return false;
  const isSetup = lesson.setup.includes(step);
  const params = {
    n: (isSetup ? lesson.setup : lesson.steps).indexOf(step) + 1,
    step: step.text,
    minutes: Math.floor((trace.frontierUs - sinceUs) / MINUTE_IN_US),
  };
  const code = isSetup ? 'stall.setup' : own.length > 0 ? 'stall.step' : 'stall.goal';
  session.say({ id: STALL_BANNER, tone: 'problem', text: { code, params }, details });
  return true;
}

/** Reports a stall once during playback, and withdraws it when the run changes. Returns a stop function. */
export function watchForStall(session: Session, lesson: Lesson, progress: () => LessonProgress): () => void {
  const { playhead } = session;
  const currentWait = () => `${session.wholeTrace.cuts} ${progress().awaited?.step.text}`;
  let wait = currentWait();
  let isReported = false;
  const unsubscribe = playhead.subscribe(() => {
    if (wait !== currentWait()) {
      [wait, isReported] = [currentWait(), false];
      session.unsay(STALL_BANNER);
    }
    // Earlier steps play first, and a question pauses playback.
    if (playhead.playing && playhead.us >= progress().heldUs)
      isReported ||= reportStall(session, lesson, progress());
  });
  return () => {
    unsubscribe();
    session.unsay(STALL_BANNER);
  };
}
