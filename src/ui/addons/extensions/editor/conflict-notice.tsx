import { fileNameOf } from '../../../../protocol/addons/extensions.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import css from '../../../widgets/editor/draft-notice.module.css';
import type { CodeFile } from './code-files.ts';

interface ConflictNoticeProps {
  readonly file: CodeFile;
  readonly onChoose: (text: string) => void;
}

/** Says why the file cannot be loaded yet, and asks which version to keep. */
export function ConflictNotice({ file: { name, text, onDisk, conflict }, onChoose }: ConflictNoticeProps) {
  const t = useText();
  if (conflict === null) return null;
  return (
    <p className={css.notice} role="alert">
      {t(`code.conflict.${conflict}`, { file: fileNameOf(name) })}
      {conflict === 'changed' && onDisk !== undefined && (
        <span className={css.choices}>
          <Button size="small" onClick={() => onChoose(text)}>
            {t('code.conflict.keep')}
          </Button>
          <Button size="small" onClick={() => onChoose(onDisk.text)}>
            {t('code.conflict.useTerminal')}
          </Button>
        </span>
      )}
    </p>
  );
}
