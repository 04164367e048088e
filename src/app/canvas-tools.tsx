import { Zap, Eraser } from 'lucide-react';
import { faultTargetOf } from '../ui/session/citation.ts';
import { Button } from '../ui/kit/button.tsx';
import { useText } from '../ui/kit/i18n.ts';
import { Slot } from '../ui/kit/slot.tsx';
import { ANY_TARGET } from '../ui/session/any-target.ts';
import { usePermits, useSession, useSessionState } from '../ui/session/hooks.ts';
import css from './stage.module.css';
import { hasSampleApps } from './first-page/sample-apps-file.ts';

/** The right end of the view switch's row. The scene puts its zoom buttons into the slot. */
export function CanvasTools() {
  const t = useText();
  const session = useSession();
  const canBreak = usePermits('faults');
  const offersEmpty = useSessionState((state) => hasSampleApps(state) && state.replay === null);
  return (
    <div className={css.tools}>
      {offersEmpty && (
        <Button look="quiet" icon={Eraser} title={t('shell.empty.hint')} onClick={() => void session.reset()}>
          {t('shell.empty')}
        </Button>
      )}
      {canBreak && (
        <Button
          look="quiet"
          icon={Zap}
          aria-haspopup="dialog"
          onClick={({ currentTarget }) => {
            const { left, bottom } = currentTarget.getBoundingClientRect();
            session.openFaultMenu(faultTargetOf(session.state) ?? ANY_TARGET, left, bottom + 4);
          }}
        >
          {t('shell.addFault')}
        </Button>
      )}
      <Slot name="canvas-tools" className={css.tools} />
    </div>
  );
}
