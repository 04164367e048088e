/** Loads and plays the lesson that the session state names. */
import { useEffect, useRef, useState } from 'react';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { loadTrace } from '../../session/load-trace.ts';
import { setMode } from '../../session/mode.ts';
import { switchMode } from '../../lesson-state/switch-mode.ts';
import { loadAnyLesson } from '../../lesson-state/custom-lessons.ts';
import { prepareOpening } from '../../lesson-state/fast-forward.ts';
import { updateMergedLessonNotice } from '../../lesson-state/merged-lesson-notice.ts';
import { pendingVerdict } from './pending-verdict.ts';
import {
  canResumeLesson,
  lessonOnBranch,
  isBranchOfLesson,
  setResumableLesson,
  whenBranchShown,
} from '../../lesson-state/lesson-lifecycle.ts';
import { playLesson, type LessonPlayer } from './play-lesson.ts';
import { savedProgressOf, saveProgress } from '../../lesson-state/progress.ts';
import { setPace } from '../../session/pace.ts';

/**
 * The lesson that `state.lesson` names, once its texts are here; it tells what is seen as long as it is
 * named.
 */
export function useLessonPlayer(): LessonPlayer | null {
  const session = useSession();
  const id = useSessionState((state) => state.lesson);
  const [played, setPlayed] = useState<LessonPlayer | null>(null);
  useFollowedBranch(id);
  useEffect(() => {
    if (id === null) return undefined;
    let isWanted = true;
    let playing: LessonPlayer | null = null;
    const open = async () => {
      const lesson = await loadAnyLesson(id);
      // A run that was saved by an earlier release may stop before the opening.
      if (isWanted && lesson !== undefined) await prepareOpening(session, lesson);
      if (!isWanted) return;
      if (lesson === undefined) session.set({ lesson: null });
      else
        playing = playLesson(session, lesson, {
          hasTerminal: true,
          stopsAt: (moment, moments) =>
            pendingVerdict(session.wholeTrace, moments, moment, savedProgressOf(id)) !== null,
        });
      setPlayed(playing);
    };
    void open();
    return () => {
      isWanted = false;
      playing?.close();
      setPlayed(null);
    };
  }, [session, id]);
  return id === null ? null : played;
}

/**
 * A lesson belongs to its branch and is active whenever that branch is shown, including after a reload or
 * undo. Acting in its past carries it to the new branch; switching to another branch leaves it.
 */
function useFollowedBranch(id: string | null): void {
  const session = useSession();
  const branch = useSessionState((state) => state.branch);
  const ready = useSessionState((state) => state.engine === 'ready');
  const seen = useRef('');
  useEffect(() => {
    if (!ready || seen.current === branch) return undefined;
    const isFirst = seen.current === '';
    seen.current = branch;
    let isWanted = true;
    // The name of a branch comes before what happened on it.
    void whenBranchShown(session, (shown) => shown === branch).then(async () => {
      const here = lessonOnBranch(session);
      if (isWanted) updateMergedLessonNotice(session);
      if (!isWanted || session.state.lesson !== null || here === undefined) return;
      // Earlier releases left a lesson on its own branch.
      if (isFirst && savedProgressOf(here).isLeft) return;
      if (session.trace.startUs > 0) await loadTrace(session);
      if (!isWanted) return;
      saveProgress(here, { isLeft: false });
      // The branch menu can lead back from a live copy, and the lesson must wait at its step.
      if (session.state.mode === 'learn' && session.state.pace === 'live') setPace(session, 'step');
      session.set({ lesson: here });
      // Lessons run in Learn, unless the address asked for the Playground.
      if (!isFirst || session.state.mode === 'learn') return setMode(session, 'learn');
      // Live has been playing since the boot, but the lesson must stay at its step.
      session.playhead.pause();
      session.playhead.seek(session.state.openedAtUs);
      void switchMode(session, 'playground');
    });
    return () => {
      isWanted = false;
    };
  }, [session, ready, branch]);
  useEffect(() => {
    if (id === null || !ready || lessonOnBranch(session) === id) return;
    const parent = session.state.branches.find((known) => known.id === branch)?.parent ?? '';
    if (parent !== '' && lessonOnBranch(session, parent) === id) saveProgress(id, { branch });
    // A link brought the lesson with its branch: it goes on here, and asks anew.
    else if (!canResumeLesson(session, id) && isBranchOfLesson(session, branch, id))
      saveProgress(id, { branch, world: session.state.world, isLeft: false, said: {}, read: [] });
    else {
      setResumableLesson(id);
      session.set({ lesson: null });
    }
  }, [session, id, branch, ready]);
}
