import { useText } from '../../kit/i18n.ts';
import css from './storage-notice.module.css';
import { useIsStorageTemporary } from './use-is-storage-temporary.ts';

/** A line for an editor that has its own button to save a file. */
export function StorageNote() {
  const t = useText();
  return useIsStorageTemporary() && <p className={css.note}>{t('storage.temporary.note')}</p>;
}
