/** Places the nodes: Pods in a tray, a channel for wires, and the node's own components below. */
import { ADD_ON_KINDS, type AddOnKind } from '../model/components.ts';
import type { Component, NodeInventory } from '../model/inventory.ts';
import { HEADER_HEIGHT } from './control-plane.ts';
import {
  type Box,
  bottomOf,
  box,
  type Card,
  clamp,
  FONT_SIZE_MIN,
  place,
  rightOf,
  sizesFrom,
  textWidth,
} from './geometry.ts';

export interface NodeLayout {
  readonly frame: Card;
  readonly tray: Box;
  /** The free strip between the tray and the node's components. */
  readonly channel: Box;
  readonly cards: readonly Card[];
}

const POD_GAP = 5;
const APP_WIDTH_MAX = 170;
/** From a node's border to its cards. */
const INSET = 9;
const MORE_WIDTH = 40;
/** Add-ons that have replicas on other nodes, or a minor role. */
const FOLDED_EARLY: ReadonlySet<string> = new Set([
  'filebeat',
  'elasticsearch',
  'alertmanager',
  'prometheus-operator',
]);

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const appWidthMin = (fontSize: number): number => 76 + 2 * (fontSize - FONT_SIZE_MIN);

function narrowestOf({ kind, name }: Component, fontSize: number): number {
  if (kind === 'more-pods') return MORE_WIDTH;
  return kind === 'app' ? appWidthMin(fontSize) : Math.max(73, textWidth(name, fontSize) + 10);
}

const widthOfRow = (pods: readonly Component[], fontSize: number): number =>
  sum(pods.map((pod) => narrowestOf(pod, fontSize) + POD_GAP)) - POD_GAP;

/** The largest size at which all Pods fit. Add-ons leave room for an app Pod, so that a Job changes nothing. */
export function podFontSizeOf(nodes: readonly NodeInventory[], nodeWidth: number, largest: number): number {
  const fits = (fontSize: number) =>
    nodes.every(({ pods }) => {
      const reserve = pods.some(({ kind }) => kind === 'app') ? 0 : appWidthMin(fontSize) + POD_GAP;
      return widthOfRow(pods, fontSize) + reserve <= nodeWidth - 2 * INSET;
    });
  return sizesFrom(largest, FONT_SIZE_MIN).find(fits) ?? FONT_SIZE_MIN;
}

interface NodeOptions {
  readonly pinned: readonly string[];
  readonly fontSize: number;
  readonly podFontSize: number;
}

/** Folds what does not fit into one card: surplus app Pods first, and pinned Pods last. */
function fitPods(
  { node, pods }: NodeInventory,
  width: number,
  { pinned, podFontSize }: NodeOptions,
): Component[] {
  if (widthOfRow(pods, podFontSize) <= width) return [...pods];
  const firstApp = pods.find(({ kind }) => kind === 'app');
  const rank = (pod: Component) => {
    if (pinned.includes(pod.id)) return 0;
    if (pinned.includes(pod.kind)) return 1;
    if (pod === firstApp) return 2;
    if (pod.kind === 'app') return 5;
    return FOLDED_EARLY.has(pod.kind) ? 4 : 3;
  };
  const kept = pods.toSorted((a, b) => rank(a) - rank(b));
  while (widthOfRow(kept, podFontSize) + POD_GAP + MORE_WIDTH > width) kept.pop();
  const aliases = pods.filter((pod) => !kept.includes(pod)).map(({ id }) => id);
  const more: Component = { id: `more-pods/${node.name}`, kind: 'more-pods', name: '', aliases };
  return [...pods.filter((pod) => kept.includes(pod)), more];
}

/** Filebeat forms a column at the left and the other add-ons keep to the right, so app Pods never move them. */
function layOutPods(pods: readonly Component[], row: Box, node: string, fontSize: number): readonly Card[] {
  const order = ({ kind }: Component) => ADD_ON_KINDS.indexOf(kind as AddOnKind);
  const addOns = pods.filter((pod) => order(pod) >= 0).toSorted((a, b) => order(a) - order(b));
  const apps = pods.filter(({ kind }) => kind === 'app');
  const more = pods.filter(({ kind }) => kind === 'more-pods');
  const free = row.width - widthOfRow([...addOns, ...more], fontSize);
  const reserved = Math.max(2, apps.length) * (appWidthMin(fontSize) + POD_GAP);
  const growth = Math.floor(clamp((free - reserved) / (addOns.length + 2), 0, 24));
  const forApps = free - growth * addOns.length;
  const appWidth = clamp(forApps / Math.max(2, apps.length) - POD_GAP, appWidthMin(fontSize), APP_WIDTH_MAX);
  const widthOf = (pod: Component) =>
    pod.kind === 'app' ? Math.floor(appWidth) : narrowestOf(pod, fontSize) + (order(pod) >= 0 ? growth : 0);
  const line = (group: readonly Component[], startX: number) =>
    group.map((pod, i) => {
      const x = startX + sum(group.slice(0, i).map((before) => widthOf(before) + POD_GAP));
      return place(pod, box(x, row.y, widthOf(pod), row.height), node);
    });
  const right = addOns.filter(({ kind }) => kind !== 'filebeat');
  return [
    ...line([...addOns.filter(({ kind }) => kind === 'filebeat'), ...apps, ...more], row.x),
    ...line(right, rightOf(row) + POD_GAP - sum(right.map((pod) => widthOf(pod) + POD_GAP))),
  ];
}

/** Widths at the smallest font size, and the share of the remaining space that follows each card. CRI's wire needs room for messages. */
const AGENTS: Readonly<Record<string, readonly [width: number, gap: number]>> = {
  kubelet: [58, 0.52],
  runtime: [78, 0.14],
  'kube-proxy': [80, 0.34],
  kernel: [82, 0],
};

function layOutAgents(
  agents: readonly Component[],
  row: Box,
  node: string,
  fontSize: number,
): readonly Card[] {
  const scaled = (width: number) => Math.round(((width - 10) * fontSize) / FONT_SIZE_MIN) + 10;
  const narrowest = sum(Object.values(AGENTS).map(([width]) => scaled(width)));
  const growth = row.width - narrowest >= 170 ? 24 : 0;
  const gaps = row.width - narrowest - 4 * growth;
  let x = row.x;
  return Object.entries(AGENTS).flatMap(([kind, [width, gap]]) => {
    const at = box(x, row.y, scaled(width) + growth, row.height);
    x += at.width + gap * gaps;
    return agents.filter((agent) => agent.kind === kind).map((agent) => place(agent, at, node));
  });
}

export function layOutNode(inventory: NodeInventory, frame: Box, options: NodeOptions): NodeLayout {
  const { id } = inventory.node;
  const rest = frame.height - HEADER_HEIGHT;
  const tray = box(frame.x + 5, frame.y + HEADER_HEIGHT, frame.width - 10, clamp(rest * 0.4, 42, 58));
  const agentHeight = clamp(rest * 0.22, 22, 34);
  const below = clamp(rest * 0.12, 12, 20);
  const agents = box(
    frame.x + INSET,
    bottomOf(frame) - below - agentHeight,
    frame.width - 2 * INSET,
    agentHeight,
  );
  const row = box(tray.x + 4, tray.y + 4, tray.width - 8, tray.height - 8);
  return {
    frame: place(inventory.node, frame, id),
    tray,
    channel: box(frame.x, bottomOf(row), frame.width, agents.y - bottomOf(row)),
    cards: [
      ...layOutPods(fitPods(inventory, row.width, options), row, id, options.podFontSize),
      ...layOutAgents(inventory.agents, agents, id, options.fontSize),
    ],
  };
}
