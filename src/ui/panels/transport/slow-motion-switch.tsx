import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import css from './transport.module.css';

export function SlowMotionSwitch() {
  const t = useText();
  const session = useSession();
  const isOn = useSessionState(({ slowMotion }) => slowMotion);
  return (
    <button
      type="button"
      role="switch"
      className={css.switch}
      title={t('transport.slowMotion.hint')}
      aria-checked={isOn}
      onClick={() => session.set({ slowMotion: !isOn })}
    >
      {t('transport.slowMotion')}
    </button>
  );
}
