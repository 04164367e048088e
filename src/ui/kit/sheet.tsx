import { X } from 'lucide-react';
import { Dialog } from 'radix-ui';
import { type ReactNode, useRef } from 'react';
import { IconButton } from './button.tsx';
import { focusMain } from './focus-region.ts';
import { useText } from './i18n.ts';
import css from './layer.module.css';

interface SheetProps {
  readonly open: boolean;
  readonly onOpenChange: (open: boolean) => void;
  readonly title: string;
  /** `page` covers the window. `dock` takes its right side and leaves the canvas in plain view. */
  readonly place?: 'center' | 'right' | 'page' | 'dock';
  /** Hides the title bar; the title stays for screen readers. */
  readonly bare?: boolean;
  readonly children: ReactNode;
}

/** A modal sheet: palette, shortcuts, settings. Never opened by itself. */
export function Sheet({ open, onOpenChange, title, place = 'center', bare = false, children }: SheetProps) {
  const t = useText();
  const opener = useRef<HTMLElement>(null);
  return (
    <Dialog.Root open={open} onOpenChange={onOpenChange}>
      <Dialog.Portal>
        {place !== 'dock' && <Dialog.Overlay className={css.shade} />}
        <Dialog.Content
          className={`${css.sheet} ${css[place]}`}
          aria-describedby={undefined}
          onInteractOutside={(event) => place === 'dock' && event.preventDefault()}
          onCloseAutoFocus={() => {
            // Radix returns the focus only to a trigger of its own.
            if (document.activeElement === document.body) opener.current?.focus();
            if (document.activeElement === document.body) focusMain();
          }}
          onOpenAutoFocus={(event) => {
            // After a click, the returning focus would only open the button's tooltip.
            opener.current = document.querySelector('button:focus-visible');
            // The first button would open its tooltip, and Esc would then close only that.
            if (bare || !(event.currentTarget instanceof HTMLElement)) return;
            event.preventDefault();
            event.currentTarget.focus();
          }}
        >
          {bare ? (
            <Dialog.Title className="unseen">{title}</Dialog.Title>
          ) : (
            <div className={css.head}>
              <Dialog.Title>{title}</Dialog.Title>
              <Dialog.Close asChild>
                <IconButton icon={X} label={t('shell.close')} keyName="Esc" />
              </Dialog.Close>
            </div>
          )}
          {bare ? children : <div className={css.body}>{children}</div>}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
