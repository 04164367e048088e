import type { Session } from './session.ts';
import type { SessionState } from './state.ts';

/** Another view is in front. The card returns when that closes. */
const isCardCovered = ({ inside, xray, compare }: SessionState): boolean =>
  (inside ?? xray ?? compare) !== null;

/** Closes the open menu on the canvas, or else Why Pending, or else a form. Returns false if none is open. */
export function closeCard(session: Session): boolean {
  const { menu, placing, form } = session.state;
  if ((menu ?? placing ?? form) === null || isCardCovered(session.state)) return false;
  if (menu === session.state.selection?.id) session.select(null);
  session.set({
    preview: null,
    menu: null,
    placing: menu === null ? null : placing,
    form: (menu ?? placing) === null ? null : form,
  });
  return true;
}

/** While its menu is open, the selection has no inspector. */
export const isInspecting = ({ selection, menu }: SessionState): boolean =>
  selection !== null && selection.id !== menu;
