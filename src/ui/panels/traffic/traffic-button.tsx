import { Square, UsersRound } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useObjects, useSession, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';
import { RequestsPopover } from './requests-popover.tsx';
import { stopTraffic } from './send.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import css from './traffic.module.css';

/** Opens the traffic panel and stops the requests. Shown once the user has created a Service. */
export function TrafficButton() {
  const t = useText();
  const services = useObjects('services/');
  const perSecond = useThrottledAtPlayhead((trace, us) => clientsAt(trace, us)?.perSecond ?? 0);
  const hasOwnService = services.some(({ object }) => !isSystemObject(object as KubeObject));
  if (!hasOwnService && perSecond === 0) return null;
  const rate = perSecond > 0 ? t('traffic.rate', { n: perSecond }) : t('traffic.send');
  return (
    <div className={css.corner}>
      <RequestsPopover
        side="top"
        trigger={
          <Button icon={UsersRound} aria-label={rate} title={rate}>
            <span className={css.word}>{rate}</span>
          </Button>
        }
      />
      {perSecond > 0 && <StopButton />}
    </div>
  );
}

function StopButton() {
  const t = useText();
  const session = useSession();
  const stop = () => stopTraffic(session);
  return (
    <Button icon={Square} aria-label={t('traffic.stop')} title={t('traffic.stop')} onClick={stop}>
      <span className={css.word}>{t('traffic.stop')}</span>
    </Button>
  );
}
