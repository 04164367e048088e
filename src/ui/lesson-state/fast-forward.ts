/** Fast-forwards a newly started lesson to a given step. */
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import { toEngineAction } from '../../lessons/format/lesson-action.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { type Loader, runDirectly } from '../session/places/loader.ts';
import type { Session } from '../session/session.ts';
import { runActionAt } from '../session/run-action-at.ts';
import type { LessonMoment } from '../../lessons/format/lesson-moment.ts';
import { startTimeOf } from './free-terminal.ts';
import { FIRST_OUTPUT_IN_US } from './learner-commands.ts';
import { lessonNarrationOf } from './lesson-narration.ts';
import { reportStall } from './stall.ts';

const LOOK_EVERY_IN_US = 1_000_000;
/** Longer than anything that a lesson waits for. */
const WAIT_MAX_IN_US = 1_800_000_000;

/**
 * Goes through a lesson up to a step, as somebody who steps through it and answers nothing: each act is done where the step before it stands. So everybody comes to the
 * same state. Answers the moment of the step; undefined if the lesson does not come so far.
 */
async function goThrough(
  session: Session,
  lesson: Lesson,
  step: number,
  loader?: Loader,
): Promise<LessonMoment | undefined> {
  const run = loader?.run ?? runDirectly;
  const actionCount = [...lesson.setup, ...lesson.steps.slice(0, step)].flatMap(({ acts }) => acts).length;
  let actionsTaken = 0;
  const follow = lessonNarrationOf(lesson).progress;
  let since = BOOT_UNTIL_US;
  for (;;) {
    const progress = follow(session.wholeTrace);
    const { moments, next, heldUs } = progress;
    loader?.report('setup', (actionsTaken + moments.length) / (actionCount + step));
    if (moments.length >= step || next === 'over') return moments[step - 1] ?? moments.at(-1);
    if (next === 'time') {
      const { frontierUs } = session.trace;
      if (frontierUs > since + WAIT_MAX_IN_US) {
        reportStall(session, lesson, progress);
        return undefined;
      }
      await run(() => session.waitForFrontier(frontierUs + LOOK_EVERY_IN_US));
      continue;
    }
    const [first] = next;
    if (first === undefined) return undefined;
    await run(() => session.waitForFrontier(heldUs + FIRST_OUTPUT_IN_US));
    const atUs = startTimeOf(session.wholeTrace, first, heldUs);
    await runActionAt(session, atUs, toEngineAction(first, session.wholeTrace.faultsAt(atUs)), run);
    actionsTaken += 1;
    since = heldUs;
  }
}

/** The opening question may have an action or a wait of its own. A counterexample has no question. */
const opensLater = ({ setup, steps: [first] }: Lesson): boolean =>
  setup.length > 0 ||
  (first?.kind === 'question' && (first.acts.length > 0 || first.until !== null || first.waitInUs > 0));

/** Runs what is left of a lesson's setup, and moves the playhead on to its opening question. */
export async function prepareOpening(session: Session, lesson: Lesson, loader?: Loader): Promise<void> {
  const opening = opensLater(lesson) ? await goThrough(session, lesson, 1, loader) : undefined;
  if (opening === undefined || session.playhead.us >= opening.standUs) return;
  await (loader?.run ?? runDirectly)(() => session.waitForFrontier(opening.standUs));
  session.playhead.seek(opening.standUs);
}

/** Brings a lesson that has just begun to a step, where it stands still. What came before can be stepped back to. */
export async function fastForwardLesson(
  session: Session,
  lesson: Lesson,
  step: number,
  loader?: Loader,
): Promise<void> {
  session.playhead.pause();
  const moment = await goThrough(session, lesson, step, loader);
  if (moment === undefined) return;
  await (loader?.run ?? runDirectly)(() => session.waitForFrontier(moment.standUs));
  session.playhead.seek(moment.standUs);
}
