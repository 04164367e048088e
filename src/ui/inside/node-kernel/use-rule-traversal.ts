/** Fetches from the engine which rules a request's packet traversed. */
import type { RuleTraversal } from '../../../protocol/view-state.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { EventDetail } from '../../../protocol/update.ts';
import { useEventDetail } from '../stages/use-event-detail.ts';

/** The way through the rules that the engine tells with a message on the network; undefined where no address was changed. */
function ruleTraversalIn(detail: EventDetail): RuleTraversal | undefined {
  return detail.passage;
}

/** Asks the engine how the request that a message belongs to came to its addresses. Null until it has answered. */
export function useRuleTraversal(event: EventId | undefined): RuleTraversal | null | undefined {
  const detail = useEventDetail(event);
  return detail && ruleTraversalIn(detail);
}
