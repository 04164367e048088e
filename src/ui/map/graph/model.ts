import type { NodeKind, GraphNode } from './graph-node.ts';
import type { PartId, PartKind, Wire } from '../../../protocol/ids.ts';
import type { LinkEntry, RosterEntry } from '../../../protocol/update.ts';
import { foldMachines, STORY_MACHINES_MAX } from './fold.ts';
import type { GraphEdge, EdgePattern } from './graph-edge.ts';
import type { Size } from './rect.ts';
import {
  isRequestPathForm,
  type RequestPathForm,
  requestPathEdges,
  requestPathNodes,
} from './request-path-graph.ts';

/** How deep the picture goes: eight big cards, every part, or every message. */
export type Depth = 'story' | 'components' | 'wire';

/**
 * Outer form of the picture; `compact` says less in every card so that what it says can be read, `small` leaves icons and names beside the
 * lists of Wire, `pair` is one half of a comparison; `road` and `story-road` are for requests from outside (request-path-layout.ts).
 */
export type MapForm = 'wide' | 'compact' | 'small' | 'story' | 'pair' | RequestPathForm;

export interface Graph {
  readonly form: MapForm;
  /** The compact form in its wide, low arrangement, for a map above the terminal. */
  readonly isLow: boolean;
  /** On a phone, the canvas that the `story` or `story-road` cards are arranged to fill. */
  readonly portrait: Size | null;
  readonly nodes: readonly GraphNode[];
  readonly edges: readonly GraphEdge[];
  /** Anchor that stands for a part; parts that are not drawn are absent. */
  readonly anchorOf: ReadonlyMap<PartId, string>;
  /** Edge on which a message between two anchors travels: key of `laneKey`. */
  readonly edgeOf: ReadonlyMap<string, GraphEdge>;
}

export interface GraphInput {
  readonly roster: readonly RosterEntry[];
  readonly links: readonly LinkEntry[];
  readonly form: MapForm;
  readonly isLow?: boolean;
  readonly portrait?: Size | null;
  /** The members that apiservers really talk to; links to other members are not drawn. */
  readonly etcdEndpoints: readonly PartId[];
  /** Where not every machine can have a card: those that have one. */
  readonly machinesShown?: readonly string[];
  /** On a road: the kernel that requests from outside come to first; empty while none has come. */
  readonly entry?: PartId;
}

const CONTROL_PLANE = ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager'] as const;
const isControlPlane = (kind: PartKind): kind is (typeof CONTROL_PLANE)[number] =>
  CONTROL_PLANE.some((known) => known === kind);
/** Up to three machines get a whole card with chips for their parts; more of them get a row each. */
export const MACHINE_CARDS_MAX = 3;
/** Forms in which few machines have whole cards. */
export const hasMachineCards = (form: MapForm): boolean => form === 'wide' || form === 'compact';
/** Key under which `Graph.edgeOf` holds the edge between two anchors, the same for both ways. */
export const laneKey = (a: string, b: string, wire: string): string =>
  a < b ? `${wire}:${a}~${b}` : `${wire}:${b}~${a}`;

/** Makes the picture's cards and edges from the roster; pure, so that it runs only when the topology changes. */
export function buildGraph(input: GraphInput): Graph {
  const nodes = buildNodes(input);
  const anchorOf = anchorsOf(nodes, input);
  const edges = isRequestPathForm(input.form)
    ? requestPathEdges(nodes, input.entry ?? '', buildEdges(input, anchorOf))
    : buildEdges(input, anchorOf);
  const edgeOf = new Map(edges.map((edge) => [laneKey(edge.a, edge.b, edge.wire), edge] as const));
  return {
    form: input.form,
    isLow: input.form === 'compact' && input.isLow === true,
    portrait: input.portrait ?? null,
    nodes,
    edges,
    anchorOf,
    edgeOf,
  };
}

function buildNodes({ roster, form, portrait, machinesShown = [] }: GraphInput): GraphNode[] {
  const byCard = new Map<string, { kind: NodeKind; title: string; entries: RosterEntry[] }>();
  for (const entry of roster) {
    if (isLeftOut(entry.kind, form) || (portrait && entry.kind === 'browser')) continue;
    const card = cardOf(entry, form);
    const known = byCard.get(card.id);
    if (known) known.entries.push(entry);
    else byCard.set(card.id, { kind: card.kind, title: card.title, entries: [entry] });
  }
  const nodes = [...byCard].map(([id, { kind, title, entries }]) => ({
    id,
    kind,
    title,
    parts: entries.map((entry) => entry.id),
    machines: [...new Set(entries.map((entry) => entry.machine))].filter((machine) => machine !== ''),
    rest: false,
  }));
  if (isRequestPathForm(form)) return foldMachines(requestPathNodes(nodes, form), machinesShown);
  if (form === 'story') return foldMachines(nodes, machinesShown, STORY_MACHINES_MAX);
  return form === 'small' || form === 'pair' ? foldMachines(nodes, machinesShown) : nodes;
}

/** People outside are on the map only while they ask; the balancer stands in the card of its kube-apiservers. A browser needs room below kubectl. */
const isLeftOut = (kind: PartKind, form: MapForm): boolean =>
  kind === 'load-balancer' ||
  (kind === 'clients' && !isRequestPathForm(form)) ||
  (kind === 'kubectl' && form === 'pair') ||
  (kind === 'browser' && (form === 'pair' || isRequestPathForm(form)));

/** Karmada's own stand where a cluster that makes Pods has its scheduler and controllers. */
const PLACES: Partial<Record<PartKind, (typeof CONTROL_PLANE)[number]>> = {
  'karmada-scheduler': 'kube-scheduler',
  'karmada-controller-manager': 'kube-controller-manager',
};

function cardOf(entry: RosterEntry, form: MapForm): { id: string; kind: NodeKind; title: string } {
  const place = PLACES[entry.kind];
  if (place !== undefined) return { id: place, kind: place, title: entry.title };
  if (isControlPlane(entry.kind)) return { id: entry.kind, kind: entry.kind, title: shortTitle(entry.kind) };
  if (entry.kind === 'etcd') {
    return form === 'story' || form === 'pair'
      ? { id: 'etcd', kind: 'etcd', title: 'etcd' }
      : { id: entry.id, kind: 'etcd', title: entry.title };
  }
  if (entry.kind === 'clients') return { id: entry.id, kind: 'clients', title: entry.title };
  if (entry.kind === 'browser') return { id: entry.id, kind: 'browser', title: entry.title };
  if (entry.machine === '') return { id: entry.id, kind: 'kubectl', title: entry.title };
  return { id: `machine/${entry.machine}`, kind: 'machine', title: entry.machine };
}

/** Cards name the scheduler and the controller-manager without their prefix, as people say them. */
function shortTitle(kind: PartKind): string {
  if (kind === 'kube-scheduler') return 'scheduler';
  if (kind === 'kube-controller-manager') return 'controller-manager';
  return kind;
}

function anchorsOf(nodes: readonly GraphNode[], input: GraphInput): Map<PartId, string> {
  const kinds = new Map(input.roster.map((entry) => [entry.id, entry.kind] as const));
  const anchors = new Map<PartId, string>();
  const machines = nodes.filter((node) => node.kind === 'machine').length;
  const chips = input.form === 'small' || (hasMachineCards(input.form) && machines <= MACHINE_CARDS_MAX);
  for (const node of nodes) {
    for (const part of node.parts) {
      const inner = node.kind === 'machine' && chips && !node.rest;
      // The kubelet's wire to the apiserver ends at the card's border, its wire to the runtime at the chip.
      anchors.set(part, inner ? chipOf(part, node, kinds) : node.id);
    }
  }
  for (const { id, kind } of input.roster) if (kind === 'load-balancer') anchors.set(id, 'kube-apiserver');
  return anchors;
}

/** Who speaks CRI for Docker stands with it. */
const AT_RUNTIME: ReadonlySet<PartKind | undefined> = new Set([
  'runtime',
  'dockershim',
  'cri-dockerd',
] as const);

function chipOf(part: PartId, node: GraphNode, kinds: ReadonlyMap<PartId, PartKind>): string {
  if (!AT_RUNTIME.has(kinds.get(part))) return node.id;
  return node.parts.find((other) => kinds.get(other) === 'runtime') ?? node.id;
}

function buildEdges(input: GraphInput, anchorOf: ReadonlyMap<PartId, string>): GraphEdge[] {
  const kinds = new Map(input.roster.map((entry) => [entry.id, entry.kind] as const));
  const edges = new Map<string, GraphEdge>();
  for (const link of input.links) {
    if (!isWire(link.wire) || !isTalkedOn(link, kinds, input.etcdEndpoints)) continue;
    const a = anchorOf.get(link.a);
    const b = anchorOf.get(link.b);
    if (a === undefined || b === undefined || a === b) continue;
    const key = laneKey(a, b, link.wire);
    const known = edges.get(key);
    const pair: readonly [PartId, PartId] = known && known.a !== a ? [link.b, link.a] : [link.a, link.b];
    if (known) edges.set(key, { ...known, pairs: [...known.pairs, pair] });
    else edges.set(key, { id: key, a, b, wire: link.wire, pattern: patternOf(link, kinds), pairs: [pair] });
  }
  return [...edges.values()];
}

/** What is drawn as a line of its own. */
const WIRES: readonly Wire[] = ['http', 'etcd', 'raft', 'cri'];
const isWire = (wire: string): wire is Wire => WIRES.some((known) => known === wire);

function isTalkedOn(
  link: LinkEntry,
  kinds: ReadonlyMap<PartId, PartKind>,
  endpoints: readonly PartId[],
): boolean {
  if (link.wire !== 'etcd' || endpoints.length === 0) return true;
  const member = kinds.get(link.a) === 'etcd' ? link.a : link.b;
  return endpoints.includes(member);
}

/** Scheduler, controller-manager and kubelets hold watches open; kubectl only asks. */
function patternOf(link: LinkEntry, kinds: ReadonlyMap<PartId, PartKind>): EdgePattern {
  if (link.wire === 'http')
    return kinds.get(link.a) === 'kubectl' || kinds.get(link.b) === 'kubectl' ? 'http' : 'watch';
  return isWire(link.wire) ? link.wire : 'http';
}

/** Edge on which a hop between two parts travels, and whether it runs from the edge's `a` to its `b`. */
export function laneOfHop(
  graph: Graph,
  from: PartId,
  to: PartId,
  wire: string,
): { readonly edge: GraphEdge; readonly forward: boolean } | null {
  const a = graph.anchorOf.get(from);
  const b = graph.anchorOf.get(to);
  if (a === undefined || b === undefined) return null;
  const edge = graph.edgeOf.get(laneKey(a, b, wire));
  return edge ? { edge, forward: edge.a === a } : null;
}
