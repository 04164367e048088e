import { Keyboard } from 'lucide-react';
import { type TextCode, useText } from '../../ui/kit/i18n.ts';
import { Button } from '../../ui/kit/button.tsx';
import { Sheet } from '../../ui/kit/sheet.tsx';
import { SegmentedControl } from '../../ui/kit/tabs.tsx';
import { useSession, useSessionState } from '../../ui/session/hooks.ts';
import { presetChoiceOf, presetLabel } from '../../ui/panels/presets/choices.ts';
import css from './palette.module.css';

export function Settings() {
  const t = useText();
  const session = useSession();
  const open = useSessionState((state) => state.overlay === 'settings');
  const theme = useSessionState((state) => state.theme);
  const locale = useSessionState((state) => state.locale);
  const reducedMotion = useSessionState((state) => state.reducedMotion);
  const shortcutsOn = useSessionState((state) => state.shortcutsOn);
  const world = useSessionState((state) => state.world);
  const textSize = useSessionState((state) => state.textSize);
  return (
    <Sheet
      open={open}
      title={t('shell.settings')}
      onOpenChange={(now) => session.set({ overlay: now ? 'settings' : null })}
    >
      <div className={css.settings}>
        <div className={css.row}>
          {t('shell.theme')}
          <SegmentedControl
            label={t('shell.theme')}
            value={theme}
            onChange={(next) => session.set({ theme: next })}
            options={[
              { id: 'dark', label: t('shell.theme.dark') },
              { id: 'light', label: t('shell.theme.light') },
            ]}
          />
        </div>
        <div className={css.row}>
          {t('shell.language')}
          <SegmentedControl
            label={t('shell.language')}
            value={locale}
            onChange={(next) => session.set({ locale: next })}
            options={[
              { id: 'en', label: t('shell.language.en') },
              { id: 'zh-CN', label: t('shell.language.zh-CN') },
            ]}
          />
        </div>
        <div className={css.row}>
          <span>
            {t('shell.text')}
            <small>{t('shell.text.hint')}</small>
          </span>
          <SegmentedControl
            label={t('shell.text')}
            value={textSize}
            onChange={(next) => session.set({ textSize: next })}
            options={[
              { id: 'normal', label: t('shell.text.normal') },
              { id: 'large', label: t('shell.text.large') },
            ]}
          />
        </div>
        <div className={css.row}>
          <span>
            {t('shell.presets')}
            <small>{presetLabel(t, presetChoiceOf(world))}</small>
          </span>
          <Button onClick={() => session.set({ overlay: 'presets' })}>{t('shell.presets.choose')}</Button>
        </div>
        <Switch
          name="shell.settings.motion"
          hint="shell.settings.motion.hint"
          on={reducedMotion}
          onChange={(on) => session.set({ reducedMotion: on })}
        />
        <Switch
          name="shell.settings.keys"
          hint="shell.settings.keys.hint"
          on={shortcutsOn}
          onChange={(on) => session.set({ shortcutsOn: on })}
        />
        <Button icon={Keyboard} onClick={() => session.set({ overlay: 'shortcuts' })}>
          {t('shell.shortcuts')}
        </Button>
      </div>
    </Sheet>
  );
}

interface SwitchProps {
  readonly name: TextCode;
  readonly hint: TextCode;
  readonly on: boolean;
  readonly onChange: (on: boolean) => void;
}

function Switch({ name, hint, on, onChange }: SwitchProps) {
  const t = useText();
  return (
    <label className={css.setting}>
      <input type="checkbox" checked={on} onChange={(event) => onChange(event.currentTarget.checked)} />
      <span>
        {t(name)}
        <small>{t(hint)}</small>
      </span>
    </label>
  );
}
