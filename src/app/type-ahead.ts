/** Holds the keys that are typed while the palette's code loads. They would otherwise reach the terminal or run as shortcuts. */
import { useEffect } from 'react';
import { useSession } from '../ui/session/hooks.ts';

let typed = '';

/** What was typed since the palette was asked for. */
export const typedAhead = (): string => typed;

export function forgetTypedAhead(): void {
  typed = '';
}

export function TypeAhead(): null {
  const session = useSession();
  useEffect(() => {
    const hold = (event: KeyboardEvent) => {
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.key === 'Escape') session.set({ overlay: null });
      else if (event.key === 'Backspace') typed = typed.slice(0, -1);
      else if (event.key.length === 1) typed += event.key;
      else if (event.key !== 'Enter') return;
      event.preventDefault();
      event.stopImmediatePropagation();
    };
    forgetTypedAhead();
    window.addEventListener('keydown', hold, true);
    return () => {
      window.removeEventListener('keydown', hold, true);
      if (session.state.overlay !== 'palette') forgetTypedAhead();
    };
  }, [session]);
  return null;
}
