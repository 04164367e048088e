/** Shows the saved lesson progress, with buttons to export, import and erase it. */
import { Download, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { readText } from '../../../base/encoding/user-text.ts';
import { Button } from '../../kit/button.tsx';
import { FileButton } from '../../kit/file-button.tsx';
import { type TranslatableText, useText } from '../../kit/i18n.ts';
import { saveFile } from '../../kit/save-file.ts';
import { useSession } from '../../session/hooks.ts';
import { type ProgressByLesson, NO_PROGRESS, replaceAllProgress } from '../state/progress.ts';
import css from './saved-progress.module.css';
import { lessonEntries } from './entries.ts';
import {
  PROGRESS_FILE_BYTES_MAX,
  PROGRESS_FILE_NAME,
  serializeProgress,
  readProgressFile,
  mergeProgress,
  ProgressFileError,
} from './progress-file.ts';

const JSON_TYPE = 'application/json';

/** What the browser remembers of the lessons: how much, as a file, and how to be rid of it. */
export function SavedProgress({ progress }: { readonly progress: ProgressByLesson }) {
  const t = useText();
  const session = useSession();
  const [said, setSaid] = useState<TranslatableText | null>(null);
  const [forgotten, setForgotten] = useState<ProgressByLesson | null>(null);
  const isEmpty = Object.keys(progress).length === 0;
  const open = async (file: File) => {
    setForgotten(null);
    try {
      const read = readProgressFile(await readText(file.slice(0, PROGRESS_FILE_BYTES_MAX + 1)));
      replaceAllProgress(mergeProgress(progress, read));
      setSaid({ code: 'index.opened', params: { n: Object.keys(read).length } });
    } catch (error) {
      if (!(error instanceof ProgressFileError)) throw error;
      setSaid(error.text);
    }
  };
  const forget = () => {
    setForgotten(progress);
    setSaid({ code: 'index.forgotten' });
    // What runs goes on: only where it stands is kept of it.
    const runs = session.state.lesson;
    const { branch, world, said, read } = progress[runs ?? ''] ?? NO_PROGRESS;
    replaceAllProgress(runs === null ? {} : { [runs]: { ...NO_PROGRESS, branch, world, said, read } });
  };
  const bringBack = (before: ProgressByLesson) => {
    replaceAllProgress(mergeProgress(before, progress));
    setForgotten(null);
    setSaid(null);
  };
  const done = lessonEntries.filter(({ card }) => progress[card.id]?.isDone === true).length;
  return (
    <footer className={css.kept}>
      <p role="status">
        {said === null
          ? `${t('index.done', { n: done, of: lessonEntries.length })} · ${t('index.kept')}`
          : t.say(said)}
        {forgotten !== null && <Button onClick={() => bringBack(forgotten)}>{t('index.bringBack')}</Button>}
      </p>
      <Button
        look="quiet"
        icon={Download}
        disabled={isEmpty}
        onClick={() => saveFile(PROGRESS_FILE_NAME, serializeProgress(progress), JSON_TYPE)}
      >
        {t('index.save')}
      </Button>
      <FileButton label={t('index.open')} accept={`.json,${JSON_TYPE}`} onFile={(file) => void open(file)} />
      <Button look="quiet" icon={Trash2} disabled={isEmpty} onClick={forget}>
        {t('index.forget')}
      </Button>
    </footer>
  );
}
