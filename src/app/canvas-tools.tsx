import { Eraser } from 'lucide-react';
import { Button } from '../ui/kit/button.tsx';
import { useText } from '../ui/kit/i18n.ts';
import { Slot } from '../ui/kit/slot.tsx';
import { useSession, useSessionState } from '../ui/session/hooks.ts';
import css from './stage.module.css';
import { hasSampleApps } from '../ui/session/sample-apps-file.ts';

/** The right end of the view switch's row. The scene puts its zoom buttons into the slot. */
export function CanvasTools() {
  const t = useText();
  const session = useSession();
  const offersEmpty = useSessionState((state) => hasSampleApps(state) && state.replay === null);
  return (
    <div className={css.tools}>
      {offersEmpty && (
        <Button look="quiet" icon={Eraser} title={t('shell.empty.hint')} onClick={() => void session.reset()}>
          {t('shell.empty')}
        </Button>
      )}
      <Slot name="canvas-tools" className={css.tools} />
    </div>
  );
}
