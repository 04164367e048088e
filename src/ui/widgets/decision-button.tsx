import { Scale } from 'lucide-react';
import { Button } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { schedulingCyclesOf } from '../narration/decision/cycles.ts';
import { useAtPlayhead, useSession, useSessionState } from '../session/hooks.ts';
import { openDecision } from '../session/open-decision.ts';

/** Opens the scheduling decision of a Pod. There is no button if the trace has none for this object. */
export function DecisionButton({ pod, size }: { readonly pod: string; readonly size: 'small' | 'medium' }) {
  const t = useText();
  const session = useSession();
  const isFree = useSessionState(
    ({ lab, lesson, replay, compare }) => (lab ?? lesson ?? replay ?? compare) === null,
  );
  const isDecided = useAtPlayhead(
    (trace, us) =>
      pod.startsWith('pods/') && (schedulingCyclesOf(trace, pod)[0]?.decision.startedAtUs ?? us + 1) <= us,
  );
  if (!isFree || !isDecided) return null;
  return (
    <Button size={size} icon={Scale} onClick={() => openDecision(session, pod)}>
      {t('decision.open')}
    </Button>
  );
}
