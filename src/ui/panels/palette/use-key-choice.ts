import { useEffect, useState } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import type { OwnKeys } from '../../session/state.ts';
import { pressOf, printedSign } from './keys.ts';
import { chooseKey, type KeyChoice, keyOf, nameOf } from './own-keys.ts';

/** Where the choice of a key stands. */
interface Choosing {
  readonly id: string;
  /** The row of the list in which it was begun: some commands stand in two. */
  readonly row: string;
  /** What came of the last key; null before the first. */
  readonly last: KeyChoice | null;
  /** Who gave up a key for it. */
  readonly swappedWith?: string;
}

export interface KeyChooser {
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
export function useKeyChoice(own: OwnKeys): KeyChooser {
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
      const last = chooseKey(session.state.ownKeys, listensFor, pressOf(event));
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

function useSentence(choosing: Choosing | null, own: OwnKeys): string {
  const t = useText();
  if (choosing === null) return '';
  const { id, last, swappedWith } = choosing;
  const said = { name: t(nameOf(id)), key: printedSign(keyOf(id, own)) };
  if (last === null) return t('keys.press', said);
  if (last.kind === 'unfit') return t('keys.unfit');
  if (last.kind === 'taken')
    return t('keys.taken', { key: printedSign(last.key), other: t(nameOf(last.by)) });
  if (swappedWith === undefined) return t('keys.chosen', said);
  const otherKey = printedSign(keyOf(swappedWith, own));
  return t('keys.swapped', { ...said, other: t(nameOf(swappedWith)), otherKey });
}
