import type { ButtonHTMLAttributes, MouseEvent } from 'react';

/** If a button took the focus, the screen keyboard would close, and selected text would be lost. */
export const keepFocus = (event: MouseEvent): void => event.preventDefault();

/** A button of the key row. */
export function Key(props: ButtonHTMLAttributes<HTMLButtonElement>) {
  return <button type="button" onMouseDown={keepFocus} {...props} />;
}
