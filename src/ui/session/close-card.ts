import type { Session } from './session.ts';

/** Closes the open menu on the canvas, or else Why Pending. Returns false if neither is open. */
export function closeCard(session: Session): boolean {
  const { menu, placing } = session.state;
  if (menu === null && placing === null) return false;
  session.set({ preview: null, menu: null, placing: menu === null ? null : placing });
  return true;
}
