import type { GraphNode } from './graph-node.ts';

/** So many cards there are for machines where cards are few: the map beside the lists of Wire, half of a comparison, and a Story of many machines. */
export const MACHINES_SHOWN_MAX = 3;
/** A Story has room for so many machines; only more of them are folded. */
export const STORY_MACHINES_MAX = 6;
export const OTHER_MACHINES_ID = 'machine/+';

/**
 * Of more machines than there are cards, those that are asked for (and else the first) keep theirs; one card stands for all that are
 * left. The cards keep the roster's order, so that none changes its place against another.
 */
export function foldMachines(
  nodes: readonly GraphNode[],
  shown: readonly string[],
  unfoldedMax: number = MACHINES_SHOWN_MAX,
): GraphNode[] {
  const machines = nodes.filter((node) => node.kind === 'machine');
  if (machines.length <= unfoldedMax) return [...nodes];
  const wanted = machines.filter((node) => node.machines.some((machine) => shown.includes(machine)));
  const others = machines.filter((node) => !wanted.includes(node));
  const kept = new Set([...wanted, ...others].slice(0, MACHINES_SHOWN_MAX - 1));
  const folded = machines.filter((node) => !kept.has(node));
  const rest: GraphNode = {
    id: OTHER_MACHINES_ID,
    kind: 'machine',
    title: `+${folded.length}`,
    parts: folded.flatMap((node) => node.parts),
    machines: folded.flatMap((node) => node.machines),
    rest: true,
  };
  return [...nodes.filter((node) => !folded.includes(node)), rest];
}
