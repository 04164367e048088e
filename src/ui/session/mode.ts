/** Switches between Learn and Playground. Each mode keeps its own depth, view and pace. */
import { endReplay } from './end-replay.ts';
import { setPace } from './pace.ts';
import type { Session } from './session.ts';
import { type CanvasView, type Mode, modeChange, type SessionState, CARDS_CLOSED } from './state.ts';

/** Changes the mode on the same cluster. `switchMode` in `ui/lesson-state` also suspends and resumes a lesson. */
export function setMode(session: Session, mode: Mode): void {
  if (mode === session.state.mode) return;
  endReplay(session);
  const { pace } = session.state.otherMode;
  session.set({ ...modeChange(session.state, mode), xray: null, inside: null });
  setPace(session, pace);
}

export function setView(session: Session, view: CanvasView): void {
  session.set({ ...CARDS_CLOSED, view, xray: null, inside: null, exhibits: [] });
}

/** Outside lessons, the Architecture view has its own caption and describes its selection in place. */
export const isArchitectureAlone = ({ view, lesson, xray, inside }: SessionState): boolean =>
  view === 'architecture' && lesson === null && xray === null && inside === null;
