/** The toolbar's filters. Each gives the ids of the nodes to keep. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { Relation } from '../../../kube/relations/relation.ts';
import { COLUMN } from '../layout/types.ts';
import type { PlacedGraph } from './places.ts';

export interface Filter {
  /** Null for all namespaces. */
  readonly namespace: string | null;
  readonly onlyProblems: boolean;
  /** The key of the object whose neighbours are shown, or null. */
  readonly around: string | null;
}

function reach(start: Iterable<string>, edges: readonly Relation[], direction: 'from' | 'to'): Set<string> {
  const next = groupBy(edges, (edge) => (direction === 'to' ? edge.from : edge.to));
  const found = new Set(start);
  for (const id of found)
    for (const edge of next.get(id) ?? []) if (edge[direction] !== '') found.add(edge[direction]);
  return found;
}

/** An object's owners and dependents, everything that leads to one of them, and everything that they use. */
function neighboursOf(edges: readonly Relation[], key: string): ReadonlySet<string> {
  const owning = edges.filter(({ type }) => type === 'owns');
  const using = edges.filter(({ type }) => type !== 'owns');
  const family = [...reach([key], owning, 'to'), ...reach([key], owning, 'from')];
  const related = [...reach(family, using, 'to'), ...reach(family, using, 'from')];
  return reach(related, owning, 'from');
}

/** Whole apps that have a problem; outside apps, the object and what it is linked with. */
function aroundProblems(
  { nodes, places, edges }: PlacedGraph,
  problems: ReadonlySet<string>,
): ReadonlySet<string> {
  const troubled = [...nodes].filter(([, { key }]) => problems.has(key)).map(([id]) => id);
  const inLanes = troubled
    .flatMap((id) => places.get(id) ?? [])
    .filter(({ column }) => column !== COLUMN.entry);
  const lanes = new Set(inLanes.map(({ lane }) => lane).filter(({ app }) => app !== undefined));
  const kept = new Set(troubled);
  for (const [id, { lane, column }] of places) if (lanes.has(lane) && column !== COLUMN.entry) kept.add(id);
  const entries = edges.filter(({ from, to }) => kept.has(to) && places.get(from)?.column === COLUMN.entry);
  return new Set([...kept, ...entries.map(({ from }) => from)]);
}

export function applyFilter(graph: PlacedGraph, filter: Filter, problems: ReadonlySet<string>): PlacedGraph {
  const { namespace, onlyProblems, around } = filter;
  const troubled = onlyProblems ? aroundProblems(graph, problems) : undefined;
  const near = around !== null && graph.nodes.has(around) ? neighboursOf(graph.edges, around) : undefined;
  if (namespace === null && troubled === undefined && near === undefined) return graph;
  const isKept = (id: string): boolean =>
    (namespace === null || graph.places.get(id)?.lane.namespace === namespace) &&
    troubled?.has(id) !== false &&
    near?.has(id) !== false;
  return {
    ...graph,
    nodes: new Map([...graph.nodes].filter(([id]) => isKept(id))),
    edges: graph.edges.filter(({ from, to }) => isKept(from) && (to === '' || isKept(to))),
  };
}
