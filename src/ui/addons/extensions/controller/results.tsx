/** Below the editor: the controller's state, and the ways to look inside it and to break it. */
import './view-texts.ts';
import { ScanSearch, StepForward, Zap } from 'lucide-react';
import type { Extension } from '../../../../protocol/addons/extensions.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { usePermits, useSession, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import {
  CONTROLLER_STATUS,
  controllerDetailAt,
  controllerPartAt,
  controllerStateOf,
} from '../../../trace/js-controller.ts';
import css from './results.module.css';
import { lastChangeUs, openController, stepThrough } from './steps/open.ts';

export function Results({ extension: { name } }: { readonly extension: Extension }) {
  const t = useText();
  const session = useSession();
  const [canBreak, canRewind] = [usePermits('faults'), usePermits('rewind')];
  const {
    state,
    subject = '',
    reason = '',
    count,
    part,
  } = useThrottledAtPlayhead((trace, us) => {
    const detail = controllerDetailAt(trace, name, us);
    return {
      ...controllerStateOf(trace, detail),
      count: detail?.reconcileCount ?? 0,
      part: controllerPartAt(trace, name, us) ?? '',
    };
  });
  const step = () => stepThrough(session, name, lastChangeUs(session.trace, name, session.playhead.us));
  const crash = () => void session.act({ kind: 'fault', fault: { kind: 'crash', part } });
  return (
    <>
      <p className={css.state}>
        <StatusGlyph status={CONTROLLER_STATUS[state]} word={t(`reconcile.state.${state}`)} />
        <bdi>{t(`reconcile.state.${state}.why`, { name, subject, reason, count })}</bdi>
      </p>
      <div className={css.buttons}>
        <Button
          size="small"
          icon={ScanSearch}
          disabled={part === ''}
          onClick={() => openController(session, name)}
        >
          {t('reconcile.open')}
        </Button>
        {canRewind && (
          <Button size="small" icon={StepForward} disabled={count === 0 && state !== 'down'} onClick={step}>
            {t('reconcile.stepThrough')}
          </Button>
        )}
        {canBreak && (
          <Button size="small" icon={Zap} disabled={state === 'down'} onClick={crash}>
            {t('reconcile.crash')}
          </Button>
        )}
      </div>
    </>
  );
}
