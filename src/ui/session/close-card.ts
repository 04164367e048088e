import { CARDS, isCloseUp, isOpenOnCanvas, without } from './canvas.ts';
import type { Session } from './session.ts';
import type { SessionState } from './state.ts';

/** Closes the open menu, or else the card in front. Returns false if none is open, or if another view covers it. */
export function closeCard(session: Session): boolean {
  const { state } = session;
  if (isCloseUp(state) || state.compare !== null) return false;
  if (state.menu !== null) {
    if (state.menu === state.selection?.id) session.select(null);
    session.set({ preview: null, menu: null });
    return true;
  }
  const card = CARDS.find((kind) => isOpenOnCanvas(state, kind));
  if (card === undefined) return false;
  session.set({ preview: null, canvas: without(state.canvas, card) });
  return true;
}

/** While its menu is open, the selection has no inspector. */
export const isInspecting = ({ selection, menu }: SessionState): boolean =>
  selection !== null && selection.id !== menu;
