/** Turns objects into cards. Many replicas become one stack, and a collapsed app becomes one row. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { Relation } from '../../../kube/relations/relation.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { COLUMN } from '../layout/types.ts';
import type { GraphNode } from './object-graph.ts';
import type { LaneInfo, Place, PlacedGraph } from './places.ts';

/** `stacked` folds even two alike Pods; `collapsed` also folds configuration, storage and access. */
export type Folding = 'expanded' | 'normal' | 'stacked' | 'collapsed';

export interface Card extends Place {
  readonly id: string;
  /** One object, or several in a stack. */
  readonly members: readonly [GraphNode, ...GraphNode[]];
  readonly owner?: string;
}

export interface CardEdge extends Relation {
  readonly id: string;
  /** How many Pods use the claim that this edge leads to, if it stands for several. */
  readonly sharedBy?: number;
}

interface FoldedGraph {
  readonly cards: readonly Card[];
  readonly edges: readonly CardEdge[];
  /** The id of the first card that shows an object. */
  readonly cardOf: ReadonlyMap<string, string>;
  /** The lanes in which something is folded. */
  readonly foldedLanes: ReadonlySet<LaneInfo>;
}

/** Up to this many Pods of one owner are drawn one by one. */
const PODS_UNFOLDED_MAX = 4;
/** Likewise for objects of one kind that have no edges. */
const LOOSE_UNFOLDED_MAX = 8;
/** Likewise for the claims of an app whose volumes are left out. */
const CLAIMS_UNFOLDED_MAX = 2;

/** The stack of the old ReplicaSets of an app that is short of room. It has no card. */
const OMITTED = 'omitted';

/** Configuration, storage and access. */
export const isSupport = ({ lane, section, column, beside }: Place): boolean =>
  lane.app !== undefined && (section !== 'main' || column === COLUMN.config || beside !== undefined);

/** Names the objects that can be stacked with a node, if any can. */
export function peersOf(
  { kind, owner, isRetired }: GraphNode,
  { lane, section, column }: Place,
): string | undefined {
  if (kind === 'Pod' || isRetired === true) return owner && `${owner} ${kind}`;
  const isListedClaim = kind === 'PersistentVolumeClaim' && column === COLUMN.config;
  return section === 'loose' || isListedClaim ? `${lane.id} ${kind}` : undefined;
}

function stackFor(node: GraphNode, place: Place, folding: Folding, peerCount: number): string | undefined {
  if (folding === 'expanded' || node.object === undefined) return undefined;
  if (folding === 'collapsed' && isSupport(place)) return `more ${place.lane.id}`;
  if (node.isRetired === true) return folding === 'normal' ? `stack ${peersOf(node, place)}` : OMITTED;
  const linkedLimit = node.kind === 'Pod' ? PODS_UNFOLDED_MAX : CLAIMS_UNFOLDED_MAX;
  const limit = place.section === 'loose' ? LOOSE_UNFOLDED_MAX : linkedLimit;
  if (peerCount <= (folding === 'normal' ? limit : 1)) return undefined;
  return `stack ${peersOf(node, place)} ${objectStatus(node.object)?.word ?? ''}`;
}

/** Names the stack that each node would join. A stack of one is drawn as an ordinary card. */
function stacksOf(graph: PlacedGraph, foldingOf: (lane: LaneInfo) => Folding, pinned: ReadonlySet<string>) {
  const { nodes, places } = graph;
  const placeOf = (id: string) => places.get(id) as Place;
  const stackOf = new Map<string, string>();
  for (const peers of groupBy(nodes, ([id, node]) => peersOf(node, placeOf(id)) ?? id).values())
    for (const [id, node] of peers) {
      const stack = stackFor(node, placeOf(id), foldingOf(placeOf(id).lane), peers.length);
      if (stack !== undefined && !pinned.has(node.key)) stackOf.set(id, stack);
    }
  // Claims and volumes fold with their Pods. A pinned one keeps its whole row.
  const leaderOf = (id: string): string => {
    const { beside } = placeOf(id);
    return beside === undefined || !nodes.has(beside) ? id : leaderOf(beside);
  };
  const followers = [...nodes].filter(([id]) => leaderOf(id) !== id);
  for (const [id, { key, object }] of followers)
    if (pinned.has(key) || object === undefined) stackOf.delete(leaderOf(id));
  for (const [id, { kind }] of followers) {
    const stack = stackOf.get(leaderOf(id));
    if (stack !== undefined && !stackOf.has(id)) stackOf.set(id, `${stack} ${kind}`);
  }
  return stackOf;
}

/** Several Pods that share a claim get one edge, from the Pod next to it. */
function withSharedClaims(
  edges: readonly CardEdge[],
  cards: ReadonlyMap<string, Card>,
  pinned: ReadonlySet<string>,
): readonly CardEdge[] {
  const isMount = ({ from, to, broken }: CardEdge) =>
    cards.get(from)?.members[0].kind === 'Pod' &&
    cards.get(to)?.section === 'storage' &&
    cards.get(from)?.lane === cards.get(to)?.lane &&
    broken?.reason !== 'no-key' &&
    !(pinned.has(from) && pinned.has(to));
  const order = [...cards.keys()];
  const shared = [...groupBy(edges.filter(isMount), ({ to }) => to).values()].map((mounts) => {
    const last = mounts.reduce((a, b) => (order.indexOf(b.from) > order.indexOf(a.from) ? b : a));
    const sharedBy = mounts.reduce((sum, { from }) => sum + (cards.get(from)?.members.length ?? 0), 0);
    return sharedBy > 1 ? { ...last, sharedBy } : last;
  });
  return [...edges.filter((edge) => !isMount(edge)), ...shared];
}

function foldEdges(
  graph: PlacedGraph,
  cards: ReadonlyMap<string, Card>,
  idOf: ReadonlyMap<string, string>,
  pinned: ReadonlySet<string>,
): readonly CardEdge[] {
  const edges = new Map<string, CardEdge>();
  for (const edge of graph.edges) {
    const [from, to] = [idOf.get(edge.from), edge.to && idOf.get(edge.to)];
    if (from === undefined || to === undefined) continue;
    // Pods reach a claim that is listed with the configuration through their workload.
    const isListed = cards.get(to)?.column === COLUMN.config && edge.to.startsWith('persistentvolumeclaims/');
    const source = isListed || to.startsWith('more ') ? topOwnerOf(from, cards) : from;
    const row = cards.get(from)?.column === COLUMN.entry ? edge.field : '';
    const id = `${source} ${edge.type} ${to} ${row}`;
    if (source !== to && (!edges.has(id) || edge.broken !== undefined))
      edges.set(id, { ...edge, id, from: source, to });
  }
  return withSharedClaims([...edges.values()], cards, pinned);
}

export function fold(
  graph: PlacedGraph,
  foldingOf: (lane: LaneInfo) => Folding,
  pinned: ReadonlySet<string>,
): FoldedGraph {
  const stackOf = stacksOf(graph, foldingOf, pinned);
  const groups = groupBy(graph.nodes, ([id]) => stackOf.get(id) ?? id);
  const placeOf = (id: string) => graph.places.get(id) as Place;
  const foldedLanes = new Set(groups.get(OMITTED)?.map(([id]) => placeOf(id).lane));
  groups.delete(OMITTED);
  const idOf = new Map<string, string>();
  for (const [stack, members] of groups)
    for (const [id] of members) idOf.set(id, members.length > 1 ? stack : id);

  const cards = new Map<string, Card>();
  const cardOf = new Map<string, string>();
  for (const [stack, entries] of groups) {
    const [firstId, { owner = '' }] = entries[0] as [string, GraphNode];
    const id = idOf.get(firstId) as string;
    const place = placeOf(firstId);
    const members = entries.map(([, node]) => node) as [GraphNode, ...GraphNode[]];
    for (const { key } of members) if (!cardOf.has(key)) cardOf.set(key, id);
    if (members.length > 1) foldedLanes.add(place.lane);
    cards.set(
      id,
      stack.startsWith('more ')
        ? { id, members, lane: place.lane, section: 'main', column: COLUMN.config }
        : { ...place, id, members, owner: idOf.get(owner), beside: idOf.get(place.beside ?? '') },
    );
  }
  return { cards: [...cards.values()], edges: foldEdges(graph, cards, idOf, pinned), cardOf, foldedLanes };
}

function topOwnerOf(id: string, cards: ReadonlyMap<string, Card>): string {
  const [card, owner] = [cards.get(id), cards.get(cards.get(id)?.owner ?? '')];
  const isAbove =
    card !== undefined && owner !== undefined && owner.column > card.column && owner.column < COLUMN.config;
  return isAbove ? topOwnerOf(owner.id, cards) : id;
}
