import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { setPace } from '../../session/pace.ts';
import css from './transport.module.css';

/** Lit while the cluster runs in real time at its latest moment. Otherwise it leads there. */
export function LiveButton() {
  const t = useText();
  const session = useSession();
  const isLive = useSessionState(({ pace }) => pace === 'live' && !session.playhead.isInPast);
  return (
    <Button look="quiet" className={css.live} data-live={isLive} onClick={() => setPace(session, 'live')}>
      <i aria-hidden />
      {t(isLive ? 'transport.pace.live' : 'transport.backToLive')}
    </Button>
  );
}
