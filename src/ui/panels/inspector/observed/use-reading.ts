import { useMemo } from 'react';
import type { TraceEvent } from '../../../../protocol/trace.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';

/** By then, a request has been answered or has timed out. */
const SETTLED_AFTER_IN_US = 70_000_000;

/** Reads the trace around an event, and again only while more of it may follow. Define `read` outside the component. */
export function useReading<E extends TraceEvent, T>(event: E, read: (trace: TraceWindow, event: E) => T): T {
  const { trace } = useSession();
  const known = useSessionState(
    ({ frontierUs }) => `${trace.cuts} ${Math.min(frontierUs, event.atUs + SETTLED_AFTER_IN_US)}`,
  );
  // oxlint-disable-next-line react/exhaustive-deps -- the trace is mutable, and `known` says when it has changed
  return useMemo(() => read(trace, event), [trace, event, read, known]);
}
