/** Nodes with the same obstacles. */
import { groupBy } from '../base/collections/group-by.ts';
import type { Explanation, NodeObstacles } from './explanation.ts';
import { isControlPlane } from './nodes.ts';
import { obstacleId, ofKind } from './obstacles.ts';

/** The sum of the shares of its requests for which a node has no room. */
export const shortfallOf = (node: NodeObstacles): number =>
  ofKind('resource', node).reduce((sum, { requested, free }) => sum + 1 - free / requested, 0);

/** These say that the Pod does not belong on the node, whereas the others change as Pods come and go. */
const EXCLUDING = ['selector', 'taint', 'cordon', 'volume'];

const distanceOf = ({ obstacles, node }: NodeObstacles): number =>
  obstacles.reduce(
    (sum, { kind }) => sum + (!EXCLUDING.includes(kind) ? 1 : isControlPlane(node) ? 100 : 10),
    0,
  );

/** The first node of the first group is the nearest miss. The other groups follow by size. */
export function groupedByObstacles<T extends NodeObstacles>(
  nodes: readonly T[],
): readonly (readonly [T, ...T[]])[] {
  const nearestFirst = nodes
    .map((node) => ({ node, distance: distanceOf(node), shortfall: shortfallOf(node) }))
    .sort((a, b) => a.distance - b.distance || a.shortfall - b.shortfall)
    .map(({ node }) => node);
  const groups = [...groupBy(nearestFirst, ({ obstacles }) => obstacles.map(obstacleId).join()).values()] as [
    T,
    ...T[],
  ][];
  return [...groups.slice(0, 1), ...groups.slice(1).sort((a, b) => b.length - a.length)];
}

/** Every node on which the Pod could land. In a large cluster the scheduler scores only some, so the best need not win. */
export function possibleNodesOf({ nodes, best }: Explanation): readonly string[] {
  return [...new Set([...best, ...nodes.flatMap(({ name, score }) => (score === null ? [] : name))])];
}
