/** A lesson's texts are written for its own actions. A notice says when the learner has changed the cluster besides. */
import type { Lesson } from '../../lessons/format/lesson.ts';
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

/** The number of the first step at which the learner changed an object without being asked to. */
function changedStepOf(trace: TraceWindow, lesson: Lesson, reading: LessonNarration): number | undefined {
  const { moments } = reading.progress(trace);
  for (const command of reading.commands(trace)) {
    const step = lessonMomentAt(moments, command.prompt.atUs)?.step;
    if (step === undefined || step.kind === 'try' || step.kind === 'end') continue;
    if (hasWritten(trace, command)) return lesson.steps.indexOf(step) + 1;
  }
  return undefined;
}

/** Shows the notice again after each further command, and withdraws it after an undo. Returns a stop function. */
export function watchForChanges(session: Session, lesson: Lesson, reading: LessonNarration): () => void {
  let known = '';
  const update = () => {
    const trace = session.wholeTrace;
    const answers = reading
      .commands(trace)
      .map(({ answeredAtUs }) => answeredAtUs)
      .join();
    if (answers === known) return;
    known = answers;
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
