import { History } from 'lucide-react';
import { useText } from '../ui/kit/i18n.ts';
import { useSessionState } from '../ui/session/hooks.ts';
import { isClusterPending } from '../ui/session/state.ts';
import css from './restore-cover.module.css';

/** Hides its siblings while a run is being replayed. The parent must be positioned. */
export function RestoreCover({ isSmall = false }: { readonly isSmall?: boolean }) {
  const t = useText();
  const isRestoring = useSessionState(isClusterPending);
  const hasStopped = useSessionState((state) => state.engine === 'broken');
  if (!isRestoring) return null;
  return (
    <div className={css.cover} data-restore-cover>
      {!isSmall && <History size={28} strokeWidth={1.5} aria-hidden />}
      <p className={isSmall ? undefined : css.title}>
        {t(hasStopped ? 'storage.restoring.stopped' : 'storage.restoring')}
      </p>
      {!isSmall && <p>{t('storage.restoring.input')}</p>}
    </div>
  );
}
