import { Route, Scale } from 'lucide-react';
import { Button } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { schedulingCyclesOf } from '../narration/decision/cycles.ts';
import { useAtPlayhead, useSession, useSessionState } from '../session/hooks.ts';
import { followPod, openDecision } from '../session/open-decision.ts';
import { isLivePlace } from '../session/place.ts';

interface DecisionButtonProps {
  readonly pod: string;
  readonly size: 'small' | 'medium';
  /** Opens the path at the scheduling decision instead of at its start. */
  readonly isAtDecision?: boolean;
}

/** Plays a Pod's whole path. There is no button until the scheduler has seen the Pod. */
export function DecisionButton({ pod, size, isAtDecision = false }: DecisionButtonProps) {
  const t = useText();
  const session = useSession();
  const isFree = useSessionState(({ place, compare }) => isLivePlace(place) && compare === null);
  const firstUs = useAtPlayhead((trace, us) => {
    const startUs = pod.startsWith('pods/')
      ? schedulingCyclesOf(trace, pod)[0]?.decision.startedAtUs
      : undefined;
    return startUs !== undefined && startUs <= us ? startUs : -1;
  });
  if (!isFree || firstUs < 0) return null;
  return (
    <Button
      size={size}
      icon={isAtDecision ? Scale : Route}
      onClick={() => (isAtDecision ? openDecision : followPod)(session, pod)}
    >
      {t(isAtDecision ? 'decision.open' : 'decision.follow')}
    </Button>
  );
}
