import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import type { SessionStep } from '../../protocol/action.ts';
import { afterEngineStep } from './card-arrangement.ts';
import { branchRegistryOf } from './branch-registry.ts';
import type { SessionPosition, SavedSession } from './journal.ts';
import { isReadOnlyVisit } from './read-only-visit.ts';

/** Two sessions of one world, the later as a fresh beginning behind the earlier. */
export interface JoinedSessions {
  readonly earlier: SavedSession;
  readonly saved: SavedSession;
  /** What a branch of the later session is called now. */
  readonly rename: (branch: string) => string;
  /** Branch on which the earlier session stood. */
  readonly left: string;
}

/**
 * Puts what was done in a fresh cluster behind what was done before it. Nothing of either is lost: the later session begins on a branch of its
 * own and stands there; the branches of the earlier one are as they were.
 */
export function joinSessions(earlier: SavedSession, later: SavedSession): JoinedSessions {
  const book = branchRegistryOf(earlier.steps);
  const rename = (branch: string): string =>
    `branch-${book.made + (branch === 'main' ? 1 : Number(branch.slice('branch-'.length)))}`;
  const begin: SessionStep = { kind: 'begin', atUs: BOOT_UNTIL_US };
  return {
    earlier,
    saved: {
      steps: [...earlier.steps, begin, ...renamedSteps(later.steps, rename)],
      place: joinPositions(earlier.place, later.place, book.current, rename),
    },
    rename,
    left: book.current,
  };
}

/** Joins the sessions of two tabs when neither is on screen. The result is on the branch that was used last. */
export function joinOnLastUsed(stored: SavedSession, added: SavedSession): SavedSession {
  if (isReadOnlyVisit(added)) return stored;
  const { saved, left } = joinSessions(stored, added);
  if ((added.place.usedAtMs ?? 0) > (stored.place.usedAtMs ?? 0)) return withOtherBranch(saved, left);
  const otherBranch = branchRegistryOf(saved.steps).current;
  const { playedTo, bookmarks, arrangement, usedAt } = saved.place;
  const { [left]: _current, ...leftAt } = { ...saved.place.leftAt, [otherBranch]: added.place.playheadUs };
  return {
    steps: [...saved.steps, { kind: 'switch-branch', branch: left, untilUs: stored.place.playheadUs }],
    place: {
      ...(arrangement && { arrangement }),
      ...stored.place,
      playedTo,
      bookmarks,
      leftAt,
      otherBranch,
      ...(usedAt && { usedAt }),
    },
  };
}

export const withOtherBranch = ({ steps, place }: SavedSession, otherBranch: string): SavedSession => ({
  steps,
  place: { ...place, otherBranch },
});

/**
 * What changed nothing is left out: an undo with nothing to undo would now lead back to the earlier session. And where the current branch was
 * deleted, the page went to the session's first branch, which is no longer the first of all.
 */
function renamedSteps(
  steps: readonly SessionStep[],
  rename: (branch: string) => string,
): readonly SessionStep[] {
  let before = 'main';
  return branchRegistryOf(steps).taken.flatMap(({ step, current }): readonly SessionStep[] => {
    const hasMoved = current !== before;
    before = current;
    const named = renamedStep(step, rename);
    if (step.kind !== 'delete-branch' || !hasMoved) return [named];
    return [named, { kind: 'switch-branch', branch: rename(current), untilUs: 0 }];
  });
}

/** The step with the names that branches have now. */
function renamedStep(step: SessionStep, rename: (branch: string) => string): SessionStep {
  return 'branch' in step ? { ...step, branch: rename(step.branch) } : step;
}

function joinPositions(
  earlier: SessionPosition,
  later: SessionPosition,
  left: string,
  rename: (branch: string) => string,
): SessionPosition {
  const named = renamedPosition(later, rename);
  return {
    ...(earlier.arrangement === undefined ? {} : { arrangement: afterEngineStep(earlier.arrangement) }),
    ...named,
    ...(earlier.appColours && { appColours: { ...earlier.appColours, ...later.appColours } }),
    playedTo: { ...earlier.playedTo, ...named.playedTo },
    bookmarks: [...earlier.bookmarks, ...named.bookmarks],
    leftAt: { ...earlier.leftAt, ...named.leftAt, [left]: earlier.playheadUs },
    ...((earlier.usedAt ?? named.usedAt) && { usedAt: { ...earlier.usedAt, ...named.usedAt } }),
    ...(isUsual(later.pace) && earlier.pace !== undefined ? { pace: earlier.pace } : {}),
  };
}

/** Nobody has chosen another pace. */
const isUsual = (pace: SessionPosition['pace']): boolean =>
  pace === undefined || (pace.mode === 'human' && pace.hopInSeconds === 1 && pace.speed === 1);

/** The place with the names that branches have now. */
function renamedPosition(place: SessionPosition, rename: (branch: string) => string): SessionPosition {
  const renamed = (by: Readonly<Record<string, number>> = {}) =>
    Object.fromEntries(Object.entries(by).map(([branch, us]) => [rename(branch), us]));
  return {
    ...place,
    playedTo: renamed(place.playedTo),
    leftAt: renamed(place.leftAt),
    ...(place.usedAt && { usedAt: renamed(place.usedAt) }),
    bookmarks: place.bookmarks.map((mark) => ({ ...mark, branch: rename(mark.branch) })),
  };
}
