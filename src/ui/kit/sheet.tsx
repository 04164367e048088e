import { X } from 'lucide-react';
import { Dialog } from 'radix-ui';
import { type KeyboardEvent, type ReactNode, useRef } from 'react';
import { IconButton } from './button.tsx';
import { focusMain } from './focus-region.ts';
import { useText } from './i18n.ts';
import { isFocusUnclaimed } from './lost-focus.ts';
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

const OPENER = ':is(button, input, textarea, [role="textbox"], [role="application"]):focus-visible';

/** Radix wraps Shift+Tab only from the first control, and a sheet opens with the focus on a box around that. */
function wrapFromStart({ key, shiftKey, target, currentTarget }: KeyboardEvent): void {
  if (key !== 'Tab' || !shiftKey) return;
  const first = currentTarget.querySelector<HTMLElement>('button, input, a[href]');
  if (target instanceof Element && target.contains(first)) first?.focus();
}

/** When Tab wraps around, Radix moves the focus without scrolling to it. */
function revealFocus({ key }: KeyboardEvent): void {
  if (key === 'Tab') document.activeElement?.scrollIntoView({ block: 'nearest' });
}

/** A modal sheet: palette, shortcuts, settings. Never opened by itself. */
export function Sheet({ open, onOpenChange, title, place = 'center', bare = false, children }: SheetProps) {
  const t = useText();
  const opener = useRef<HTMLElement>(null);
  const body = useRef<HTMLDivElement>(null);
  const isDismissed = useRef(false);
  const changeOpen = (isOpen: boolean) => {
    isDismissed.current = !isOpen;
    onOpenChange(isOpen);
  };
  const returnFocus = () => {
    // After a command, a text field would swallow the shortcuts of the view that it has opened.
    const isWanted = isDismissed.current || opener.current?.matches('button') === true;
    if (isWanted && isFocusUnclaimed()) opener.current?.focus();
    if (isFocusUnclaimed()) focusMain();
  };
  return (
    <Dialog.Root open={open} onOpenChange={changeOpen}>
      <Dialog.Portal>
        {place !== 'dock' && <Dialog.Overlay className={css.shade} />}
        <Dialog.Content
          className={`${css.sheet} ${css[place]}`}
          aria-describedby={undefined}
          data-covers-scene={place === 'dock' ? undefined : ''}
          onInteractOutside={(event) => place === 'dock' && event.preventDefault()}
          onKeyDown={wrapFromStart}
          onKeyUp={revealFocus}
          // Radix returns the focus only to a trigger of its own.
          onCloseAutoFocus={returnFocus}
          onOpenAutoFocus={(event) => {
            // After a click, the returning focus would only open the button's tooltip.
            opener.current = document.querySelector(OPENER);
            isDismissed.current = false;
            // The first button would open its tooltip, and Esc would then close only that.
            if (bare) return;
            event.preventDefault();
            // Keys scroll only the box that has the focus, or one around it.
            (body.current?.querySelector<HTMLElement>('[data-autofocus]') ?? body.current)?.focus();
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
          {bare ? (
            children
          ) : (
            <div ref={body} className={css.body} tabIndex={-1}>
              {children}
            </div>
          )}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
