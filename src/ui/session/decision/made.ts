import type { Decision, Face } from '../../../protocol/face.ts';

/** The decision that a scheduler has made last; null while it is making another, and of other parts. */
export function madeDecisionOf(detail: Face['detail'] | undefined): Decision | null {
  return detail?.kind === 'kube-scheduler' && detail.cycle?.isDeciding !== true ? detail.decision : null;
}
