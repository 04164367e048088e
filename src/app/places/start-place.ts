/** The bare address leads a newcomer to the first page, and a returning user to where they were. */
import { DEFAULT_WORLD } from '../../protocol/default-world.ts';
import type { Loader } from '../../ui/session/places/loader.ts';
import { goTo } from '../../ui/session/places/navigator.ts';
import { hasCanary } from '../../ui/storage/pending-writes.ts';

export async function prepareStart(loader: Loader): Promise<void> {
  const { session } = loader;
  if (!hasCanary()) return void goTo(session, { kind: 'first-page' });
  await loader.whenEngineSettles();
  const { branches, world, waitingInput } = session.state;
  const hasRuns = branches.some(({ id, name }) => id !== name);
  if (hasRuns && waitingInput.length === 0) {
    const { lessonToContinue } = await loader.wait(() => import('./lesson-place.ts'));
    const lesson = lessonToContinue(session);
    if (lesson !== undefined) return void goTo(session, lesson);
  }
  const hasWork = session.savedClusters().length > 0 || !session.hasStorage || waitingInput.length > 0;
  if (!hasWork && hasRuns) return void goTo(session, { kind: 'learn' });
  void goTo(session, { kind: hasWork || world !== DEFAULT_WORLD.preset ? 'playground' : 'first-page' });
}
