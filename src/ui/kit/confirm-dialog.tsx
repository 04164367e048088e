import { Button } from './button.tsx';
import css from './confirm-dialog.module.css';
import { useText } from './i18n.ts';
import { Sheet } from './sheet.tsx';

export interface Confirmation {
  /** Also the label of the button that confirms. */
  readonly title: string;
  readonly text: string;
  readonly run: () => void;
}

export function ConfirmDialog({
  title,
  text,
  run,
  onClose,
}: Confirmation & { readonly onClose: () => void }) {
  const t = useText();
  const confirm = () => {
    onClose();
    run();
  };
  return (
    <Sheet open title={title} onOpenChange={onClose}>
      <div className={css.dialog}>
        <p>{text}</p>
        <div className={css.buttons}>
          <Button onClick={onClose}>{t('place.cancel')}</Button>
          <Button look="primary" onClick={confirm}>
            {title}
          </Button>
        </div>
      </div>
    </Sheet>
  );
}
