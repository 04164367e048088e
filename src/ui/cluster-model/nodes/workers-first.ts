import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import type { Node } from '../../../kube/types/node.ts';
import { isControlPlane } from '../../../scheduling/nodes.ts';
import { compareNames } from '../../narration/decision/checks.ts';

/** The names of these Nodes, with those of the control plane last. */
export const workersFirst = memoizeByIdentity(
  (nodes: readonly { readonly object: unknown }[]): readonly string[] =>
    nodes
      .map(({ object }) => ({
        name: (object as Node).metadata.name ?? '',
        rank: Number(isControlPlane(object as Node)),
      }))
      .sort((a, b) => a.rank - b.rank || compareNames(a.name, b.name))
      .map(({ name }) => name),
);

/** Whether the names include each of these Nodes that is not in the control plane. */
export const hasAllWorkers = (
  names: readonly string[],
  nodes: readonly { readonly object: unknown }[],
): boolean =>
  nodes
    .map(({ object }) => object as Node)
    .every((node) => isControlPlane(node) || names.includes(node.metadata.name ?? ''));
