/** Reads a scheduler's last completed decision. */
import type { Decision, ViewState } from '../../../protocol/view-state.ts';

/** The decision that a scheduler has made last; null while it is making another, and of other parts. */
export function lastDecisionOf(detail: ViewState['detail'] | undefined): Decision | null {
  return detail?.kind === 'kube-scheduler' && detail.cycle?.isDeciding !== true ? detail.decision : null;
}
