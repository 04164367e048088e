import { useEffect } from 'react';
import { useSession, useSessionState } from '../../session/hooks.ts';

/** Highlights the Pods of the selected object. The shell calls it once; views read `isHighlighted`. */
export function usePodHighlight(): void {
  const session = useSession();
  const key = useSessionState(({ selection }) => (selection?.kind === 'object' ? selection.id : null));
  useEffect(() => {
    if (key === null) return undefined;
    // The relations are not part of the first load. Without them the page only lacks this highlight.
    const stop = import('./track-selected-pods.ts').then(
      ({ trackSelectedPods }) => trackSelectedPods(session, key),
      () => undefined,
    );
    return () => void stop.then((stopTracking) => stopTracking?.());
  }, [session, key]);
}
