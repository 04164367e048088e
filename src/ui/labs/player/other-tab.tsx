import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { startRun } from '../state/actions.ts';
import { useLabs } from '../state/store.ts';
import css from './player.module.css';

/** Shown instead of a run that another tab owns. */
export function OtherTab({ page }: { readonly page: 'open-elsewhere' | 'taken-over' }) {
  const t = useText();
  const session = useSession();
  const run = useLabs((state) => state.run);
  if (run === null) return null;
  return (
    <div className={css.otherTab}>
      <div role="alert">
        <h2>{t(`lab.tabs.${page}`)}</h2>
        <p>{t('lab.tabs.detail')}</p>
      </div>
      <Button look="primary" onClick={() => void startRun(session, run, { takesOver: true })}>
        {t('lab.tabs.takeOver')}
      </Button>
    </div>
  );
}
