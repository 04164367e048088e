import { CircleHelp } from 'lucide-react';
import type { Pod } from '../../../kube/types/pod.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useObject, useSession, useSessionState } from '../../session/hooks.ts';
import { isHandsOn, isWaiting, openPlacing } from '../../canvas/input/open-menu.ts';
import '../texts.ts';

/** There is no button unless the object is a Pod without a node. */
export function WhyPendingButton({ pod }: { readonly pod: string }) {
  const t = useText();
  const session = useSession();
  const object = useObject(pod)?.object as Pod | undefined;
  const isOffered = useSessionState(isHandsOn) && object?.kind === 'Pod' && isWaiting(object);
  return (
    isOffered && (
      <Button size="small" icon={CircleHelp} onClick={() => openPlacing(session, pod)}>
        {t('hands.showObstacles')}
      </Button>
    )
  );
}
