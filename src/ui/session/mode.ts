/** Switches between Learn and Playground. Each mode keeps its own depth, view and pace. */
import { CLOSE_UPS, without } from './canvas.ts';
import { endReplay } from './end-replay.ts';
import { setPace } from './pace.ts';
import type { Session } from './session.ts';
import { type Mode, modeChange } from './state.ts';

/** Changes the mode on the same cluster. `switchMode` in `ui/lesson-state` also suspends and resumes a lesson. */
export function setMode(session: Session, mode: Mode): void {
  if (mode === session.state.mode) return;
  endReplay(session);
  const { pace } = session.state.otherMode;
  const canvas = without(session.state.canvas, ...CLOSE_UPS);
  session.set(modeChange({ ...session.state, canvas }, mode));
  setPace(session, pace);
}
