/** A lesson's texts are written for its own actions. A notice says when the learner has changed the cluster besides. */
import { interpolateAction } from '../../lessons/format/lesson-action.ts';
import type { LessonMoment } from '../../lessons/format/lesson-moment.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { type ActiveFault, faultTargetOf } from '../../protocol/fault.ts';
import { nearestCause, writesOf } from '../cluster-model/objects/writes.ts';
import type { Session } from '../session/session.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { LearnerCommand } from './learner-commands.ts';
import { startLesson } from './lesson-lifecycle.ts';
import { lessonMomentAt, type LessonNarration } from './lesson-narration.ts';
import './texts.ts';

const ID = 'changed-cluster';

function hasWritten(trace: TraceWindow, { prompt, answeredAtUs }: LearnerCommand): boolean {
  const action = nearestCause(trace, prompt, ({ cause }) => cause === 0);
  if (action === undefined || answeredAtUs === null) return false;
  return writesOf(trace, action, answeredAtUs).some(({ isOwn }) => isOwn);
}

/** When the faults began that no step of the lesson injects. */
function ownFaultTimes(trace: TraceWindow, lesson: Lesson, moments: readonly LessonMoment[]): number[] {
  const acts = [...lesson.setup, ...lesson.steps].flatMap((step) => step.acts);
  const isPlanned = ({ fault, sinceUs }: ActiveFault) =>
    acts
      .map((act) => interpolateAction(act, lessonMomentAt(moments, sinceUs)?.names ?? {}))
      .flatMap((act) => (act.kind === 'faults' ? act.faults : []))
      .some((one) => one.kind === fault.kind && faultTargetOf(one) === faultTargetOf(fault));
  return trace.faultHistory
    .flatMap(({ faults }) => faults)
    .filter((active) => !isPlanned(active))
    .map(({ sinceUs }) => sinceUs);
}

/** The number of the first step at which the learner changed an object or injected a fault without being asked to. */
export function changedStepOf(
  trace: TraceWindow,
  lesson: Lesson,
  reading: LessonNarration,
): number | undefined {
  const { moments } = reading.progress(trace);
  const writes = reading.commands(trace).filter((command) => hasWritten(trace, command));
  const step = [...writes.map(({ prompt }) => prompt.atUs), ...ownFaultTimes(trace, lesson, moments)]
    .toSorted((a, b) => a - b)
    .map((atUs) => lessonMomentAt(moments, atUs)?.step)
    .find((one) => one !== undefined && one.kind !== 'try' && one.kind !== 'end');
  return step && lesson.steps.indexOf(step) + 1;
}

/** Shows the notice again after each further command or fault, and withdraws it after an undo. Returns a stop function. */
export function watchForChanges(session: Session, lesson: Lesson, reading: LessonNarration): () => void {
  let known = '';
  const update = () => {
    const trace = session.wholeTrace;
    const answers = reading.commands(trace).map(({ answeredAtUs }) => answeredAtUs);
    const seen = [...answers, trace.faultHistory.at(-1)?.faults.at(-1)?.sinceUs].join();
    if (seen === known) return;
    known = seen;
    const n = changedStepOf(trace, lesson, reading);
    if (n === undefined) return session.unsay(ID);
    session.say({
      id: ID,
      tone: 'note',
      isForPresenter: true,
      text: { code: 'changed.notice' },
      back: {
        label: { code: 'changed.restart', params: { n } },
        go: () => void startLesson(session, lesson.id, n),
      },
    });
  };
  const unsubscribe = session.playhead.subscribe(update);
  update();
  return () => {
    unsubscribe();
    session.unsay(ID);
  };
}
