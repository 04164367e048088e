import type { Node } from '@xyflow/react';
import type { Layout } from './graph/layout.ts';
import type { Rect } from './graph/rect.ts';
import type { Graph } from './graph/model.ts';
import type { GraphNode } from './graph/graph-node.ts';
import { isRequestPathForm, type RequestPathForm } from './graph/request-path-graph.ts';
import type { CardNode } from './cards/card-data.ts';
import { STORY_SIZES } from './graph/sizes.ts';

/** Frames lie below cards; the wires lie above both, see WireLayer. */
const LAYERS = { frame: 0, card: 1, onCard: 2 } as const;

/** Where the line about the disks stands between two wires, and has room for its count only; px. */
const BARE_BELOW = 170;

/** React Flow's own objects for a layout; made anew only when the layout is. */
export function flowNodes(graph: Graph, layout: Layout): Node[] {
  const nodes: Node[] = [];
  if (layout.controlPlane) {
    nodes.push(
      fixed(
        'control-plane',
        'controlPlane',
        layout.controlPlane,
        {
          machines: graph.form === 'small' ? [] : controlPlaneMachines(graph),
          short: graph.form !== 'wide' && graph.form !== 'road',
          countsRequests: isRequestPathForm(graph.form),
        },
        LAYERS.frame,
      ),
    );
  }
  const members = graph.nodes.filter((node) => node.kind === 'etcd').flatMap((node) => node.parts);
  if (layout.onDisk && members.length > 0) {
    const short = graph.form !== 'wide' || layout.onDisk.width < 300;
    nodes.push(
      fixed(
        'on-disk',
        'onDisk',
        layout.onDisk,
        { members, short, bare: layout.onDisk.width < BARE_BELOW },
        LAYERS.card,
      ),
    );
  }
  if (layout.nodesFrame) {
    const machines = graph.nodes.filter((node) => node.kind === 'machine').flatMap((node) => node.machines);
    nodes.push(fixed('nodes', 'nodesFrame', layout.nodesFrame, { machines }, LAYERS.frame));
  }
  if (layout.waiting) nodes.push(waitingNode(graph, layout, layout.waiting));
  if (layout.note) nodes.push(noteNode(graph, layout.note));
  if (layout.machineForm === 'story') {
    const data = { isRequestPath: isRequestPathForm(graph.form) };
    nodes.push(fixed('objects', 'objectTray', STORY_SIZES.note, data, LAYERS.frame));
  }
  if (layout.summary) nodes.push(fixed('pod-summary', 'podSummary', layout.summary, {}, LAYERS.card));
  for (const node of graph.nodes) {
    const rect = layout.cards.get(node.id);
    if (rect) nodes.push(cardNode(graph, layout, node, rect));
  }
  return nodes;
}

function waitingNode(graph: Graph, { machineForm }: Layout, rect: Rect): Node {
  const schedulers = graph.nodes.find((node) => node.kind === 'kube-scheduler')?.parts ?? [];
  const form = machineForm === 'story' || machineForm === 'portrait' ? machineForm : graph.form;
  return fixed('waiting', 'waiting', rect, { form, schedulers }, LAYERS.onCard);
}

/** The toggle for system Pods, or on the request path the addresses of the newest packet. */
const noteNode = (graph: Graph, rect: Rect): Node =>
  isRequestPathForm(graph.form)
    ? fixed('note', 'packetLine', rect, {}, LAYERS.card)
    : fixed('note', 'note', rect, {}, LAYERS.card);

const TYPE_OF_KIND: Readonly<Record<GraphNode['kind'], string>> = {
  kubectl: 'kubectl',
  'kube-apiserver': 'apiserver',
  etcd: 'etcd',
  'kube-scheduler': 'loop',
  'kube-controller-manager': 'loop',
  machine: 'machine',
  clients: 'clients',
  service: 'service',
  browser: 'browser',
};

function cardNode(graph: Graph, layout: Layout, node: GraphNode, rect: Rect): Node {
  const data: CardNode['data'] = {
    node,
    form: graph.form,
    machineForm: layout.machineForm,
    isLow: graph.isLow,
  };
  return fixed(node.id, typeOf(graph, layout, node), rect, data, LAYERS.card);
}

function typeOf(graph: Graph, layout: Layout, node: GraphNode): string {
  if (node.rest) return 'rest';
  if (node.kind === 'browser') return node.kind;
  if (graph.portrait !== null && node.kind !== 'clients' && node.kind !== 'service') return 'portrait';
  if (isRequestPathForm(graph.form)) return typeOnRequestPath(graph.form, node);
  if (graph.form === 'story' || graph.form === 'small') return graph.form;
  if (graph.form === 'pair' && node.kind !== 'machine') return 'pair';
  if (node.kind === 'machine' && layout.machineForm === 'tile') return 'tile';
  return TYPE_OF_KIND[node.kind];
}

/** The control plane is folded to chips, or to one card. */
function typeOnRequestPath(form: RequestPathForm, { kind }: GraphNode): string {
  if (kind === 'clients' || kind === 'service') return kind;
  if (form !== 'story-road') return kind === 'machine' ? 'machine' : 'small';
  return kind === 'kube-apiserver' ? 'folded' : 'story';
}

function fixed(id: string, type: string, rect: Rect, data: Record<string, unknown>, zIndex: number): Node {
  const { x, y, width, height } = rect;
  return {
    id,
    type,
    position: { x, y },
    width,
    height,
    data,
    zIndex,
    draggable: false,
    selectable: false,
    focusable: false,
  };
}

const controlPlaneMachines = (graph: Graph): readonly string[] => [
  ...new Set(graph.nodes.filter((node) => node.kind !== 'machine').flatMap((node) => node.machines)),
];
