/** What Labs says about browser storage, with a way to keep the open run in a file. */
import { Download } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { StorageNotice } from '../../widgets/storage-notice/storage-notice.tsx';
import { PROGRESS_KEY } from '../progress/store.ts';
import { actionCountOf, RUN_KEY_PREFIX } from '../state/saved-runs.ts';
import { StorageWarning, useStorageFailure } from '../state/storage-warning.tsx';
import { useLabs } from '../state/store.ts';
import { canSaveRun, saveRunFile } from './save-run-file.ts';

const PREFIXES = [RUN_KEY_PREFIX, PROGRESS_KEY];

export function RunStorage() {
  const t = useText();
  const isFailing = useStorageFailure(PREFIXES) !== undefined;
  const hasWork = useLabs((state) => canSaveRun(state) && actionCountOf(state) > 0);
  if (!isFailing) return hasWork && <StorageNotice work="lab" onSave={saveRunFile} />;
  return (
    <StorageWarning prefixes={PREFIXES}>
      {hasWork && (
        <Button size="small" icon={Download} onClick={saveRunFile}>
          {t('share.savePrivate')}
        </Button>
      )}
    </StorageWarning>
  );
}
