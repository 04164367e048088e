/** Fetches from the engine which rules a request's packet traversed. */
import { useEffect } from 'react';
import type { RuleTraversal } from '../../../protocol/view-state.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { EventDetail } from '../../../protocol/update.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';

/** The way through the rules that the engine tells with a message on the network; undefined where no address was changed. */
export function ruleTraversalIn(detail: EventDetail): RuleTraversal | undefined {
  return detail.passage;
}

/** Asks the engine how the request that a message belongs to came to its addresses. Null until it has answered. */
export function useRuleTraversal(event: EventId | undefined): RuleTraversal | null | undefined {
  const session = useSession();
  const detail = useSessionState((state) => (event === undefined ? undefined : state.details[event]));
  useEffect(() => {
    if (event !== undefined && detail === undefined) session.inspect(event);
  }, [session, event, detail]);
  if (event === undefined) return undefined;
  return detail ? ruleTraversalIn(detail) : null;
}
