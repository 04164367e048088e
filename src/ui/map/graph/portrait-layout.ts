/** The map on a phone: rows of cards that stretch to the canvas, so that it is always drawn at zoom 1. */
import type { GraphNode, NodeKind } from './graph-node.ts';
import type { Graph } from './model.ts';
import type { Rect, Size } from './rect.ts';
import { CLIENTS_CARD_ID, SERVICE_CARD_ID } from './request-path-graph.ts';

/** Between the map and the canvas's border. */
export const PORTRAIT_MARGIN = 8;
export const PORTRAIT_GAP = 8;
/** Between two rows of nodes. The wires to the second row turn there. */
export const NODE_ROW_GAP = 16;
const NODES_PER_ROW = 3;
const NOTE_HEIGHT = 28;
/** The toggle for system Pods is left out of lower maps. */
const NOTE_FROM_HEIGHT = 380;
/** The left part of kube-apiserver's card holds its name; Pods without a node wait in the rest. */
const APISERVER_NAME_WIDTH = 138;
const WAITING_HEIGHT_MAX = 60;
const SIDEWAYS_WIRE_LENGTH = 44;

/** The top row, with each card's share of the width. */
const TOP_ROW: readonly (readonly [NodeKind, number])[] = [
  ['kubectl', 0.205],
  ['etcd', 0.3],
  ['kube-scheduler', 0.235],
  ['kube-controller-manager', 0.26],
];

export interface PortraitLayout {
  readonly cards: ReadonlyMap<string, Rect>;
  readonly waiting: Rect | null;
  readonly note: Rect | null;
}

type HeightRange = readonly [min: number, max: number];
type Band = Pick<Rect, 'y' | 'height'>;

/** Stacks bands that all grow by the same fraction of their range. A lower canvas than their minimum pans. */
function stack<const T extends readonly HeightRange[]>(ranges: T, height: number): { [K in keyof T]: Band } {
  const least = ranges.reduce((sum, [min]) => sum + min, 0);
  const most = ranges.reduce((sum, [, max]) => sum + max, 0);
  const growth = Math.min(1, Math.max(0, (height - least) / (most - least)));
  let y = 0;
  return ranges.map(([min, max]) => {
    const band = { y, height: Math.floor(min + (max - min) * growth) };
    y += band.height;
    return band;
  }) as { [K in keyof T]: Band };
}

const ofKind = (graph: Graph, kind: NodeKind): readonly GraphNode[] =>
  graph.nodes.filter((node) => node.kind === kind);

function nodesRange(graph: Graph): HeightRange {
  const isOneRow = ofKind(graph, 'machine').length <= NODES_PER_ROW;
  return isOneRow ? [78, 190] : [2 * 64 + NODE_ROW_GAP, 2 * 130 + NODE_ROW_GAP];
}

function placeNodes(cards: Map<string, Rect>, graph: Graph, band: Band, widthInAll: number): void {
  const machines = ofKind(graph, 'machine');
  const rows = Math.ceil(machines.length / NODES_PER_ROW);
  const columns = Math.ceil(machines.length / rows);
  const width = Math.floor((widthInAll - (columns - 1) * PORTRAIT_GAP) / columns);
  const height = Math.floor((band.height - (rows - 1) * NODE_ROW_GAP) / rows);
  machines.forEach(({ id }, index) => {
    const x = (index % columns) * (width + PORTRAIT_GAP);
    cards.set(id, { x, y: band.y + Math.floor(index / columns) * (height + NODE_ROW_GAP), width, height });
  });
}

/** kube-apiserver spans the width, with its clients and etcd above it and the nodes below. */
function layoutCluster(graph: Graph, { width, height }: Size): PortraitLayout {
  const hasNote = height >= NOTE_FROM_HEIGHT;
  const [top, , bar, , nodes] = stack(
    [[46, 116], [30, 84], [50, 68], [30, 84], nodesRange(graph)],
    hasNote ? height - NOTE_HEIGHT : height,
  );
  const cards = new Map<string, Rect>();
  const shared = width - (TOP_ROW.length - 1) * PORTRAIT_GAP;
  let x = 0;
  for (const [kind, share] of TOP_ROW) {
    const card = { ...top, x, width: Math.floor(shared * share) };
    for (const { id } of ofKind(graph, kind)) cards.set(id, card);
    x += card.width + PORTRAIT_GAP;
  }
  for (const { id } of ofKind(graph, 'kube-apiserver')) cards.set(id, { ...bar, x: 0, width });
  placeNodes(cards, graph, nodes, width);
  const waitingHeight = Math.min(WAITING_HEIGHT_MAX, bar.height - 6);
  return {
    cards,
    waiting: {
      x: APISERVER_NAME_WIDTH,
      y: bar.y + Math.round((bar.height - waitingHeight) / 2),
      width: width - APISERVER_NAME_WIDTH - 4,
      height: waitingHeight,
    },
    note: hasNote ? { x: 0, y: nodes.y + nodes.height, width, height: NOTE_HEIGHT } : null,
  };
}

/** kubectl and the folded control plane, then the clients beside the Service, then the nodes. */
function layoutRequestPath(graph: Graph, { width, height }: Size): PortraitLayout {
  const [top, , middle, , nodes] = stack(
    [[36, 52], [6, 20], [122, 190], [36, 84], nodesRange(graph)],
    height,
  );
  const left = { x: 0, width: Math.round(width * 0.36) };
  const right = { x: left.width + SIDEWAYS_WIRE_LENGTH, width: width - left.width - SIDEWAYS_WIRE_LENGTH };
  const cards = new Map<string, Rect>([
    [CLIENTS_CARD_ID, { ...left, ...middle }],
    [SERVICE_CARD_ID, { ...right, ...middle }],
  ]);
  for (const { id } of ofKind(graph, 'kubectl')) cards.set(id, { ...top, x: 0, width: 84 });
  for (const { id } of ofKind(graph, 'kube-apiserver')) cards.set(id, { ...right, ...top });
  placeNodes(cards, graph, nodes, width);
  return { cards, waiting: null, note: null };
}

export function layoutPortrait(graph: Graph, canvas: Size): PortraitLayout {
  const size = { width: canvas.width - 2 * PORTRAIT_MARGIN, height: canvas.height - 2 * PORTRAIT_MARGIN };
  return graph.form === 'story' ? layoutCluster(graph, size) : layoutRequestPath(graph, size);
}
