/** Chooses which of the obstacles that the scheduler's filters found is the root cause. */
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { NodeObstacles, Obstacle } from '../../../scheduling/explanation.ts';
import { isConditionTaint, isControlPlane } from '../../../scheduling/nodes.ts';

/** First what says where the Pod belongs, then what takes up room. A node's state is to blame only if nothing else is. */
const ORDER = [
  'selector',
  'volume',
  'taint',
  'affinity',
  'resource',
  'host-port',
  'anti-affinity',
  'spread',
  'other',
  'condition',
  'cordon',
] as const;

const rankOf = (obstacle: Obstacle): number =>
  ORDER.indexOf(obstacle.kind === 'taint' && isConditionTaint(obstacle.taint) ? 'condition' : obstacle.kind);

export interface Blockage {
  readonly kind: (typeof ORDER)[number];
  /** The eligible nodes, which have no obstacle of an earlier kind, each with its obstacles of this kind. */
  readonly nodes: readonly NodeObstacles[];
  readonly first: NodeObstacles;
}

export const keyedNode = ({ name, node }: NodeObstacles): KeyedObject<Node> => ({
  key: `nodes/${name}`,
  object: node,
});

const has = ({ obstacles }: NodeObstacles, ...kinds: readonly Obstacle['kind'][]) =>
  obstacles.some(({ kind }) => kinds.includes(kind));

/** Undefined if a node fits, or if there is none. */
export function blockageOf(all: readonly NodeObstacles[]): Blockage | undefined {
  // A control plane node is closed on purpose, and counts only for a Pod that can go nowhere else.
  const ordinary = all.filter((one) => !(isControlPlane(one.node) && has(one, 'taint', 'cordon')));
  const candidates = ordinary.some((one) => !has(one, 'selector', 'volume')) ? ordinary : all;
  const ranks = candidates.map(({ obstacles }) => Math.min(...obstacles.map(rankOf)));
  const last = Math.max(...ranks);
  const kind = ORDER[last];
  if (kind === undefined) return undefined;
  const nodes = candidates
    .filter((_, i) => ranks[i] === last)
    .map((one) => ({ ...one, obstacles: one.obstacles.filter((obstacle) => rankOf(obstacle) === last) }));
  return { kind, nodes, first: nodes[0] as NodeObstacles };
}
