/** Chooses where and when a lesson's command runs, so that it does not interrupt another one. */
import type { Lesson, LessonAction } from '../../lessons/format/lesson.ts';
import type { Session } from '../session/session.ts';
import { commandsIn, runningPrompt, TERMINALS } from '../trace/terminal-commands.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { FIRST_OUTPUT_IN_US } from './learner-commands.ts';
import type { LessonNarration } from './lesson-narration.ts';

/**
 * The action, moved to another terminal if the learner's command is running in its own. Null if it cannot
 * move: no terminal is free, or the lesson waits for its output in that terminal.
 */
export function freeTerminalFor(
  { wholeTrace: trace, playhead }: Session,
  { lesson, reading }: { readonly lesson: Lesson; readonly reading: LessonNarration },
  action: LessonAction,
): LessonAction | null {
  if (action.kind !== 'kubectl') return action;
  const running = runningPrompt(trace, action.session, playhead.us);
  if (!reading.commands(trace).some(({ prompt }) => prompt === running)) return action;
  const steps = lesson.steps.slice(reading.progress(trace).moments.length);
  const nextAction = steps.findIndex(({ acts }, i) => i > 0 && acts.length > 0);
  const needsOutput = (nextAction < 0 ? steps : steps.slice(0, nextAction)).some(
    ({ until }) => until?.kind === 'prints',
  );
  const free = TERMINALS.find((terminal) => runningPrompt(trace, terminal, playhead.us) === null);
  return needsOutput || free === undefined ? null : { ...action, session: free };
}

/**
 * An action runs just after the hold at `us`, so that going back to that step shows the cluster before it. A step can
 * come just before the previous command prints its result, and then the next command waits for that.
 */
export function startTimeOf(trace: TraceWindow, action: LessonAction, us: number): number {
  if (action.kind !== 'kubectl') return us + 1;
  const running = runningPrompt(trace, action.session, us);
  const commands = commandsIn(trace.logsOf(action.session, us + FIRST_OUTPUT_IN_US));
  return commands.find(({ prompt }) => prompt === running)?.exit?.atUs ?? us + 1;
}
