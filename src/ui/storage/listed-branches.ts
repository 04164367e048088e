/** Decides which branches the branch menu lists: those that the user asked for. */
import type { BranchInfo } from '../../protocol/update.ts';
import { branchRegistryOf, type BranchSummary } from './branch-registry.ts';
import type { SavedSession, SessionPosition } from './journal.ts';
import { isSample } from './saved-clusters.ts';

const wasInPlayground = ({ id }: BranchSummary, { usedAt }: SessionPosition): boolean =>
  (usedAt?.[id] ?? 0) > 0;

/** A lesson's first run, or one that replaced it to try another answer. */
const isLessonRun = ({ parent, isPrepared, isNamedFork }: BranchSummary): boolean =>
  parent === undefined ? isPrepared === true : !isNamedFork && isLessonRun(parent);

/** The branch that the user's own forks lead back to. A retry and a copy are no forks of the user's. */
function startOf(branch: BranchSummary, position: SessionPosition): BranchSummary {
  const { parent, isNamedFork, id } = branch;
  if (parent === undefined) return branch;
  const start = startOf(parent, position);
  const isSampleCopy = isNamedFork && start.parent === undefined && isSample(start, position.preset);
  if (!isLessonRun(parent) && !isSampleCopy) return start;
  // In the Playground only the user forks. What if marks its copy with 0.
  return wasInPlayground(parent, position) && position.usedAt?.[id] !== 0 ? start : branch;
}

/** Such as `main` in a session that began with a lesson. */
function isUnused(branch: BranchSummary, all: readonly BranchSummary[], position: SessionPosition): boolean {
  const { name, actions, undone } = branch;
  const isEmpty = name === undefined && actions.length === 0 && undone.length === 0;
  return isEmpty && !wasInPlayground(branch, position) && !all.some(({ parent }) => parent === branch);
}

/**
 * The IDs of `current` and of the branches that are listed with it. The user's own clusters share one list. The sample,
 * each copy and each run of a lesson have their own, until the user resets them in the Playground.
 */
export function listedBranchesOf(
  { steps, place: position }: SavedSession,
  current: string,
): readonly string[] {
  const all = branchRegistryOf(steps).summaries;
  const shown = all.find(({ id }) => id === current);
  if (shown === undefined) return [current];
  const starts = all.map((branch) => startOf(branch, position));
  const own = starts.filter(
    (start) => start.parent === undefined && !start.isPrepared && !isSample(start, position.preset),
  );
  const reset = own.flatMap(({ left }) =>
    left !== undefined && wasInPlayground(left, position) ? startOf(left, position) : [],
  );
  const [shared, start] = [[...own, ...reset], startOf(shown, position)];
  const listed = new Set(shared.includes(start) ? shared : [start]);
  return all
    .filter((branch) => listed.has(startOf(branch, position)))
    .filter((branch) => branch === shown || !isUnused(branch, all, position))
    .map(({ id }) => id);
}

/** Marks the branches that are not listed, and numbers a listed one whose name an earlier one has. */
export function asListed(branches: readonly BranchInfo[], listed: readonly string[]): readonly BranchInfo[] {
  const taken = new Set<string>();
  return branches.map((branch) => {
    if (!listed.includes(branch.id)) return { ...branch, isUnlisted: true };
    let { name } = branch;
    for (let n = 2; taken.has(name); n += 1) name = `${branch.name} (${n})`;
    taken.add(name);
    return { ...branch, name };
  });
}
