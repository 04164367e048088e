/** Finds what a layer may take from its base. Persistent structures append to the arrays that they share. */
import { SortedMap } from '../../../src/base/collections/sorted-map.ts';
import type { DecodedGraph } from '../../../src/base/graph/format.ts';

const isNode = (value: unknown): value is object => typeof value === 'object' && value !== null;

function contentsOf(node: object): readonly unknown[] {
  if (node instanceof Map || node instanceof SortedMap) return [...(node as Iterable<unknown[]>)].flat();
  if (Array.isArray(node) || node instanceof Set || ArrayBuffer.isView(node))
    return [...(node as Iterable<unknown>)];
  return Reflect.ownKeys(node).flatMap((key): unknown[] => [key, Reflect.get(node, key)]);
}

/**
 * `used` without the nodes that have changed since it was decoded, and without those that lead to one. `fresh` is
 * the same graph, decoded again.
 */
export function unchangedPartOf<Graph extends DecodedGraph>(used: Graph, fresh: Graph): Graph {
  const twins = new Map<object, unknown>();
  const isSame = (a: unknown, b: unknown) =>
    Object.is(a, b) || (isNode(a) && twins.has(a) && twins.get(a) === b);
  // Each node comes after those that it refers to.
  const nodes = used.nodes.map((node, i) => {
    const twin = fresh.nodes[i];
    if (!isNode(node) || !isNode(twin) || node === twin) return node;
    const [now, before] = [contentsOf(node), contentsOf(twin)];
    if (now.length !== before.length || !now.every((one, at) => isSame(one, before[at]))) return undefined;
    twins.set(node, twin);
    return node;
  });
  return { ...used, nodes };
}
