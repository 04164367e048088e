/** PreScore, Score and NormalizeScore: which of the nodes that fit is best. Models schedule_one.go prioritizeNodes. */
import { memoizeByIdentity } from '../../base/collections/memo.ts';
import { NodeResultCache } from './node-result-cache.ts';
import type { ScorePlugin, Snapshot } from './framework.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';

/** Scores of one plugin over the nodes that fit, in their order. */
export interface ScoreColumn {
  /** Index in the profile's scorers. */
  readonly plugin: number;
  readonly raw: readonly number[];
  readonly normalized: readonly number[];
}

export interface Scored {
  readonly columns: readonly ScoreColumn[];
  /** By position among the nodes that fit. */
  readonly totals: readonly number[];
  /** Plugins that had nothing to do. */
  readonly skipped: readonly string[];
}

const answersOf = memoizeByIdentity<ScorePlugin, NodeResultCache<number>>(() => new NodeResultCache());

/** `places`: where the nodes that fit stand in the snapshot. */
export function scoreNodes(
  plugins: readonly ScorePlugin[],
  pod: PodInfo,
  snapshot: Snapshot,
  places: readonly number[],
): Scored {
  const { nodes } = snapshot;
  // `map` would look into every node, to choose the kind of its array.
  const feasible = nodes.slice(0, places.length);
  for (let i = 0; i < places.length; i += 1) feasible[i] = nodes[places[i] as number] as NodeInfo;
  const totals = new Array<number>(feasible.length).fill(0);
  const columns: ScoreColumn[] = [];
  const skipped: string[] = [];
  plugins.forEach((own, plugin) => {
    const { name, weight, prepare } = own;
    const scorer = prepare(pod, snapshot, feasible);
    if (scorer === null) return void skipped.push(name);
    const scoreOf = answersOf(own).asking(scorer.signature, nodes.length, (node) => scorer.score(node));
    const raw = feasible.map((node, i) => scoreOf(node, places[i] as number));
    const normalized = scorer.normalize ? scorer.normalize(raw) : raw;
    for (let i = 0; i < totals.length; i += 1)
      totals[i] = (totals[i] as number) + (normalized[i] as number) * weight;
    columns.push({ plugin, raw, normalized });
  });
  return { columns, totals, skipped };
}
