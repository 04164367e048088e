/** Finds the user's clusters in the saved sessions, without running the engine. */
import type { Action } from '../../protocol/action.ts';
import { groupBy } from '../../base/collections/group-by.ts';
import { FULL_PRESET } from '../../protocol/default-world.ts';
import { branchRegistryOf, type BranchSummary } from './branch-registry.ts';
import type { SavedSession } from './journal.ts';
import { isReadOnlyStep } from './read-only-visit.ts';

/** By preset, the file that Architecture applies first in its sample cluster. */
export const SAMPLE_FILES: Readonly<Record<string, string>> = {
  [FULL_PRESET]: 'shop.yaml',
  federation: 'web.yaml',
};

export const FAILED_PREFIX = 'failed ';

/** `copy` continues a lesson's run or the sample, and `failed` was set aside because it stopped the engine. */
export type ClusterOrigin = 'own' | 'copy' | 'link' | 'sample' | 'lesson' | 'failed';

/** A cluster with all the branches that were started from it. */
export interface SavedCluster {
  /** The name of its session in storage. */
  readonly session: string;
  /** The branch that was used last. */
  readonly branch: string;
  readonly branches: readonly string[];
  readonly preset: string;
  readonly origin: ClusterOrigin;
  /** Set if the user, a lesson or a link has named its first branch. */
  readonly name: string | undefined;
  /** The actions on `branch`, oldest first. */
  readonly actions: readonly Action[];
  /** When the Playground showed it last. 0 for never, and undefined if an earlier release saved it. */
  readonly usedAtMs: number | undefined;
  /** When anything was last done in its session, if that is known. */
  readonly sessionUsedAtMs: number | undefined;
}

export function isSample({ actions: [first] }: BranchSummary, preset: string): boolean {
  return first?.action.kind === 'kubectl' && first.action.files?.[SAMPLE_FILES[preset] ?? ''] !== undefined;
}

/** A named fork of a lesson's run or of the sample starts a cluster. Any other fork stays in its parent's. */
function rootOf(branch: BranchSummary, preset: string): BranchSummary {
  if (branch.parent === undefined) return branch;
  const root = rootOf(branch.parent, preset);
  const isGiven = root.parent === undefined && (root.isPrepared || isSample(root, preset));
  return branch.isNamedFork && isGiven ? branch : root;
}

function originOf(session: string, { place }: SavedSession, root: BranchSummary): ClusterOrigin {
  if (session.startsWith(FAILED_PREFIX)) return 'failed';
  if (root.parent !== undefined) return 'copy';
  if (root.isPrepared) return 'lesson';
  if (root.guest !== undefined || place.guest !== undefined) return 'link';
  return isSample(root, place.preset) ? 'sample' : 'own';
}

interface Ranked {
  readonly cluster: SavedCluster;
  /** Compared in order. The highest comes first. */
  readonly rank: readonly number[];
}

function clustersIn(session: string, saved: SavedSession, isCurrent: boolean): readonly Ranked[] {
  const { preset, usedAt = {}, usedAtMs: sessionUsedAtMs } = saved.place;
  const groups = groupBy(branchRegistryOf(saved.steps).summaries, (branch) => rootOf(branch, preset));
  return [...groups].flatMap(([root, branches]) => {
    const [last = root] = branches.toSorted(
      (a, b) => (usedAt[b.id] ?? 0) - (usedAt[a.id] ?? 0) || b.lastStep - a.lastStep,
    );
    const origin = originOf(session, saved, root);
    const own = branches.flatMap(({ actions, inherited, undone }) => [
      ...actions.slice(inherited),
      ...undone,
    ]);
    const usedAtMs = usedAt[last.id];
    if (!usedAtMs && (origin === 'lesson' || own.length === 0)) return [];
    const actions = last.actions.map(({ action }) => action);
    const cluster = {
      session,
      preset,
      origin,
      actions,
      usedAtMs,
      sessionUsedAtMs,
      branch: last.id,
      branches: branches.map(({ id }) => id),
      name: branches[0]?.name ?? root.name,
    };
    // Earlier releases recorded no use. A copy in which the user only looked for their work must not hide that work.
    const flags = [canBeLatest(cluster), !own.every(isReadOnlyStep), isCurrent].map(Number);
    return { cluster, rank: [usedAtMs ?? 0, ...flags, sessionUsedAtMs ?? 0, last.lastStep] };
  });
}

/** Whether the Playground may open it without being asked to. */
export function canBeLatest({ origin, usedAtMs }: SavedCluster): boolean {
  if (origin === 'failed') return false;
  return usedAtMs === undefined ? origin !== 'sample' : usedAtMs > 0;
}

const byRank = (a: Ranked, b: Ranked): number =>
  a.rank.map((value, i) => (b.rank[i] ?? 0) - value).find((difference) => difference !== 0) ?? 0;

/** The most recently used first. A lesson's own run counts only if the user has used it in the Playground. */
export function savedClustersOf(
  sessions: ReadonlyMap<string, SavedSession>,
  current: string,
): readonly SavedCluster[] {
  return [...sessions]
    .flatMap(([name, saved]) => clustersIn(name, saved, name === current))
    .sort(byRank)
    .map(({ cluster }) => cluster);
}
