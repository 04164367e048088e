/** Keeps `state.isOnFirstPage` in step with the URL and with what the user does. */
import { createStore } from 'zustand/vanilla';
import type { Session } from '../../ui/session/session.ts';
import { openFirstPageSession } from './first-page-session.ts';
import { beginsOnFirstPage, FIRST_PAGE_HASH, leavesFirstPage } from './visit.ts';

/** In sessionStorage, so that a reload does not lead back to the first page. */
const LEFT_KEY = 'kube-orrery.left-first-page';

/** Storage may be blocked. */
function withStorage<T>(work: (storage: Storage) => T): T | undefined {
  try {
    return work(sessionStorage);
  } catch {
    return undefined;
  }
}

/** The first page's session while that page is shown. */
export const firstPageStore = createStore<Session | null>(() => null);

/** Returns a function that closes it. */
function open(page: Session): () => void {
  const { session, close } = openFirstPageSession(page);
  firstPageStore.setState(session, true);
  // The table under Details has a button that leads to the map.
  session.store.subscribe((state, before) => {
    if (state.inside === null && before.inside !== null) page.set({ isOnFirstPage: false });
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
    } else if (leavesFirstPage(state, before)) page.set({ isOnFirstPage: false });
  });
  const { search, hash } = location;
  const hasLeft = withStorage((storage) => storage.getItem(LEFT_KEY) !== null) ?? false;
  page.set({
    isOnFirstPage: beginsOnFirstPage(page.state, { search, hash, hasLeft }),
  });
}

function onLeft(): void {
  firstPageStore.setState(null, true);
  withStorage((storage) => storage.setItem(LEFT_KEY, 'true'));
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
