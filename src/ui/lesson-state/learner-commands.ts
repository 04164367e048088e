/** Finds the commands that the learner typed during a lesson, and keeps the lesson's step while they run. */
import { interpolateAction } from '../../lessons/format/lesson-action.ts';
import type { LessonMoment } from '../../lessons/format/lesson-moment.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import type { LogEvent } from '../../protocol/trace.ts';
import { commandsIn, type TerminalCommand, TERMINALS } from '../trace/terminal-commands.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

/** A command that ends within this time is answered in full. */
export const ANSWER_MAX_IN_US = 3_000_000;
/** Of a longer command, such as a watch, the answer is what it prints in this time. */
export const FIRST_OUTPUT_IN_US = 250_000;

export interface LearnerCommand {
  readonly prompt: LogEvent;
  /** When its answer is on the screen. Null while the trace is not computed far enough to tell. */
  readonly answeredAtUs: number | null;
}

const INTERRUPTED = '130';

/** `isSettled`: the trace will not show an earlier exit, however far it is computed. */
function answeredAt({ prompt, output, exit }: TerminalCommand, isSettled: boolean): number | null {
  if (exit !== null && exit.text !== INTERRUPTED && exit.atUs <= prompt.atUs + ANSWER_MAX_IN_US)
    return exit.atUs;
  if (exit === null && !isSettled) return null;
  const untilUs = Math.min(prompt.atUs + FIRST_OUTPUT_IN_US, (exit?.atUs ?? Number.POSITIVE_INFINITY) - 1);
  return (output.findLast(({ atUs }) => atUs <= untilUs) ?? prompt).atUs;
}

/** Whether the line is the action of the step that was due. A task's solution counts as the learner's. */
function isLessonCommand(lesson: Lesson, moments: readonly LessonMoment[], prompt: LogEvent): boolean {
  if (lesson.setup.length > 0 && prompt.atUs < (moments[0]?.atUs ?? Number.POSITIVE_INFINITY)) return true;
  const passed = moments.filter(({ atUs }) => atUs < prompt.atUs).length;
  const due = moments[passed]?.atUs === prompt.atUs ? [passed, passed + 1] : [passed];
  return due.some((index) => {
    const before = moments[index - 1];
    if (before?.step.kind === 'try') return false;
    return lesson.steps[index]?.acts
      .map((act) => interpolateAction(act, before?.names ?? {}))
      .some((act) => act.kind === 'kubectl' && act.line.trim() === prompt.text);
  });
}

/** The learner's commands in all terminals, by time. */
export function learnerCommandsOf(
  lesson: Lesson,
  moments: readonly LessonMoment[],
  trace: TraceWindow,
): readonly LearnerCommand[] {
  const all = TERMINALS.flatMap((terminal) => commandsIn(trace.logsOf(terminal, trace.frontierUs)));
  return all
    .toSorted((a, b) => a.prompt.id - b.prompt.id)
    .map((command, i) => {
      const { prompt } = command;
      const isSettled = i < all.length - 1 || trace.frontierUs >= prompt.atUs + ANSWER_MAX_IN_US;
      return { prompt, answeredAtUs: answeredAt(command, isSettled) };
    })
    .filter(({ prompt }) => !isLessonCommand(lesson, moments, prompt));
}

/**
 * Postpones the steps that fall into a learner's command until it is answered. Steps can be microseconds
 * apart, so even `kubectl get pods` would otherwise carry the learner past an open question. Steps after a
 * command that has no answer yet are left out.
 */
export function postponeSteps(
  moments: readonly LessonMoment[],
  commands: readonly LearnerCommand[],
): readonly LessonMoment[] {
  const shown: LessonMoment[] = [];
  for (const moment of moments) {
    let atUs = Math.max(moment.atUs, (shown.at(-1)?.standUs ?? -1) + 1);
    for (const { prompt, answeredAtUs } of commands) {
      if (prompt.atUs >= atUs) break;
      if (answeredAtUs === null) return shown;
      atUs = Math.max(atUs, answeredAtUs + 1);
    }
    const standUs = Math.max(atUs, moment.standUs);
    shown.push(atUs === moment.atUs ? moment : { ...moment, atUs, standUs, postponedFrom: moment });
  }
  return shown;
}
