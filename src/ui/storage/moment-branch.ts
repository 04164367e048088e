/** Brings a session to a shared moment, beside whatever the user has made of that moment before. */
import type { ActionStep, SessionStep } from '../../protocol/action.ts';
import { branchRegistryOf, type BranchSummary } from './branch-registry.ts';
import { joinSessions } from './joined-sessions.ts';
import type { SavedSession } from './journal.ts';
import { comparable } from './step-log.ts';

export interface SessionAtMoment {
  readonly saved: SavedSession;
  /** The branch on which the user last did something else with this moment. */
  readonly changed: string | undefined;
}

const isInLesson = ({ parent, isPrepared }: BranchSummary): boolean =>
  parent === undefined ? isPrepared === true : isInLesson(parent);

/** The branches that began with the moment, the one that was used last first. */
export function branchesOfMoment({ steps, place }: SavedSession, guest?: string): readonly BranchSummary[] {
  return branchRegistryOf(steps)
    .summaries.filter((branch) => (branch.guest ?? place.guest) === guest && !isInLesson(branch))
    .sort((a, b) => b.lastStep - a.lastStep);
}

/** When two lists of actions first differ. Infinity if they never do. */
function differenceUs(ones: readonly ActionStep[], others: readonly ActionStep[]): number {
  const differing = ones.findIndex((step, i) => comparable(step) !== comparable(others[i]));
  const shared = differing < 0 ? ones.length : differing;
  return Math.min(ones[shared]?.atUs ?? Infinity, others[shared]?.atUs ?? Infinity);
}

function withFirstBranch(saved: SavedSession, moment: SavedSession, name: string): SavedSession {
  const { guest, left, hasOwnDrafts, seed, preset } = saved.place;
  const { playheadUs, playedTo, bookmarks } = moment.place;
  const link = guest !== undefined && { guest, hasOwnDrafts: hasOwnDrafts === true };
  return joinSessions(saved, {
    steps: [
      { kind: 'rename-branch', branch: 'main', name, guest: moment.place.guest ?? '' },
      ...moment.steps.filter(({ kind }) => kind === 'act'),
    ],
    place: { ...link, ...(left !== undefined && { left }), seed, preset, playheadUs, playedTo, bookmarks },
  }).saved;
}

/**
 * `moment` is a guest session. A branch that still has exactly its actions is used again. Otherwise it gets a new
 * one with this name.
 */
export function withMomentShown(saved: SavedSession, moment: SavedSession, name: string): SessionAtMoment {
  const actions = moment.steps.filter((step) => step.kind === 'act');
  const { guest, playheadUs, playedTo, bookmarks } = moment.place;
  const branches = branchesOfMoment(saved, guest);
  const unchanged = branches.find((branch) => differenceUs(branch.actions, actions) === Infinity);
  const changed = branches.find((branch) => differenceUs(branch.actions, actions) !== Infinity);
  const start = unchanged ?? changed;
  if (start === undefined) return { saved: withFirstBranch(saved, moment, name), changed: undefined };

  const before = branchRegistryOf(saved.steps).current;
  const steps: SessionStep[] = [...saved.steps];
  const forkUs = Math.max(0, Math.min(playheadUs, differenceUs(start.actions, actions) - 1));
  if (start.id !== before) steps.push({ kind: 'switch-branch', branch: start.id, untilUs: forkUs });
  if (unchanged === undefined)
    steps.push({ kind: 'fork', atUs: forkUs, name }, ...actions.filter(({ atUs }) => atUs > forkUs));
  const branch = branchRegistryOf(steps).current;
  // A fork inherits the earlier bookmarks.
  const marks = unchanged === undefined ? bookmarks.filter(({ atUs }) => atUs > forkUs) : [];
  // The fingerprint is that of another instant.
  const { made: _made, ...place } = saved.place;
  const { [branch]: _shown, ...leftAt } = { ...place.leftAt, [before]: place.playheadUs };
  return {
    changed: changed?.id,
    saved: {
      steps,
      place: {
        ...place,
        playheadUs,
        leftAt,
        playedTo: { [branch]: playedTo['main'] ?? playheadUs, ...place.playedTo },
        bookmarks: [...place.bookmarks, ...marks.map((mark) => ({ ...mark, branch }))],
      },
    },
  };
}
