import { Tooltip as Radix } from 'radix-ui';
import type { FocusEvent, ReactElement, ReactNode } from 'react';
import { useKeyName } from './key-names.ts';
import css from './layer.module.css';

/** Put once around the page. */
export function TooltipLayer({ children }: { readonly children: ReactNode }) {
  return (
    <Radix.Provider delayDuration={450} skipDelayDuration={200}>
      {children}
    </Radix.Provider>
  );
}

interface TooltipProps {
  readonly text: string;
  readonly isCode?: boolean;
  readonly keyName?: string;
  /** One focusable element. */
  readonly children: ReactElement;
}

/** A dialog hands the focus back to its button. After a tap, no pointer would leave it to close the tooltip. */
function openOnlyForKeyboard(event: FocusEvent): void {
  if (!event.currentTarget.matches(':focus-visible')) event.preventDefault();
}

export function Tooltip({ text, isCode = false, keyName, children }: TooltipProps) {
  const inForce = useKeyName();
  return (
    <Radix.Root>
      <Radix.Trigger asChild data-tooltip={text} onFocus={openOnlyForKeyboard}>
        {children}
      </Radix.Trigger>
      <Radix.Portal>
        <Radix.Content className={css.tip} sideOffset={6} collisionPadding={8}>
          {isCode ? <span className="mono">{text}</span> : text}
          {keyName !== undefined && <kbd>{inForce(keyName)}</kbd>}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
