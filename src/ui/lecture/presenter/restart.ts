/** Restarts the presented lesson in a fresh cluster, or the current chapter. */
import { lessonOf } from '../../session/place.ts';
import type { Session } from '../../session/session.ts';
import { latestPromptAt } from '../../session/player/chapters.ts';
import { startLesson } from '../../lesson-state/lesson-lifecycle.ts';
import { savedProgressOf, saveProgress } from '../../lesson-state/progress.ts';
import type { PresenterController } from './presenter-controller.ts';
import { restartSpeakerTimer } from '../../session/presenting.ts';

/**
 * A lesson restarts in a fresh cluster on a new branch, so undo returns to where the class was. Without a
 * lesson, the current or latest chapter starts again. The speaker's timer restarts.
 */
export async function restartPresentation(controller: PresenterController): Promise<void> {
  const { session } = controller;
  restartSpeakerTimer(session);
  const [lesson, { branch }] = [lessonOf(session.state), session.state];
  if (lesson === null) {
    const prompt = session.state.replay?.prompt ?? latestPromptAt(session.wholeTrace, session.playhead.us);
    if (prompt === undefined) return;
    await session.player.play([prompt], { atUs: 0 });
    return session.player.step(1);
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
