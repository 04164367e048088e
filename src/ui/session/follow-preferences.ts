/** A second session on the page, such as a lab's, has the theme, language and keys of the page's session. */
import type { Session } from './session.ts';
import type { SessionState } from './state.ts';

export function preferencesOf(state: SessionState): Partial<SessionState> {
  const { theme, locale, reducedMotion, textSize, shortcutsOn, ownKeys } = state;
  return { theme, locale, reducedMotion, textSize, shortcutsOn, ownKeys };
}

/** Returns a function that stops following. */
export const followPreferences = (session: Session, page: Session): (() => void) =>
  page.store.subscribe((state) => session.set(preferencesOf(state)));
