import type { Rect } from './rect.ts';
import { gridOf } from './grid.ts';
import { type Graph, hasMachineCards, MACHINE_CARDS_MAX } from './model.ts';
import type { GraphNode } from './graph-node.ts';
import { layoutCompareHalf } from './compare-layout.ts';
import { layoutPortrait } from './portrait-layout.ts';
import { foldedControlPlaneRect, packetLineRect, layoutRequestPath } from './request-path-layout.ts';
import { isRequestPathForm } from './request-path-graph.ts';
import { CANVAS_SIZES, type CanvasSizes, GRID_SIZES, LOW_SIZES, SMALL_CHIP, STORY_SIZES } from './sizes.ts';

export type MachineForm = 'card' | 'row' | 'tile' | 'small' | 'story' | 'road' | 'portrait';

export interface Layout {
  /** Cards by node id. */
  readonly cards: ReadonlyMap<string, Rect>;
  /** What an edge can end at: the cards, and the part chips inside machine cards. */
  readonly anchors: ReadonlyMap<string, Rect>;
  /** Frame of the control plane; null in a Story. */
  readonly controlPlane: Rect | null;
  /** The line "On disk … of 3" between etcd and the apiserver; null in a Story. */
  readonly onDisk: Rect | null;
  /** Frame around the nodes where they are so many that they stand in a grid. */
  readonly nodesFrame: Rect | null;
  /** Room for Pods counted by status, where rows leave some below them. */
  readonly summary: Rect | null;
  /** Room near the scheduler for Pods that have no node; null in a comparison. */
  readonly waiting: Rect | null;
  /** Room for the system Pods' toggle or the packet line. */
  readonly note: Rect | null;
  readonly machineForm: MachineForm;
  readonly width: number;
  readonly height: number;
}

/**
 * Places every card by hand-written rules, the same at every depth: kubectl left, kube-apiserver in the middle, etcd above it,
 * scheduler and controller-manager below, nodes right. Nothing here looks at live state, so that places never move.
 */
export function layoutGraph(graph: Graph): Layout {
  if (graph.portrait !== null) {
    const { cards, ...rest } = layoutPortrait(graph, graph.portrait);
    const frames = { controlPlane: null, nodesFrame: null, onDisk: null, summary: null };
    return finish(graph, cards, { ...rest, ...frames, machineForm: 'portrait' });
  }
  if (graph.form === 'pair')
    return finish(graph, layoutCompareHalf(graph), {
      controlPlane: null,
      nodesFrame: null,
      onDisk: null,
      summary: null,
      waiting: null,
      note: null,
      machineForm: 'row',
    });
  if (isRequestPathForm(graph.form))
    return finish(graph, layoutRequestPath(graph, graph.form), {
      controlPlane: foldedControlPlaneRect(graph.form),
      nodesFrame: null,
      onDisk: null,
      summary: null,
      waiting: graph.form === 'story-road' ? STORY_SIZES.waitingBelowService : null,
      note: packetLineRect(graph.form),
      machineForm: graph.form === 'story-road' ? 'story' : 'road',
    });
  return graph.form === 'story'
    ? layoutStory(graph)
    : layoutParts(graph, graph.isLow ? LOW_SIZES : CANVAS_SIZES[graph.form]);
}

const ofKind = (graph: Graph, kind: GraphNode['kind']): readonly GraphNode[] =>
  graph.nodes.filter((node) => node.kind === kind);

function layoutParts(graph: Graph, sizes: CanvasSizes): Layout {
  const cards = new Map<string, Rect>();
  const members = ofKind(graph, 'etcd');
  const machines = ofKind(graph, 'machine');
  const memberRow = members.length * sizes.memberWidth + (members.length - 1) * sizes.memberGap;
  const coreWidth = Math.max(sizes.apiserverWidth, memberRow);
  const coreX = sizes.kubectlWidth + sizes.kubectlGap;
  const middle = coreX + coreWidth / 2;

  members.forEach((node, index) => {
    const x = middle - memberRow / 2 + index * (sizes.memberWidth + sizes.memberGap);
    cards.set(node.id, { x, y: sizes.memberY, width: sizes.memberWidth, height: sizes.memberHeight });
  });
  const apiserver = {
    x: middle - sizes.apiserverWidth / 2,
    y: sizes.memberY + sizes.memberHeight + sizes.etcdGap,
    width: sizes.apiserverWidth,
    height: sizes.apiserverHeight,
  };
  placeEach(cards, ofKind(graph, 'kube-apiserver'), apiserver);
  const loopsY = apiserver.y + apiserver.height + sizes.loopGap;
  const schedulerWidth = sizes.schedulerWidth || (sizes.apiserverWidth - sizes.loopSpace) / 2;
  placeEach(cards, ofKind(graph, 'kube-scheduler'), {
    x: apiserver.x,
    y: loopsY,
    width: schedulerWidth,
    height: sizes.loopHeight,
  });
  placeEach(cards, ofKind(graph, 'kube-controller-manager'), {
    x: apiserver.x + schedulerWidth + sizes.loopSpace,
    y: loopsY,
    width: sizes.apiserverWidth - schedulerWidth - sizes.loopSpace,
    height: sizes.loopHeight,
  });
  const apiserverMiddle = apiserver.y + apiserver.height / 2;
  placeEach(cards, ofKind(graph, 'kubectl'), {
    x: 0,
    y: apiserverMiddle - sizes.kubectlHeight / 2,
    width: sizes.kubectlWidth,
    height: sizes.kubectlHeight,
  });

  placeBrowser(cards, graph);

  const pad = sizes.framePad;
  const controlPlane = {
    x: coreX - pad,
    y: 0,
    width: coreWidth + 2 * pad,
    height: loopsY + sizes.loopHeight + 8,
  };
  const machineForm = machineFormOf(graph, machines.length);
  const nodesFrame = placeNodes(cards, graph, machineForm, {
    right: coreX + coreWidth,
    beside: controlPlane,
    sizes,
  });
  const onDisk = { ...apiserver, y: apiserver.y - sizes.onDiskRise, height: 16 };
  return finish(graph, cards, {
    controlPlane,
    nodesFrame,
    onDisk: graph.form === 'small' ? null : onDiskRect(graph, cards, onDisk),
    summary: machineForm === 'row' && !nodesFrame ? spaceBelow(cards, machines, controlPlane.height) : null,
    waiting: besideScheduler(cards, graph, controlPlane),
    note: null,
    machineForm,
  });
}

const BROWSER = { heightMax: 40, gap: 12 } as const;

/** Above kubectl: below it stand Pods that wait for a node. In a Story these have another place, and the browser keeps to the height at which its requests pass kube-apiserver. */
function placeBrowser(cards: Map<string, Rect>, graph: Graph): void {
  const kubectl = cards.get(ofKind(graph, 'kubectl')[0]?.id ?? '');
  if (!kubectl) return;
  const height = Math.min(BROWSER.heightMax, kubectl.height);
  const y =
    graph.form === 'story' ? Math.round(passageY(cards) - height / 2) : kubectl.y - BROWSER.gap - height;
  placeEach(cards, ofKind(graph, 'browser'), { x: kubectl.x, y, width: kubectl.width, height });
}

/** The middle between kube-apiserver and the loops: there is room for what passes both. */
export function passageY(cards: ReadonlyMap<string, Rect>): number {
  const above = cards.get('kube-apiserver');
  const below = cards.get('kube-scheduler');
  return above && below ? Math.round((above.y + above.height + below.y) / 2) : 0;
}

const WAITING_HEIGHT_MAX = 112;
const WAITING_GAP = 12;

/** Between kubectl and the bottom, left of the scheduler: no wire passes there. */
function besideScheduler(cards: ReadonlyMap<string, Rect>, graph: Graph, frame: Rect): Rect | null {
  const kubectl = cards.get(ofKind(graph, 'kubectl')[0]?.id ?? '');
  if (!kubectl) return null;
  const free = frame.height - (kubectl.y + kubectl.height) - WAITING_GAP;
  const height = Math.min(WAITING_HEIGHT_MAX, free);
  return { x: 0, y: frame.height - height, width: frame.x - WAITING_GAP, height };
}

interface BesideControlPlane {
  readonly right: number;
  readonly beside: Rect;
  readonly sizes: CanvasSizes;
}

/** One column at the right, or a grid in a frame where one would be too long; answers the frame. */
function placeNodes(
  cards: Map<string, Rect>,
  graph: Graph,
  machineForm: MachineForm,
  { right, beside, sizes }: BesideControlPlane,
): Rect | null {
  const machines = ofKind(graph, 'machine');
  if (inGrid(graph, machines.length))
    return placeGrid(cards, machines, machineForm, { x: right + GRID_SIZES.corridor, beside, sizes });
  const lanes =
    machineForm === 'small'
      ? 0
      : graph.form === 'compact'
        ? 46 + 8 * machines.length
        : 48 + 16 * machines.length;
  const corridor = Math.max(sizes.corridor, lanes);
  placeMachines(cards, machines, { x: right + corridor, heightInAll: beside.height, machineForm, sizes });
  return null;
}

const inGrid = (graph: Graph, machines: number): boolean =>
  graph.form !== 'small' && machines > GRID_SIZES.columnMax;

function placeGrid(
  cards: Map<string, Rect>,
  machines: readonly GraphNode[],
  form: MachineForm,
  at: { readonly x: number; readonly beside: Rect; readonly sizes: CanvasSizes },
): Rect {
  const cell =
    form === 'tile'
      ? { width: GRID_SIZES.tileWidth, height: GRID_SIZES.tileHeight }
      : { width: at.sizes.machineRowWidth, height: at.sizes.machineRowHeight };
  const { frame, cells } = gridOf(machines.length, cell, { width: at.x, height: at.beside.height }, at.x);
  machines.forEach((node, index) => {
    const rect = cells[index];
    if (rect) cards.set(node.id, rect);
  });
  return frame;
}

function machineFormOf(graph: Graph, machines: number): MachineForm {
  if (graph.form === 'small') return 'small';
  if (machines > GRID_SIZES.rowsMax) return 'tile';
  return hasMachineCards(graph.form) && machines <= MACHINE_CARDS_MAX ? 'card' : 'row';
}

const SUMMARY_HEIGHT_MIN = 88;

function spaceBelow(
  cards: ReadonlyMap<string, Rect>,
  machines: readonly GraphNode[],
  bottom: number,
): Rect | null {
  const last = cards.get(machines.at(-1)?.id ?? '');
  if (!last) return null;
  const y = last.y + last.height + 20;
  return bottom - y >= SUMMARY_HEIGHT_MIN ? { x: last.x, y, width: last.width, height: bottom - y } : null;
}

/** How far a card for several parts shows those behind it above its edge. */
const STACK_RISE = 8;

/** Where several members talk to apiservers, their wires go straight down and the line stands between the first two. */
function onDiskRect(graph: Graph, cards: ReadonlyMap<string, Rect>, row: Rect): Rect {
  if (graph.edges.filter((edge) => edge.wire === 'etcd').length < 2) return { ...row, width: row.width - 60 };
  const centres = ofKind(graph, 'etcd').map((node) => {
    const card = cards.get(node.id);
    return card ? card.x + card.width / 2 : 0;
  });
  const left = (centres[0] ?? 0) + 12;
  return { ...row, x: left, y: row.y - STACK_RISE, width: (centres[1] ?? row.width) - 12 - left };
}

function placeEach(cards: Map<string, Rect>, nodes: readonly GraphNode[], rect: Rect): void {
  nodes.forEach((node, index) => {
    cards.set(node.id, { ...rect, y: rect.y + index * (rect.height + 16) });
  });
}

interface MachineColumn {
  readonly x: number;
  readonly heightInAll: number;
  readonly machineForm: MachineForm;
  readonly sizes: CanvasSizes;
}

function placeMachines(
  cards: Map<string, Rect>,
  machines: readonly GraphNode[],
  column: MachineColumn,
): void {
  const { sizes, machineForm } = column;
  const height = machineForm === 'row' ? sizes.machineRowHeight : sizes.machineHeight;
  const width = machineForm === 'row' ? sizes.machineRowWidth : sizes.machineWidth;
  const free = column.heightInAll - machines.length * height;
  const spread = machines.length > 1 ? free / (machines.length - 1) : 0;
  // Cards share the height of the control plane; rows keep together at the top, where a summary may follow.
  const gap = Math.floor(
    machineForm === 'row'
      ? Math.max(Math.min(12, sizes.machineGapMin), Math.min(20, spread))
      : Math.max(machineForm === 'card' ? sizes.machineGapMin : 8, spread),
  );
  machines.forEach((node, index) => {
    cards.set(node.id, { x: column.x, y: index * (height + gap), width, height });
  });
}

function layoutStory(graph: Graph): Layout {
  const cards = new Map<string, Rect>();
  placeEach(cards, ofKind(graph, 'kubectl'), STORY_SIZES.kubectl);
  placeEach(cards, ofKind(graph, 'etcd'), STORY_SIZES.etcd);
  placeEach(cards, ofKind(graph, 'kube-apiserver'), STORY_SIZES.apiserver);
  placeEach(cards, ofKind(graph, 'kube-scheduler'), STORY_SIZES.scheduler);
  placeEach(cards, ofKind(graph, 'kube-controller-manager'), STORY_SIZES.controllerManager);
  placeBrowser(cards, graph);
  placeStoryMachines(cards, ofKind(graph, 'machine'));
  return finish(graph, cards, {
    controlPlane: null,
    nodesFrame: null,
    onDisk: null,
    summary: null,
    waiting: STORY_SIZES.waiting,
    note: STORY_SIZES.note,
    machineForm: 'story',
  });
}

/** Up to three machines have cards of one height, in the same places whatever else is there; more of them share it. */
function placeStoryMachines(cards: Map<string, Rect>, machines: readonly GraphNode[]): void {
  const { x, width, height, cardHeightMax, gapMin } = STORY_SIZES.machines;
  const room = (height - (machines.length - 1) * gapMin) / Math.max(1, machines.length);
  const own = Math.min(cardHeightMax, Math.floor(room));
  const gap = machines.length > 2 ? Math.floor((height - machines.length * own) / (machines.length - 1)) : 17;
  const top = Math.round((height - machines.length * own - (machines.length - 1) * gap) / 2);
  machines.forEach((node, index) => {
    cards.set(node.id, { x, y: top + index * (own + gap), width, height: own });
  });
}

function finish(
  graph: Graph,
  cards: ReadonlyMap<string, Rect>,
  rest: Omit<Layout, 'cards' | 'anchors' | 'width' | 'height'>,
): Layout {
  const anchors = new Map(cards);
  if (rest.machineForm === 'card') placeChips(graph, cards, anchors);
  if (rest.machineForm === 'small') placeSmallChips(graph, cards, anchors);
  const frames = [
    rest.controlPlane,
    rest.nodesFrame,
    rest.waiting,
    isRequestPathForm(graph.form) || graph.portrait !== null ? rest.note : null,
  ].filter((frame) => frame !== null);
  const all = [...cards.values(), ...frames];
  return {
    ...rest,
    cards,
    anchors,
    width: Math.max(...all.map((rect) => rect.x + rect.width), 0),
    height: Math.max(...all.map((rect) => rect.y + rect.height), 0),
  };
}

/** The runtime's chip sits at the right end of the parts row, the kubelet's at the left; the wire between them is CRI's lane. */
function placeChips(graph: Graph, cards: ReadonlyMap<string, Rect>, anchors: Map<string, Rect>): void {
  const sizes = graph.isLow ? LOW_SIZES : CANVAS_SIZES[graph.form === 'compact' ? 'compact' : 'wide'];
  for (const node of ofKind(graph, 'machine')) {
    const card = cards.get(node.id);
    if (!card) continue;
    for (const part of node.parts) {
      const isRuntime = graph.anchorOf.get(part) === part;
      const width = isRuntime ? sizes.runtimeChipWidth : sizes.kubeletChipWidth;
      const x = isRuntime ? card.x + card.width - 12 - width : card.x + 12;
      anchors.set(isRuntime ? part : `${node.id}#kubelet`, {
        x,
        y: card.y + sizes.partsRowY,
        width,
        height: 28,
      });
    }
  }
}

/** In a small machine the kubelet stands above the runtime. */
function placeSmallChips(graph: Graph, cards: ReadonlyMap<string, Rect>, anchors: Map<string, Rect>): void {
  for (const node of ofKind(graph, 'machine')) {
    const card = cards.get(node.id);
    if (!card || node.rest) continue;
    const chip = {
      x: card.x + SMALL_CHIP.inset,
      y: card.y + CANVAS_SIZES.small.partsRowY,
      width: card.width - 2 * SMALL_CHIP.inset,
      height: SMALL_CHIP.height,
    };
    anchors.set(`${node.id}#kubelet`, chip);
    for (const part of node.parts) {
      if (graph.anchorOf.get(part) === part) anchors.set(part, { ...chip, y: chip.y + SMALL_CHIP.step });
    }
  }
}
