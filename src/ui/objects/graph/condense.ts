/** Leaves out the least important objects of each app when room is short. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { COLUMN } from '../layout/types.ts';
import { isSupport } from './fold.ts';
import type { LaneInfo, Place, PlacedGraph } from './places.ts';

/** `volumes`: PersistentVolumes and StorageClasses. `support`: all configuration, storage and access. */
export type Omission = 'nothing' | 'volumes' | 'support';

const CLAIM = 'PersistentVolumeClaim';
const STORAGE_KINDS = new Set([CLAIM, 'PersistentVolume', 'StorageClass']);

interface CondenseOptions {
  readonly omit: Omission;
  /** Whether an object must be drawn. */
  readonly isNeeded: (key: string) => boolean;
  /** Whether the user has chosen how to fold a lane. */
  readonly isChosen: (lane: LaneInfo) => boolean;
}

/**
 * Without its volume, a claim joins the configuration, which saves a band. Without the unrelated configuration,
 * the rest of it goes under the workload, which saves a column.
 */
export function condense(graph: PlacedGraph, { omit, isNeeded, isChosen }: CondenseOptions): PlacedGraph {
  if (omit === 'nothing') return graph;
  const [nodes, places] = [new Map(graph.nodes), new Map(graph.places)];
  const support = [...nodes]
    .map(([id, node]) => ({ id, node, place: places.get(id) as Place }))
    .filter(({ place }) => isSupport(place) && !isChosen(place.lane));
  for (const [lane, entries] of groupBy(support, ({ place }) => place.lane)) {
    // A claim, its volume and its class explain each other, so they stay together.
    const keepsStorage = entries.some(({ node }) => STORAGE_KINDS.has(node.kind) && isNeeded(node.key));
    for (const { id, node, place } of entries) {
      const isStorage = STORAGE_KINDS.has(node.kind);
      const isKept = isStorage ? keepsStorage : omit === 'volumes' || isNeeded(node.key);
      if (isKept && omit === 'support' && place.column === COLUMN.config)
        places.set(id, { lane, section: 'storage', column: COLUMN.workload });
      else if (!isKept && omit === 'volumes' && node.kind === CLAIM)
        places.set(id, { lane, section: 'main', column: COLUMN.config });
      else if (!isKept) nodes.delete(id);
    }
  }
  const edges = graph.edges.filter(({ from, to }) => nodes.has(from) && (to === '' || nodes.has(to)));
  return { ...graph, nodes, places, edges };
}

/** Some keys, and those that share an edge with one of them. */
export const withNeighbors = ({ edges }: PlacedGraph, keys: ReadonlySet<string>): ReadonlySet<string> =>
  new Set([...keys, ...edges.flatMap(({ from, to }) => (keys.has(from) || keys.has(to) ? [from, to] : []))]);

/** Keeps the objects with these keys, and the lanes that the user has expanded or collapsed. */
export function keepOnly(
  graph: PlacedGraph,
  keys: ReadonlySet<string>,
  isChosen: CondenseOptions['isChosen'],
): PlacedGraph {
  const nodes = new Map(
    [...graph.nodes].filter(
      ([id, { key }]) => keys.has(key) || isChosen((graph.places.get(id) as Place).lane),
    ),
  );
  const edges = graph.edges.filter(({ from, to }) => nodes.has(from) && (to === '' || nodes.has(to)));
  return { ...graph, nodes, edges };
}
