/** Keeps `state.isOnFirstPage` in step with the URL and with what the user does. */
import { createStore } from 'zustand/vanilla';
import { withView } from '../../ui/session/canvas.ts';
import type { Session } from '../../ui/session/session.ts';
import { openFirstPageSession, SUBMIT_AT_US } from './first-page-session.ts';
import { currentVisit, rememberLeaving } from './first-visit.ts';
import { beginsOnFirstPage, FIRST_PAGE_HASH, leavesFirstPage } from './visit.ts';
import { whenReady } from '../../ui/session/when-ready.ts';
import { isEngineUp } from '../../ui/session/state.ts';
import { setMode } from '../../ui/session/mode.ts';
import { setPace } from '../../ui/session/pace.ts';
import { firstPageExits } from '../../ui/lesson-state/switch-mode.ts';

/** The first page's session while that page is shown. */
export const firstPageStore = createStore<Session | null>(() => null);

/** True while the first page's cluster is copied. The page stays until the copy is running. */
export const isCopyingStore = createStore<boolean>(() => false);

async function handOver(page: Session, hasWeb: boolean): Promise<void> {
  const { copyCluster } = await import('./copy-cluster.ts');
  if (page.state.engine === 'starting') await whenReady(page.store);
  if (!page.state.isOnFirstPage || !isEngineUp(page.state) || !(await copyCluster(page, hasWeb))) return;
  // The user may have gone elsewhere in the meantime.
  if (!page.state.isOnFirstPage) return;
  setMode(page, 'playground');
  page.set({ canvas: withView(page.state.canvas, 'cluster'), isTerminalFolded: true });
  setPace(page, 'live');
}

/** Returns a function that closes it. */
function open(page: Session): () => void {
  const { session, close } = openFirstPageSession(page);
  firstPageStore.setState(session, true);
  firstPageExits.set(page, async () => {
    isCopyingStore.setState(true, true);
    // Until the scene supplies its steps, the first one belongs to the setup.
    const submittedAtUs = Math.max(session.storySteps[0]?.standUs ?? 0, SUBMIT_AT_US);
    // If the copy cannot be loaded, the Playground opens empty.
    await handOver(page, session.playhead.playedToUs > submittedAtUs).catch(reportError);
    isCopyingStore.setState(false, true);
  });
  // The table under Details has a button that leads to the map.
  session.store.subscribe((state, before) => {
    if (state.canvas.kind !== 'decision' && before.canvas.kind === 'decision')
      page.set({ isOnFirstPage: false });
  });
  return close;
}

export function followFirstPage(page: Session): void {
  let close: (() => void) | null = null;
  page.store.subscribe((state, before) => {
    if (close === null) close = page.state.isOnFirstPage ? open(page) : null;
    else if (!page.state.isOnFirstPage) {
      close();
      close = null;
      onLeft();
    } else if (!isCopyingStore.getState() && leavesFirstPage(state, before))
      page.set({ isOnFirstPage: false });
  });
  page.set({ isOnFirstPage: beginsOnFirstPage(page.state, currentVisit()) });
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

function onLeft(): void {
  firstPageStore.setState(null, true);
  rememberLeaving();
  if (location.hash === FIRST_PAGE_HASH)
    history.replaceState(history.state, '', location.pathname + location.search);
}

/** Call it once the saved session has been restored, which would otherwise end the first page. */
export function openFirstPageFromUrl(session: Session): void {
  const show = () => {
    if (location.hash === FIRST_PAGE_HASH) session.set({ isInLabs: false, isOnFirstPage: true });
  };
  show();
  window.addEventListener('hashchange', show);
}
