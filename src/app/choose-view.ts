import { DEFAULT_WORLD } from '../protocol/default-world.ts';
import { showFullArchitecture } from '../ui/architecture/show-full-architecture.ts';
import { setView } from '../ui/session/change-canvas.ts';
import type { Session } from '../ui/session/session.ts';
import type { CanvasView } from '../ui/session/state.ts';

/** A cluster that the user has worked on is drawn as it is; an untouched one is replaced with the full cluster. */
export function chooseView(session: Session, view: CanvasView): void {
  const { hasActed, world } = session.state;
  if (view === 'architecture' && !hasActed && ['', DEFAULT_WORLD.preset].includes(world))
    showFullArchitecture(session);
  else setView(session, view);
}
