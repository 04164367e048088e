import { useSyncExternalStore } from 'react';

const QUERY = '(max-width: 899px)';

function subscribe(listen: () => void): () => void {
  const query = matchMedia(QUERY);
  query.addEventListener('change', listen);
  return () => query.removeEventListener('change', listen);
}

/** Whether there is no room for the chosen lesson beside the others. */
export const useIsNarrow = (): boolean => useSyncExternalStore(subscribe, () => matchMedia(QUERY).matches);
