/** A clicker's start button sends F5 and Esc in turn. */
import { present } from '../../session/places/sections.ts';
import { togglePresenting } from '../../session/presenting.ts';
import type { Session } from '../../session/session.ts';

/** What a clicker may send between the two. Some send Shift with F5. */
const CLICKER_KEYS: ReadonlySet<string> = new Set(['PageDown', 'PageUp', '.', 'b', 'Escape', 'Shift']);

/** Ends Present. Until the user clicks or types, F5 returns to it instead of reloading the page. */
export function stopUntilStartKey(session: Session): void {
  const stopListening = (): void => {
    window.removeEventListener('keydown', press, true);
    window.removeEventListener('pointerdown', stopListening, true);
  };
  const press = (event: KeyboardEvent): void => {
    if (CLICKER_KEYS.has(event.key)) return;
    stopListening();
    if (event.key !== 'F5' || session.state.presenting !== null) return;
    event.preventDefault();
    present(session);
  };
  togglePresenting(session);
  window.addEventListener('keydown', press, true);
  window.addEventListener('pointerdown', stopListening, true);
}
