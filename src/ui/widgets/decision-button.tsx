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
    ({ place, compare }) => place.kind !== 'lab' && place.kind !== 'lesson' && compare === null,
  );
  // A replay cannot go back to before its command.
  const earliestUs = useSessionState(({ replay }) => replay?.prompt.atUs ?? 0);
  const firstUs = useAtPlayhead((trace, us) => {
    const startUs = pod.startsWith('pods/')
      ? schedulingCyclesOf(trace, pod)[0]?.decision.startedAtUs
      : undefined;
    return startUs !== undefined && startUs <= us ? startUs : -1;
  });
  if (!isFree || firstUs < earliestUs) return null;
  return (
    <Button size={size} icon={Scale} onClick={() => openDecision(session, pod)}>
      {t('decision.open')}
    </Button>
  );
}
