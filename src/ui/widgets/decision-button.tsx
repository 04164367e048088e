import { Route, Scale } from 'lucide-react';
import { Button } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { useSession } from '../session/hooks.ts';
import { followPod, openDecision } from '../session/open-decision.ts';
import { useHasPath } from './use-has-path.ts';

interface DecisionButtonProps {
  readonly pod: string;
  readonly size: 'small' | 'medium';
  /** Opens the path at the scheduling decision instead of at its start. */
  readonly isAtDecision?: boolean;
}

/** Plays a Pod's whole path. */
export function DecisionButton({ pod, size, isAtDecision = false }: DecisionButtonProps) {
  const t = useText();
  const session = useSession();
  if (!useHasPath(pod)) return null;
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
