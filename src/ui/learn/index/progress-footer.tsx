/** The footer of the lesson and lab indexes: a summary of the progress, and buttons to export, import and clear it. */
import './texts.ts';
import { Download, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { EncodingError, readTextUpTo } from '../../../base/encoding/decode-text.ts';
import { Button } from '../../kit/button.tsx';
import { FileButton } from '../../kit/file-button.tsx';
import { type TranslatableText, useText } from '../../kit/i18n.ts';
import { saveFile } from '../../kit/save-file.ts';
import { useIsStorageTemporary } from '../../widgets/storage-notice/use-is-storage-temporary.ts';
import { PROGRESS_FILE_BYTES_MAX, ProgressFileError } from './progress-file.ts';
import css from './progress-footer.module.css';

const JSON_TYPE = 'application/json';

interface Props<Progress> {
  readonly progress: Progress;
  readonly summary: string;
  readonly isEmpty: boolean;
  /** The browser could not store the latest change. */
  readonly isUnsaved: boolean;
  readonly fileName: string;
  readonly serialize: (progress: Progress) => string;
  /** Gets a chosen file first, and returns whether it has opened it. */
  readonly openIfPageFile?: (file: File) => Promise<boolean>;
  /** Merges a file into the progress and returns a confirmation, or throws a `ProgressFileError`. */
  readonly onImport: (text: string) => TranslatableText;
  readonly onClear: () => void;
  readonly onRestore: (cleared: Progress) => void;
}

export function ProgressFooter<Progress>(props: Props<Progress>) {
  const { progress, summary, isEmpty, isUnsaved, fileName, serialize, onImport, onClear, onRestore } = props;
  const t = useText();
  const [message, setMessage] = useState<TranslatableText | null>(null);
  const [cleared, setCleared] = useState<Progress | null>(null);
  const isTemporary = useIsStorageTemporary();
  const storage = isUnsaved ? 'index.kept.failed' : isTemporary ? 'index.kept.temporary' : 'index.kept';
  const status = message === null ? summary : t.say(message);
  const separator = message === null ? ' · ' : ' ';
  const importFile = async (file: File) => {
    if (await props.openIfPageFile?.(file)) return;
    setCleared(null);
    try {
      setMessage(onImport(await readTextUpTo(file, PROGRESS_FILE_BYTES_MAX + 1)));
    } catch (error) {
      if (!(error instanceof ProgressFileError || error instanceof EncodingError)) throw error;
      setMessage({ code: 'index.file.refused', params: { cause: t.say(error.text) } });
    }
  };
  const clear = () => {
    setCleared(progress);
    setMessage({ code: 'index.forgotten' });
    onClear();
  };
  const restore = (before: Progress) => {
    onRestore(before);
    setCleared(null);
    setMessage(null);
  };
  return (
    <footer className={css.kept}>
      <p role="status">
        {isEmpty ? status : status + separator + t(storage)}
        {cleared !== null && <Button onClick={() => restore(cleared)}>{t('index.bringBack')}</Button>}
      </p>
      <Button
        look="quiet"
        icon={Download}
        disabled={isEmpty}
        onClick={() => saveFile(fileName, serialize(progress), JSON_TYPE)}
      >
        {t('index.save')}
      </Button>
      <FileButton
        label={t('index.open')}
        accept={props.openIfPageFile ? '' : `.json,${JSON_TYPE}`}
        onFile={(file) => void importFile(file)}
      />
      <Button look="quiet" icon={Trash2} disabled={isEmpty} onClick={clear}>
        {t('index.forget')}
      </Button>
    </footer>
  );
}
