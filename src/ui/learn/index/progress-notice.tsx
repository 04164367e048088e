/** The footer is below the fold, so the first finished lesson also gets a notice at the top. */
import { useEffect } from 'react';
import { saveFile } from '../../kit/save-file.ts';
import { type ProgressByLesson, useIsProgressUnsaved } from '../../lesson-state/progress.ts';
import { useSessionState } from '../../session/hooks.ts';
import { requestPersistentStorage } from '../../storage/persistent-storage.ts';
import { StorageNotice } from '../../widgets/storage-notice/storage-notice.tsx';
import { PROGRESS_FILE_NAME, serializeProgress } from './progress-file.ts';

export function ProgressNotice({ progress }: { readonly progress: ProgressByLesson }) {
  const isUnsaved = useIsProgressUnsaved();
  const isPresenting = useSessionState((state) => state.presenting !== null);
  const isDue = !isUnsaved && !isPresenting && Object.values(progress).some(({ isDone }) => isDone);
  useEffect(() => {
    if (isDue) void requestPersistentStorage();
  }, [isDue]);
  const save = () => saveFile(PROGRESS_FILE_NAME, serializeProgress(progress), 'application/json');
  return isDue && <StorageNotice work="lessons" onSave={save} />;
}
