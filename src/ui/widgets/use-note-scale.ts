import { useSessionState } from '../session/hooks.ts';

/** `--fs-note` for a projector and without one. */
const LARGE = 14;
const NORMAL = 11;

/** How much wider small words are than in a reader's own window. Whoever reckons room for words by the letter multiplies by it. */
export function useNoteScale(): number {
  return useSessionState((state) => (state.textSize === 'large' ? LARGE / NORMAL : 1));
}
