/** Runs the first page's own session while that place is on screen. */
import { createStore } from 'zustand/vanilla';
import type { Loader } from '../../ui/session/places/loader.ts';
import { goTo } from '../../ui/session/places/navigator.ts';
import type { Session } from '../../ui/session/session.ts';
import { whenReady } from '../../ui/session/when-ready.ts';
import { hasCanary } from '../../ui/storage/pending-writes.ts';
import { SUBMIT_AT_US } from './first-moment.ts';
import { openFirstPageSession } from './first-page-session.ts';

/** The first page's session while that page is shown. */
export const firstPageStore = createStore<Session | null>(() => null);

/** Whether the user had submitted the Pod when they left. */
let hasWeb = false;

/** Each place reports a failure of its own when it is opened. */
async function prefetchWhatFollows(page: Session): Promise<void> {
  await import('./prefetch.ts').then(({ prefetchPlaces }) => prefetchPlaces(page)).catch(() => undefined);
}

export function activateFirstPage(page: Session): () => void {
  const { session, close } = openFirstPageSession(page);
  firstPageStore.setState(session, true);
  // The table under Details has a button that leads to the map.
  const stop = session.store.subscribe((state, before) => {
    if (state.canvas.kind !== 'decision' && before.canvas.kind === 'decision')
      void goTo(page, { kind: 'playground' });
  });
  // Work that localStorage does not know of shows that this is no first visit.
  const isGuess = !hasCanary() && location.hash === '';
  const stopGuessing = page.store.subscribe((state, before) => {
    if (isGuess && state.hasActed && !before.hasActed) void goTo(page, { kind: 'playground' });
  });
  let isLeft = false;
  if (page.prepared !== undefined)
    void whenReady(page.store).then(() => (isLeft ? undefined : prefetchWhatFollows(page)));
  return () => {
    isLeft = true;
    stopGuessing();
    // Until the scene supplies its steps, the first one belongs to the setup.
    hasWeb = session.playhead.playedToUs > Math.max(session.storySteps[0]?.standUs ?? 0, SUBMIT_AT_US);
    stop();
    close();
    firstPageStore.setState(null, true);
  };
}

/** Takes the first page's apps into the user's empty cluster. */
export async function handOverFirstPage(loader: Loader): Promise<void> {
  loader.session.set({ canvas: { kind: 'cluster' }, isTerminalFolded: true });
  const { copyCluster } = await loader.wait(() => import('./copy-cluster.ts'));
  await copyCluster(loader, hasWeb);
}

/** Resolves once the first page has its story, or is not shown. */
export function whenFirstPageSettles(): Promise<void> {
  const session = firstPageStore.getState();
  if (session?.state.engine !== 'starting') return Promise.resolve();
  return new Promise((resolve) => {
    firstPageStore.subscribe(() => resolve());
    void whenReady(session.store).then(resolve);
  });
}
