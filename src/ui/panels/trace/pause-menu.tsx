import { CirclePause } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Popover } from '../../kit/popover.tsx';
import { PAUSE_CONDITIONS, type PauseCondition } from '../../playback/pause-conditions.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import css from './trace-panel.module.css';

/** The conditions that pause playback. The button counts those that are set. */
export function PauseMenu() {
  const t = useText();
  const session = useSession();
  const chosen = useSessionState((state) => state.pauseWhen);
  const choose = (id: PauseCondition, isOn: boolean) =>
    session.set({ pauseWhen: isOn ? [...chosen, id] : chosen.filter((one) => one !== id) });
  return (
    <Popover
      label={t('transport.when')}
      align="end"
      trigger={
        <Button size="small" look="quiet" icon={CirclePause}>
          {t('transport.when')} {chosen.length > 0 && <b>{chosen.length}</b>}
        </Button>
      }
    >
      <div className={css.conditions}>
        {PAUSE_CONDITIONS.map((id) => (
          <label key={id}>
            <input
              type="checkbox"
              checked={chosen.includes(id)}
              onChange={({ currentTarget }) => choose(id, currentTarget.checked)}
            />
            {t(`transport.when.${id}`)}
          </label>
        ))}
      </div>
    </Popover>
  );
}
