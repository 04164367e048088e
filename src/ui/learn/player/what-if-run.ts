/** A counterexample tests a misconception on its own branch while the lesson waits. */
import { openCounterexample } from '../../../lessons/counterexamples.ts';
import { isRunOfCounterexample } from '../../lesson-state/lesson-branches.ts';
import { loadLesson } from '../../lesson-state/lesson-lifecycle.ts';
import { savedProgressOf } from '../../lesson-state/progress.ts';
import type { PlaceOf } from '../../session/place.ts';
import type { Loader } from '../../session/places/loader.ts';
import { goTo, updatePlace } from '../../session/places/navigator.ts';
import { beginCluster, showBranch, showWorld } from '../../session/places/open-cluster.ts';
import type { Session } from '../../session/session.ts';
import { runFirstAction } from './run-first-action.ts';

/** The run has a fresh cluster of the lesson's world. Its branch is deleted when the lesson resumes. */
export async function prepareCounterexample(loader: Loader, place: PlaceOf<'counterexample'>): Promise<void> {
  const { session } = loader;
  const scene = await loadLesson(loader, place.misconception, openCounterexample);
  await showWorld(loader, savedProgressOf(place.returnTo.id).world);
  const { branch = '' } = place;
  if (!isRunOfCounterexample(session, branch, scene)) {
    await beginCluster(loader, scene.texts[session.state.locale].line);
    updatePlace(session, 'counterexample', { branch: session.state.branch });
    await loader.run(() => runFirstAction(session, scene));
  } else await showBranch(loader, branch);
  session.set({ hasActed: true });
}

export async function openWhatIfRun(session: Session, misconception: string): Promise<void> {
  const { place: returnTo, reducedMotion } = session.state;
  if (returnTo.kind !== 'lesson') return;
  const place = { kind: 'counterexample', returnTo, misconception } as const;
  await goTo(session, place, async (loader) => {
    await prepareCounterexample(loader, place);
    if (!reducedMotion) session.playhead.play();
  });
}
