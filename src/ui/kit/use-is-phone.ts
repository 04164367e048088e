import { useSyncExternalStore } from 'react';

/** The style sheets use the same width. */
const QUERY = '(max-width: 599px)';

function subscribe(listen: () => void): () => void {
  const query = matchMedia(QUERY);
  query.addEventListener('change', listen);
  return () => query.removeEventListener('change', listen);
}

/** Whether the window is as narrow as a phone held upright. */
export const useIsPhone = (): boolean => useSyncExternalStore(subscribe, () => matchMedia(QUERY).matches);
