/** Applies the transitions of `canvas.ts` to a session. */
import {
  type Architecture,
  baseOf,
  type Inside,
  type Overlay,
  withArchitecture,
  withInside,
  without,
  withOverlay,
  withView,
} from './canvas.ts';
import type { Session } from './session.ts';
import type { CanvasView } from './state.ts';

/** Shows a view with nothing over it. */
export function setView(session: Session, view: CanvasView): void {
  session.set({ canvas: withView(baseOf(session.state.canvas), view), menu: null, preview: null });
}

export function openOnCanvas(session: Session, overlay: Overlay): void {
  session.set({ canvas: withOverlay(session.state.canvas, overlay) });
}

export function closeOnCanvas(session: Session, ...kinds: readonly Overlay['kind'][]): void {
  session.set({ canvas: without(session.state.canvas, ...kinds) });
}

/** With a `part`, opens its inside view. Otherwise changes the one that is open. */
export function setInside(session: Session, change: Partial<Inside>): void {
  session.set({ canvas: withInside(session.state.canvas, change) });
}

export function setArchitecture(session: Session, change: Partial<Architecture>): void {
  session.set({ canvas: withArchitecture(session.state.canvas, change) });
}
