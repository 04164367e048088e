import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { type ProgressByLesson, NO_PROGRESS, replaceAllProgress } from '../../lesson-state/progress.ts';
import { lessonEntries } from './entries.ts';
import { mergeProgress, PROGRESS_FILE_NAME, readProgressFile, serializeProgress } from './progress-file.ts';
import { ProgressFooter } from './progress-footer.tsx';

export function SavedProgress({ progress }: { readonly progress: ProgressByLesson }) {
  const t = useText();
  const session = useSession();
  const importText = (text: string) => {
    const imported = readProgressFile(text);
    replaceAllProgress(mergeProgress(progress, imported));
    return { code: 'index.opened', params: { n: Object.keys(imported).length } };
  };
  const clear = () => {
    // A running lesson keeps its position, so that it can continue.
    const running = session.state.lesson;
    const { branch, world, said, read } = progress[running ?? ''] ?? NO_PROGRESS;
    replaceAllProgress(running === null ? {} : { [running]: { ...NO_PROGRESS, branch, world, said, read } });
  };
  const done = lessonEntries.filter(({ card }) => progress[card.id]?.isDone === true).length;
  return (
    <ProgressFooter
      progress={progress}
      summary={t('index.done', { n: done, of: lessonEntries.length })}
      isEmpty={Object.keys(progress).length === 0}
      fileName={PROGRESS_FILE_NAME}
      serialize={serializeProgress}
      onImport={importText}
      onClear={clear}
      onRestore={(cleared) => replaceAllProgress(mergeProgress(cleared, progress))}
    />
  );
}
