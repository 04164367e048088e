/** What runs while a lesson or a counterexample is on screen. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { watchForChanges } from '../../lesson-state/changed-cluster.ts';
import { isBranchOfLesson, lessonOnBranch, setResumableLesson } from '../../lesson-state/lesson-branches.ts';
import { loadedLessonOf, resumeLesson } from '../../lesson-state/lesson-lifecycle.ts';
import { savedProgressOf, saveProgress } from '../../lesson-state/progress.ts';
import { type ClusterChange, onClusterChange } from '../../session/places/cluster-change.ts';
import { goTo } from '../../session/places/navigator.ts';
import { continueInPlayground } from '../../session/places/open-cluster.ts';
import type { Session } from '../../session/session.ts';
import { keepTypedAnswers } from '../fill-in/typed-answers.ts';
import { pendingVerdict, uncoverQuestion } from './pending-verdict.ts';
import { type LessonPlayer, playLesson, type PlayLessonOptions } from './play-lesson.ts';

const playerStore = createStore<LessonPlayer | null>(() => null);

export const useLessonPlayer = (): LessonPlayer | null => useStore(playerStore);

function attachPlayer(session: Session, options: PlayLessonOptions): () => void {
  const lesson = loadedLessonOf(session);
  const player = lesson === undefined ? null : playLesson(session, lesson, options);
  const stopSaving = player && keepTypedAnswers(player.lesson, player.fillIns);
  playerStore.setState(player, true);
  return () => {
    stopSaving?.();
    player?.close();
    playerStore.setState(null, true);
  };
}

/** Undo, a reset or the branch menu has led away from a prepared run, so the place follows. */
export function followToOtherCluster(session: Session, { isNew }: ClusterChange): void {
  const lesson = lessonOnBranch(session);
  const isUsers = session
    .savedClusters()
    .some((one) => one.session === session.savedName && one.branches.includes(session.state.branch));
  if (lesson !== undefined) void resumeLesson(session, lesson);
  else if (isNew || isUsers) void continueInPlayground(session);
  else void goTo(session, { kind: 'playground' });
}

/** Acting in the lesson's past carries it to the new branch. So do undo and redo between two of its runs. */
function isStillLesson(session: Session, id: string, { isFork, isOtherSession }: ClusterChange): boolean {
  const { branch } = session.state;
  if (isOtherSession || !isBranchOfLesson(session, branch, id)) return false;
  return (
    isFork ||
    !session
      .savedClusters()
      .some(
        (one) => one.session === session.savedName && one.origin === 'copy' && one.branches.includes(branch),
      )
  );
}

export function activateLesson(session: Session, id: string): () => void {
  setResumableLesson(null);
  const detach = attachPlayer(session, {
    hasTerminal: true,
    stopsAt: (moment, moments) =>
      pendingVerdict(session.wholeTrace, moments, moment, savedProgressOf(id)) !== null,
    takesNext: () => uncoverQuestion(session),
  });
  const player = playerStore.getState();
  const unwatch = player && watchForChanges(session, player.lesson, player.reading);
  const unfollow = onClusterChange(session, (change) => {
    if (isStillLesson(session, id, change)) saveProgress(id, { branch: session.state.branch });
    else followToOtherCluster(session, change);
  });
  return () => {
    unfollow();
    unwatch?.();
    detach();
    setResumableLesson(id);
  };
}

export const activateCounterexample = (session: Session): (() => void) => attachPlayer(session, {});
