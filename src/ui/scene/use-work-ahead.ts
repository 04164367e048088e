/** Does a story's slow work before it is needed, in parts that leave room for frames and input. */
import { useEffect } from 'react';
import { useSession, useSessionState, useStorySteps } from '../session/hooks.ts';
import { isPlaceReady } from '../session/place.ts';
import { preloadStoryReader } from '../session/player/load-chapter.ts';
import { isDrawnStep } from '../story/stage-step.ts';

const PAUSE_IN_MS = 20;
/** On one core, loading a story's code would delay the cluster's first picture. */
const READ_AHEAD_DELAY_IN_MS = 700;

/** `doPart` returns whether work is left. */
function runInParts(doPart: () => boolean, signal: AbortSignal): void {
  setTimeout(() => {
    if (!signal.aborted && doPart()) runInParts(doPart, signal);
  }, PAUSE_IN_MS);
}

/** The first story of a cluster would wait for its code, and for the narrator to read the cluster's past. */
function useReadAhead(isWanted: boolean): void {
  const session = useSession();
  const isReady = useSessionState(
    (state) =>
      isWanted && state.place.kind === 'playground' && state.engine === 'ready' && isPlaceReady(state),
  );
  useEffect(() => {
    if (!isReady) return undefined;
    const stop = new AbortController();
    const timer = setTimeout(() => {
      void preloadStoryReader().then((reader) => {
        const untilUs = session.playhead.us;
        if (reader) runInParts(() => reader.readAhead(session.trace, untilUs), stop.signal);
      });
    }, READ_AHEAD_DELAY_IN_MS);
    return () => {
      clearTimeout(timer);
      stop.abort();
    };
  }, [session, isReady]);
}

function useLayOutAhead(isWanted: boolean): void {
  const last = useStorySteps().at(-1);
  const layOutAhead = isWanted && isDrawnStep(last) ? last.layOutAhead : undefined;
  useEffect(() => {
    const stop = new AbortController();
    if (layOutAhead) runInParts(layOutAhead, stop.signal);
    return () => stop.abort();
  }, [layOutAhead]);
}

export function useWorkAhead(isWanted: boolean): void {
  useReadAhead(isWanted);
  useLayOutAhead(isWanted);
}
