import { useEffect } from 'react';
import type { EventId } from '../../../protocol/ids.ts';
import type { EventDetail } from '../../../protocol/update.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';

/** Fetches an event's details. Null until the engine has answered, and undefined without an event. */
export function useEventDetail(event: EventId | undefined): EventDetail | null | undefined {
  const session = useSession();
  const detail = useSessionState((state) => (event === undefined ? undefined : state.details[event]));
  useEffect(() => {
    if (event !== undefined && detail === undefined) session.inspect(event);
  }, [session, event, detail]);
  if (event === undefined) return undefined;
  return detail ?? null;
}
