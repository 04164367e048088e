/** Asks the engine what the previewed gesture would do. It runs on a hidden copy of the cluster. */
import { useEffect, useState } from 'react';
import type { Action } from '../../../protocol/action.ts';
import type { ActionOutcome } from '../../../protocol/preview.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';

/** A pointer that only crosses a control asks nothing. */
const DWELL_IN_MS = { usual: 60, fault: 300 } as const;
/** The Pods of a lost node are evicted after nearly six minutes. */
const HORIZON_IN_US = { usual: 60_000_000, fault: 400_000_000 } as const;

/** Null without a preview, and until it is answered. One question is open at a time. */
export function useOutcome(isEnabled: boolean): ActionOutcome | null {
  const session = useSession();
  const action = useSessionState(({ preview }) => (isEnabled ? preview?.action : undefined));
  const [answer, setAnswer] = useState<{ readonly to: Action; readonly outcome: ActionOutcome | null }>();
  const [isAsking, setIsAsking] = useState(false);
  const isAnswered = answer?.to === action;
  useEffect(() => {
    if (action === undefined || action.kind === 'traffic' || isAsking || isAnswered) return undefined;
    const kind = action.kind === 'fault' ? 'fault' : 'usual';
    const timer = setTimeout(() => {
      setIsAsking(true);
      const forInUs = HORIZON_IN_US[kind];
      const id = session.ask(
        { kind: 'preview', atUs: Math.floor(session.playhead.us), action, forInUs },
        (update) => {
          if (!('id' in update && update.id === id) && update.kind !== 'started') return false;
          setAnswer({ to: action, outcome: update.kind === 'preview' ? update.outcome : null });
          setIsAsking(false);
          return true;
        },
      );
    }, DWELL_IN_MS[kind]);
    return () => clearTimeout(timer);
  }, [session, action, isAsking, isAnswered]);
  /* The cluster may have changed by the time that the same control is pointed at again. */
  if (answer !== undefined && action === undefined) setAnswer(undefined);
  return isAnswered ? (answer?.outcome ?? null) : null;
}
