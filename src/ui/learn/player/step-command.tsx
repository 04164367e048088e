/** Shows the command that led to the current step, in the caption band. Present has its prompt line instead. */
import { createPortal } from 'react-dom';
import { interpolateAction, isEventOfAction } from '../../../lessons/format/lesson-action.ts';
import { useText } from '../../kit/i18n.ts';
import { useSlot } from '../../kit/slot.tsx';
import { shownCommandOf } from '../../lesson-state/shown-command.ts';
import { asLessonStep, type LessonStoryStep } from '../../narration/story-step.ts';
import { useAtPlayhead, useSession, useSessionState, useStoryStep } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { LessonPlayer } from './play-lesson.ts';
import css from './player.module.css';

/** Empty if no command of the step has run, as when the learner found another way. */
function commandOf(
  trace: TraceWindow,
  { reading }: LessonPlayer,
  { position, form }: LessonStoryStep,
): string {
  const { moments } = reading.progress(trace);
  const [before, moment] = [moments[position.step - 2], moments[position.step - 1]];
  if (moment === undefined) return '';
  const notes = trace.notes.filter(({ atUs }) => atUs >= (before?.atUs ?? 0) && atUs <= moment.standUs);
  const action = moment.step.acts
    .map((one) => interpolateAction(one, (before ?? moment).names))
    .find((one) => one.kind === 'kubectl' && notes.some((note) => isEventOfAction(trace, note, one)));
  if (action?.kind !== 'kubectl') return '';
  // The picture of a file shows how it was applied.
  return action.line.split(' # ')[0] === (form?.manifest ?? form?.app)?.command
    ? ''
    : shownCommandOf(action.line);
}

const LENGTH_MAX = 110;

/** A long line loses a last command that only prints the result. The terminal has all of it. */
function shortened(command: string): string {
  const line = command.replace(/\n.*/s, ' …');
  return line.length > LENGTH_MAX ? line.replace(/; kubectl get [^;|]*$/, '') : line;
}

/** JSON has no spaces to wrap at. */
const withBreaks = (line: string) =>
  line.split(/(?<=,)/).flatMap((part, i) => (i === 0 ? [part] : [<wbr key={`${i}:${part}`} />, part]));

export function StepCommand({ played }: { readonly played: LessonPlayer }) {
  const t = useText();
  const session = useSession();
  const slot = useSlot('command');
  const step = asLessonStep(useStoryStep());
  const isPresenting = useSessionState((state) => state.presenting !== null);
  const command = useAtPlayhead(() => (step ? commandOf(session.wholeTrace, played, step) : ''));
  if (slot === undefined || isPresenting || command === '') return null;
  return createPortal(
    <figure className={css.command} aria-label={t('lesson-aids.command')} data-theme="dark">
      <div>
        <span aria-hidden>$ </span>
        <code title={command}>{withBreaks(shortened(command))}</code>
      </div>
    </figure>,
    slot,
  );
}
