/** Restarts the presented lesson in a fresh cluster, or rewinds the free story to its last action. */
import { lessonOf } from '../../session/place.ts';
import type { Session } from '../../session/session.ts';
import { currentCaptionState } from '../../widgets/caption/caption-state.ts';
import { startLesson } from '../../lesson-state/lesson-lifecycle.ts';
import { savedProgressOf, saveProgress } from '../../lesson-state/progress.ts';
import type { PresenterController } from './presenter-controller.ts';
import { restartSpeakerTimer } from '../../session/presenting.ts';

/**
 * A lesson restarts in a fresh cluster on a new branch, so undo returns to where the class was. Without a
 * lesson, the playhead goes back to the start of the last action. The speaker's timer restarts.
 */
export async function restartPresentation(controller: PresenterController): Promise<void> {
  const { session } = controller;
  restartSpeakerTimer(session);
  const [lesson, { branch }] = [lessonOf(session.state), session.state];
  if (lesson === null) {
    const first = currentCaptionState(session).run.storySteps[0];
    session.playhead.pause();
    if (first !== undefined) session.playhead.seek(first.standUs);
    return;
  }
  const left = savedProgressOf(lesson);
  // The speaker says when it goes on.
  if (await startLesson(session, lesson, 1)) followUndo(session, lesson, new Map([[branch, left]]));
}

/** Undo and redo go between two runs of the lesson: each has what was answered in it. */
function followUndo(
  session: Session,
  lesson: string,
  runs: Map<string, ReturnType<typeof savedProgressOf>>,
): void {
  const signal = session.placeSignal;
  let here = session.state.branch;
  runs.set(here, savedProgressOf(lesson));
  const stop = session.store.subscribe(({ branch }) => {
    if (branch === here) return;
    const run = runs.get(branch);
    if (run === undefined || signal.aborted) return stop();
    runs.set(here, savedProgressOf(lesson));
    here = branch;
    saveProgress(lesson, run);
  });
}
