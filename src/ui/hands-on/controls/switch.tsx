import { useText } from '../../kit/i18n.ts';
import { endReplay } from '../../session/end-replay.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import css from './controls.module.css';

interface SwitchProps {
  readonly label: string;
  readonly hint: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}

function Switch({ label, hint, isOn, onChange }: SwitchProps) {
  return (
    <button
      type="button"
      role="switch"
      className={css.switch}
      title={hint}
      aria-checked={isOn}
      onClick={() => onChange(!isOn)}
    >
      {label}
    </button>
  );
}

export function SlowMotionSwitch() {
  const t = useText();
  const session = useSession();
  const isOn = useSessionState(({ slowMotion }) => slowMotion);
  return (
    <Switch
      label={t('hands.slowMotion')}
      hint={t('hands.slowMotion.hint')}
      isOn={isOn}
      onChange={(slowMotion) => {
        session.set({ slowMotion });
        if (!slowMotion) endReplay(session);
      }}
    />
  );
}
