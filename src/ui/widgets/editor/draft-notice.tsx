import { useReducer } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useLeaveWarning } from '../../kit/use-leave-warning.ts';
import css from './draft-notice.module.css';
import { useDrafts } from './use-drafts.ts';

interface DraftNoticeProps {
  readonly name: string;
  readonly onRestore: (text: string) => void;
}

/** Warns if the editor's text cannot be stored, and offers text that was set aside or left by another tab. */
export function DraftNotice({ name, onRestore }: DraftNoticeProps) {
  const t = useText();
  const { drafts, isFailing } = useDrafts();
  const [, refresh] = useReducer((count: number) => count + 1, 0);
  const other = drafts.otherText(name);
  useLeaveWarning(isFailing);
  if (isFailing)
    return (
      <p className={css.notice} role="alert">
        {t('storage.draft.failed')}
      </p>
    );
  if (other === undefined) return null;
  const close = (restores: boolean) => () => {
    if (restores) onRestore(other);
    drafts.discardOther(name, other);
    refresh();
  };
  return (
    <p className={css.notice}>
      {t('storage.draft.other')}
      <Button size="small" onClick={close(true)}>
        {t('storage.draft.restore')}
      </Button>
      <Button size="small" onClick={close(false)}>
        {t('storage.draft.discard')}
      </Button>
    </p>
  );
}
