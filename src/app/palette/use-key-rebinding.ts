/** Captures the next key press as a command's new binding and reports the result. */
import { useEffect, useState } from 'react';
import { useText } from '../../ui/kit/i18n.ts';
import { useSession } from '../../ui/session/hooks.ts';
import type { CustomShortcuts } from '../../ui/session/state.ts';
import { keyPressOf, singleKeyLabel } from '../../ui/panels/commands/keys.ts';
import { rebindKey, type RebindResult, boundKeyOf, commandNameOf } from './key-bindings.ts';

/** Where the choice of a key stands. */
interface Choosing {
  readonly id: string;
  /** The row of the list in which it was begun: some commands stand in two. */
  readonly row: string;
  /** What came of the last key; null before the first. */
  readonly last: RebindResult | null;
  /** Who gave up a key for it. */
  readonly swappedWith?: string;
}

export interface KeyRebinding {
  readonly row: string | undefined;
  /** The command for which the next key is meant. */
  readonly listensFor: string | undefined;
  readonly sentence: string;
  readonly swap: (() => void) | null;
  readonly begin: (id: string, row: string) => void;
  readonly end: () => void;
}

/** Held down on the way to a sign, or only there to move on. */
const NO_CHOICE = /^(?:Shift|Control|Alt|AltGraph|Meta|CapsLock|Tab)$/;

/** Takes the next key for a command, and has a sentence for whatever comes of it. */
export function useKeyRebinding(own: CustomShortcuts): KeyRebinding {
  const session = useSession();
  const [choosing, setChoosing] = useState<Choosing | null>(null);
  const listensFor = choosing?.last?.kind === 'chosen' ? undefined : choosing?.id;
  useEffect(() => {
    if (listensFor === undefined) return undefined;
    const listen = (event: KeyboardEvent): void => {
      // Enter and Space still press the button that swaps.
      if (NO_CHOICE.test(event.key) || event.key === 'Enter' || event.key === ' ') return;
      event.preventDefault();
      // Before the sheet hears of it: Esc would close that.
      event.stopPropagation();
      if (event.key === 'Escape') return setChoosing(null);
      const last = rebindKey(session.state.ownKeys, listensFor, keyPressOf(event));
      if (last.kind === 'chosen') session.set({ ownKeys: last.own });
      setChoosing((now) => now && { ...now, last });
    };
    window.addEventListener('keydown', listen, true);
    return () => window.removeEventListener('keydown', listen, true);
  }, [session, listensFor]);
  const sentence = useSentence(choosing, own);
  const swapOf = ({ last, ...rest }: Choosing) => {
    if (last?.kind !== 'taken' || last.swapped === null) return null;
    const { swapped, by } = last;
    return () => {
      session.set({ ownKeys: swapped });
      setChoosing({ ...rest, last: { kind: 'chosen', own: swapped }, swappedWith: by });
    };
  };
  return {
    row: choosing?.row,
    listensFor,
    sentence,
    swap: choosing && swapOf(choosing),
    begin: (id, row) => setChoosing(id === listensFor ? null : { id, row, last: null }),
    end: () => setChoosing(null),
  };
}

function useSentence(choosing: Choosing | null, own: CustomShortcuts): string {
  const t = useText();
  if (choosing === null) return '';
  const { id, last, swappedWith } = choosing;
  const said = { name: t(commandNameOf(id)), key: singleKeyLabel(boundKeyOf(id, own)) };
  if (last === null) return t('keys.press', said);
  if (last.kind === 'unfit') return t('keys.unfit');
  if (last.kind === 'taken')
    return t('keys.taken', { key: singleKeyLabel(last.key), other: t(commandNameOf(last.by)) });
  if (swappedWith === undefined) return t('keys.chosen', said);
  const otherKey = singleKeyLabel(boundKeyOf(swappedWith, own));
  return t('keys.swapped', { ...said, other: t(commandNameOf(swappedWith)), otherKey });
}
