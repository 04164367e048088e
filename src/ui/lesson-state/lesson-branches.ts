/** Recognizes the branches on which lessons run. */
import { lessonCards } from '../../lessons/catalog.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { formerTitlesOf } from '../../lessons/former-titles.ts';
import type { Session } from '../session/session.ts';
import { needsLegacyCluster } from '../storage/worlds.ts';
import { allLessonCards } from './custom-lessons.ts';
import {
  allProgress,
  type ProgressByLesson,
  replaceAllProgress,
  savedProgressOf,
  useSavedProgress,
} from './progress.ts';

/** True if the branch that a lesson ran on is still there: then one can go on with it. */
export function canResumeLesson(session: Session, id: string): boolean {
  if (needsLegacyCluster(id, session.state.world)) return false;
  const { branch } = savedProgressOf(id);
  const found = session.state.branches.find((known) => known.id === branch);
  // Another session may have a branch of the same id; it does not have the lesson's name.
  return found !== undefined && isBranchOfLesson(session, branch, id);
}

/** Whether a branch was begun for this lesson, here or where a link came from. */
export function isBranchOfLesson(session: Session, branch: string, id: string): boolean {
  const card = allLessonCards().find((known) => known.id === id);
  return [...Object.values(card?.title ?? {}), ...formerTitlesOf(id)].some(
    (title) => title === rootName(session, branch),
  );
}

/**
 * The name of the branch that this one came from in the end: acting in the past of a lesson leaves it for a
 * branch of its own.
 */
function rootName(session: Session, id: string): string | undefined {
  const { branches } = session.state;
  let branch = branches.find((known) => known.id === id);
  for (let i = 0; i < branches.length && branch !== undefined && branch.parent !== ''; i += 1) {
    const { parent } = branch;
    branch = branches.find((known) => known.id === parent);
  }
  return branch?.name;
}

/** The lesson that runs on a branch, the current one if none is named; undefined if none does. */
export function lessonOnBranch(session: Session, branch = session.state.branch): string | undefined {
  return allLessonCards().find(
    ({ id }) => savedProgressOf(id).branch === branch && canResumeLesson(session, id),
  )?.id;
}

/** Whether the branch is this counterexample's run. After a merge with saved work, its ID may be another's. */
export function isRunOfCounterexample(session: Session, branch: string, { texts }: Lesson): boolean {
  const name = session.state.branches.find(({ id }) => id === branch)?.name;
  return Object.values(texts).some(({ line }) => line === name);
}

/** The lesson to which a way back is offered; null = none. */
export function setResumableLesson(left: string | null): void {
  const all = Object.entries(allProgress()).map(([id, saved]) => [id, { ...saved, isLeft: id === left }]);
  replaceAllProgress(Object.fromEntries(all) as ProgressByLesson);
}

/** The unfinished lesson to which a way back is offered. */
export function useLeftLesson() {
  const progress = useSavedProgress();
  return lessonCards.find(({ id }) => progress[id]?.isLeft === true && !progress[id].isDone);
}
