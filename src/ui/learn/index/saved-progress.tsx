import { FIRST_PAGE } from '../../../lessons/course.ts';
import { useText } from '../../kit/i18n.ts';
import {
  type ProgressByLesson,
  replaceAllProgress,
  useIsProgressUnsaved,
} from '../../lesson-state/progress.ts';
import { lessonEntries } from './entries.ts';
import { mergeProgress, PROGRESS_FILE_NAME, readProgressFile, serializeProgress } from './progress-file.ts';
import { ProgressFooter } from './progress-footer.tsx';

const LESSON_IDS = [FIRST_PAGE, ...lessonEntries.map(({ card }) => card.id)];

export function SavedProgress({ progress }: { readonly progress: ProgressByLesson }) {
  const t = useText();
  const isUnsaved = useIsProgressUnsaved();
  const importText = (text: string) => {
    const imported = readProgressFile(text);
    replaceAllProgress(mergeProgress(progress, imported));
    return { code: 'index.opened', params: { n: Object.keys(imported).length } };
  };
  const done = LESSON_IDS.filter((id) => progress[id]?.isDone === true).length;
  return (
    <ProgressFooter
      progress={progress}
      summary={t('index.done', { n: done, of: LESSON_IDS.length })}
      isEmpty={Object.keys(progress).length === 0}
      isUnsaved={isUnsaved}
      fileName={PROGRESS_FILE_NAME}
      serialize={serializeProgress}
      onImport={importText}
      onClear={() => replaceAllProgress({})}
      onRestore={(cleared) => replaceAllProgress(mergeProgress(cleared, progress))}
    />
  );
}
