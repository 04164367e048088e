/** Holds the keys that are typed while a dialog's code loads. They would otherwise reach the terminal or run as shortcuts. */
import { type FocusEvent, useEffect, useLayoutEffect, useState } from 'react';
import { useSession } from '../session/hooks.ts';
import type { SessionState } from '../session/state.ts';

/** These begin with a text field, which calls `useTypedAhead`. */
const WITH_FIELD: ReadonlySet<SessionState['overlay']> = new Set(['palette', 'go-to', 'mark']);

/** Null unless such a dialog is loading. */
let typed: string | null = null;

/** It follows the store and not a render, because the next key may come before that. */
export function useTypeAhead(): void {
  const session = useSession();
  useEffect(() => {
    const hold = (event: KeyboardEvent) => {
      if (typed === null || event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.key === 'Escape') session.set({ overlay: null });
      else if (event.key === 'Backspace') typed = typed.slice(0, -1);
      else if (event.key.length === 1) typed += event.key;
      else if (event.key !== 'Enter') return;
      event.preventDefault();
      event.stopImmediatePropagation();
    };
    const unsubscribe = session.store.subscribe(({ overlay }, before) => {
      if (overlay !== before.overlay) typed = WITH_FIELD.has(overlay) ? '' : null;
    });
    window.addEventListener('keydown', hold, true);
    return () => {
      unsubscribe();
      window.removeEventListener('keydown', hold, true);
      typed = null;
    };
  }, [session]);
}

/** What was typed while this dialog loaded. Further keys are its own. */
export function useTypedAhead(): string {
  const [text] = useState(typed ?? '');
  useLayoutEffect(() => {
    typed = null;
  }, []);
  return text;
}

/** A dialog selects the text of the field that it focuses, so the next key would replace what was typed ahead. */
export function moveCaretToEnd({ currentTarget: input }: FocusEvent<HTMLInputElement>): void {
  queueMicrotask(() => input.setSelectionRange(input.value.length, input.value.length));
}
