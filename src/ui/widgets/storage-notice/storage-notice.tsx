/** Says once that the browser may delete the user's work. It takes a row of its own, so it covers nothing. */
import { Download, X } from 'lucide-react';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { Button, IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { localValue } from '../../kit/local-value.ts';
import { persistence } from '../../storage/persistent-storage.ts';
import css from './storage-notice.module.css';

type Work = 'playground' | 'lessons' | 'lab';

/** The kinds of work for which this browser has shown the notice. */
const shown = localValue<readonly unknown[]>('kube-orrery.storage-notices', (stored) =>
  Array.isArray(stored) ? stored : [],
);

/** The notices that this page has shown and the user has not dismissed. */
const open = createStore<Partial<Record<Work, boolean>>>(() => ({}));

interface Props {
  readonly work: Work;
  readonly onSave: () => void;
}

/** Render it only while there is work to lose. */
export function StorageNotice({ work, onSave }: Props) {
  const t = useText();
  const isRefused = useStore(persistence, (state) => state.isRefused);
  const isOpen = useStore(open, (state) => state[work] === true);
  useEffect(() => {
    if (!isRefused || shown.get().includes(work)) return;
    shown.set([...shown.get(), work]);
    open.setState({ [work]: true });
  }, [isRefused, work]);
  if (!isRefused || !isOpen) return null;
  return (
    <section className={css.notice} aria-label={t('storage.temporary.label')} data-storage-notice>
      <p role="status">{t('storage.temporary')}</p>
      <Button size="small" icon={Download} onClick={onSave}>
        {t(work === 'lessons' ? 'share.save' : 'share.savePrivate')}
      </Button>
      <IconButton
        icon={X}
        size="small"
        label={t('storage.temporary.dismiss')}
        onClick={() => open.setState({ [work]: false })}
      />
    </section>
  );
}
