/** A hook that reads the trace of all clusters at the playhead. */
import { useCallback, useRef, useSyncExternalStore } from 'react';
import { jsonChange } from '../../base/encoding/json-change.ts';
import { useSession } from '../session/hooks.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

/**
 * Plain data read from the trace of all clusters at the playhead: in every frame, or about ten times a second while it plays and at once when it is moved. Who reads the
 * same again does not render again.
 */
export function useAllClusters<T>(
  read: (trace: TraceWindow, us: number) => T,
  pace: 'frames' | 'sometimes',
): T {
  const { clusters, playhead, store } = useSession();
  const { trace } = clusters;
  const known = useRef<{ us: number; version: number; read: typeof read; value: T } | null>(null);
  const subscribe = useCallback(
    (listen: () => void) => (pace === 'frames' ? playhead.subscribe(listen) : store.subscribe(listen)),
    [pace, playhead, store],
  );
  const now = () => {
    const us = pace === 'frames' ? playhead.us : store.getState().playheadUs;
    const last = known.current;
    if (last?.us === us && last.version === trace.version && last.read === read) return last.value;
    const fresh = read(trace, us);
    const value = last !== null && jsonChange(last.value, fresh) === undefined ? last.value : fresh;
    known.current = { us, version: trace.version, read, value };
    return value;
  };
  return useSyncExternalStore(subscribe, now, now);
}
