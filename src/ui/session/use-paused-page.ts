import { useEffect } from 'react';
import { useSession, useSessionState } from './hooks.ts';

/** The cluster of Learn and the Playground waits until the user is back. */
export function usePausedPage(): void {
  const { playhead } = useSession();
  const isStarting = useSessionState((state) => state.engine === 'starting');
  useEffect(() => {
    if (isStarting || !playhead.playing) return undefined;
    playhead.pause();
    return () => playhead.play();
  }, [playhead, isStarting]);
}
