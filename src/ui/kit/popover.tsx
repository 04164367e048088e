import { Popover as Radix } from 'radix-ui';
import type { ReactElement, ReactNode } from 'react';
import css from './layer.module.css';

interface PopoverProps {
  readonly label: string;
  /** The button that opens it. */
  readonly trigger: ReactElement;
  readonly align?: 'start' | 'center' | 'end';
  readonly side?: 'top' | 'bottom';
  /** It takes the focus itself: on a button of its own a tooltip would open, and use up the first Escape. */
  readonly isForReading?: boolean;
  readonly className?: string;
  readonly children: ReactNode;
}

export function focusItself(event: Event): void {
  event.preventDefault();
  if (event.target instanceof HTMLElement) event.target.focus();
}

/** A small sheet beside a button; the page behind it goes on and can be used. */
export function Popover({
  label,
  trigger,
  align = 'start',
  side = 'bottom',
  isForReading,
  className = '',
  children,
}: PopoverProps) {
  return (
    <Radix.Root>
      <Radix.Trigger asChild>{trigger}</Radix.Trigger>
      <Radix.Portal>
        <Radix.Content
          className={`${css.popover} ${className}`}
          sideOffset={6}
          collisionPadding={8}
          align={align}
          side={side}
          aria-label={label}
          onOpenAutoFocus={isForReading ? focusItself : undefined}
        >
          {children}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
