import type { Session } from '../session.ts';
import { isEngineUp } from '../state.ts';

export interface ClusterChange {
  readonly isOtherSession: boolean;
  /** The branch did not exist before. */
  readonly isNew: boolean;
  /** It is new, and continues the branch that was on screen. */
  readonly isFork: boolean;
}

/** Calls `listener` once the session shows another branch, or another session's. Returns a function that stops. */
export function onClusterChange(session: Session, listener: (change: ClusterChange) => void): () => void {
  let [shown, name] = [session.state, session.savedName];
  return session.store.subscribe(() => {
    const { state } = session;
    if (!isEngineUp(state) || (state.branches === shown.branches && state.branch === shown.branch)) return;
    // Late storage has replaced the session. Which branch it shows is known after the boot.
    if (state.branches.length === 0) return void (shown = state);
    const [before, isOtherSession] = [shown, name !== session.savedName];
    [shown, name] = [state, session.savedName];
    if (!isOtherSession && state.branch === before.branch) return;
    const isNew = isOtherSession || !before.branches.some(({ id }) => id === state.branch);
    const parent = state.branches.find(({ id }) => id === state.branch)?.parent;
    // Late storage gives the branch on screen a new ID behind the saved ones.
    const continues = parent === before.branch || before.branches.length === 0;
    listener({ isOtherSession, isNew, isFork: isNew && !isOtherSession && continues });
  });
}
