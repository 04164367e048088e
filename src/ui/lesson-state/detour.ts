/** "What if…?" in Present: a live copy of the lesson's cluster, and the way back to the same step. */
import { setView } from '../session/change-canvas.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import { setPace } from '../session/pace.ts';
import type { Session } from '../session/session.ts';
import { isBranchOfLesson, leaveLesson, resumeLesson } from './lesson-lifecycle.ts';
import { useSavedProgress } from './progress.ts';
import { endReplay } from '../session/end-replay.ts';

function showCluster(session: Session): void {
  setView(session, 'cluster');
  session.set({ depth: 1, selection: null });
}

export async function startDetour(session: Session): Promise<void> {
  session.playhead.finishMotion();
  session.playhead.pause();
  showCluster(session);
  await leaveLesson(session);
  setPace(session, 'live');
  // The question is about this instant, so time starts with the first action.
  session.playhead.pause();
}

/** The copy stays as a branch. The lesson's step opens its own view again. */
export async function endDetour(session: Session, lesson: string): Promise<void> {
  endReplay(session);
  showCluster(session);
  session.set({ drawerOpen: false });
  await resumeLesson(session, lesson);
}

/** The lesson that the current branch is a detour from. */
export function useWaitingLesson(): string | undefined {
  const session = useSession();
  const left = Object.entries(useSavedProgress()).find(([, saved]) => saved?.isLeft)?.[0];
  return useSessionState(({ branch }) =>
    left !== undefined && isBranchOfLesson(session, branch, left) ? left : undefined,
  );
}
