/** A decision's scores as stacked bars. Default plugins that made no difference are folded into one sum. */
import { fileNameOf } from '../../../protocol/addons/extensions.ts';
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { isUserPlugin } from '../../../protocol/addons/scheduler-plugins.ts';
import type { Decision } from '../../../protocol/view-state.ts';
import type { Translate } from '../../kit/i18n.ts';
import { type DecidedNode, nodesInOrder, scoresOf, scoringNameOf } from '../../narration/decision/checks.ts';
import type { Standing } from '../../shapes/poses/pose.ts';

export interface ScoreRow {
  readonly node: string;
  /** Weighted points, one for each of `ScoreTable.plugins`. */
  readonly points: readonly number[];
  /** Without the folded points. */
  readonly total: number;
}

export interface ScoreTable {
  readonly plugins: readonly string[];
  /** What every node got from the other plugins. */
  readonly foldedPoints: number;
  readonly rows: readonly ScoreRow[];
}

const DESCRIBED: ReadonlySet<string> = new Set([
  'TaintToleration',
  'NodeAffinity',
  'NodeResourcesFit',
  'PodTopologySpread',
  'InterPodAffinity',
  'NodeResourcesBalancedAllocation',
  'ImageLocality',
]);

export const hasPluginText = (plugin: string): boolean => DESCRIBED.has(plugin);

export const rawScoreOf = (node: DecidedNode | undefined, plugin: string): number =>
  node?.scores.find((score) => score.plugin === plugin)?.raw ?? 0;

function pointsOf({ scores }: DecidedNode, plugin: string): number {
  const score = scores.find((one) => one.plugin === plugin);
  return score === undefined ? 0 : score.normalized * score.weight;
}

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

export const scoreTableOf = memoizeByIdentity((decision: Decision): ScoreTable => {
  const nodes = nodesInOrder(decision).filter(({ scores }) => scores.length > 0);
  const all = scoresOf(decision).map(({ plugin }) => plugin);
  const differing = all.filter(
    (plugin) => isUserPlugin(plugin) || new Set(nodes.map((node) => pointsOf(node, plugin))).size > 1,
  );
  // If nothing differs, equal bars show the tie better than no bars.
  const plugins = differing.length > 0 ? differing : all.filter((plugin) => plugin === 'NodeResourcesFit');
  const rows = nodes.map((node): ScoreRow => {
    const points = plugins.map((plugin) => pointsOf(node, plugin));
    return { node: node.name, points, total: sumOf(points) };
  });
  return { plugins, rows, foldedPoints: (nodes[0]?.total ?? 0) - (rows[0]?.total ?? 0) };
});

/** Best first. The chosen node comes before those that it is tied with. */
export const rankedRowsOf = (decision: Decision): readonly ScoreRow[] =>
  scoreTableOf(decision).rows.toSorted(
    (a, b) => b.total - a.total || Number(b.node === decision.chosen) - Number(a.node === decision.chosen),
  );

/** The plugin that gave the chosen node the largest lead over `rival`, or else over the runner-up. */
export function decidingPluginOf(decision: Decision, rival?: string): string | undefined {
  const [winner, ...rest] = rankedRowsOf(decision);
  const other = rest.find(({ node }) => node === rival) ?? rest[0];
  if (winner === undefined || other === undefined) return undefined;
  const leads = winner.points.map((points, i) => points - (other.points[i] ?? 0));
  return scoreTableOf(decision).plugins[leads.indexOf(Math.max(...leads))];
}

/** Undefined for a node that another has beaten. */
export function standingOf(
  t: Translate,
  { chosen, tied, nodes }: Decision,
  node: string,
): Standing | undefined {
  const isTied = tied.length > 1 && tied.includes(node);
  if (node !== chosen && !isTied) return undefined;
  const isScored = nodes.some(({ scores }) => scores.length > 0);
  const code = node !== chosen ? 'tied' : isTied ? 'drawn' : isScored ? 'best' : 'only';
  return {
    texts: [t(`scene.standing.${code}`), t(`scene.standing.${code}.short`)],
    isRandom: code === 'drawn',
  };
}

/** What a plugin rewards, and its name. */
export function pluginTexts(
  t: Translate,
  plugin: string,
  decision: Decision,
): readonly [meaning: string, name: string] {
  if (isUserPlugin(plugin)) return [t('scene.own.plugin'), fileNameOf(plugin)];
  const name = plugin.replace('NodeResourcesBalanced', 'Balanced');
  return hasPluginText(plugin)
    ? [t.say({ code: `scene.plugin.${scoringNameOf(decision, plugin)}` }), name]
    : [name, ''];
}
