/** Places the nodes: Pods in a tray, a channel for wires, and the node's own components below. */
import { ADD_ON_KINDS, type AddOnKind } from '../model/components.ts';
import type { Component, NodeInventory } from '../model/inventory.ts';
import { HEADER_HEIGHT } from './control-plane.ts';
import { type Box, bottomOf, box, type Card, clamp, place, rightOf, textWidth } from './geometry.ts';

export interface NodeLayout {
  readonly frame: Card;
  readonly tray: Box;
  /** The free strip between the tray and the node's components. */
  readonly channel: Box;
  readonly cards: readonly Card[];
}

const POD_GAP = 5;
const APP_WIDTH = { min: 76, max: 140 } as const;
const MORE_WIDTH = 40;
/** Add-ons that have replicas on other nodes, or a minor role. */
const FOLDED_EARLY: ReadonlySet<string> = new Set([
  'filebeat',
  'elasticsearch',
  'alertmanager',
  'prometheus-operator',
]);

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const narrowestOf = ({ kind, name }: Component): number =>
  kind === 'more-pods' ? MORE_WIDTH : kind === 'app' ? APP_WIDTH.min : Math.max(78, textWidth(name, 12) + 12);
const widthOfRow = (pods: readonly Component[]): number =>
  sum(pods.map((pod) => narrowestOf(pod) + POD_GAP)) - POD_GAP;

/** Folds what does not fit into one card: surplus app Pods first, and pinned Pods last. */
function fitPods({ node, pods }: NodeInventory, width: number, pinned: readonly string[]): Component[] {
  if (widthOfRow(pods) <= width) return [...pods];
  const firstApp = pods.find(({ kind }) => kind === 'app');
  const rank = (pod: Component) => {
    if (pinned.includes(pod.id)) return 0;
    if (pinned.includes(pod.kind)) return 1;
    if (pod === firstApp) return 2;
    if (pod.kind === 'app') return 5;
    return FOLDED_EARLY.has(pod.kind) ? 4 : 3;
  };
  const kept = pods.toSorted((a, b) => rank(a) - rank(b));
  while (widthOfRow(kept) + POD_GAP + MORE_WIDTH > width) kept.pop();
  const aliases = pods.filter((pod) => !kept.includes(pod)).map(({ id }) => id);
  const more: Component = { id: `more-pods/${node.name}`, kind: 'more-pods', name: '', aliases };
  return [...pods.filter((pod) => kept.includes(pod)), more];
}

/** Filebeat forms a column at the left and the other add-ons keep to the right, so app Pods never move them. */
function layOutPods(pods: readonly Component[], row: Box, node: string): readonly Card[] {
  const order = ({ kind }: Component) => ADD_ON_KINDS.indexOf(kind as AddOnKind);
  const addOns = pods.filter((pod) => order(pod) >= 0).toSorted((a, b) => order(a) - order(b));
  const apps = pods.filter(({ kind }) => kind === 'app');
  const more = pods.filter(({ kind }) => kind === 'more-pods');
  const reserved = Math.max(2, apps.length) * (APP_WIDTH.min + POD_GAP);
  const spare = row.width - widthOfRow([...addOns, ...more]) - reserved;
  const growth = Math.floor(clamp(spare / (addOns.length + 2), 0, 24));
  const forApps = row.width - widthOfRow([...addOns, ...more]) - growth * addOns.length;
  const appWidth = clamp(forApps / Math.max(2, apps.length) - POD_GAP, APP_WIDTH.min, APP_WIDTH.max);
  const widthOf = (pod: Component) =>
    pod.kind === 'app' ? Math.floor(appWidth) : narrowestOf(pod) + (order(pod) >= 0 ? growth : 0);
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

/** Widths, and the share of the remaining space that follows each card. CRI's wire needs room for messages. */
const AGENTS: Readonly<Record<string, readonly [width: number, gap: number]>> = {
  kubelet: [58, 0.52],
  runtime: [78, 0.14],
  'kube-proxy': [80, 0.34],
  kernel: [82, 0],
};

function layOutAgents(agents: readonly Component[], row: Box, node: string): readonly Card[] {
  const narrowest = sum(Object.values(AGENTS).map(([width]) => width));
  const growth = row.width - narrowest >= 170 ? 24 : 0;
  const gaps = row.width - narrowest - 4 * growth;
  let x = row.x;
  return Object.entries(AGENTS).flatMap(([kind, [width, gap]]) => {
    const at = box(x, row.y, width + growth, row.height);
    x += width + growth + gap * gaps;
    return agents.filter((agent) => agent.kind === kind).map((agent) => place(agent, at, node));
  });
}

export function layOutNode(inventory: NodeInventory, frame: Box, pinned: readonly string[]): NodeLayout {
  const { id } = inventory.node;
  const rest = frame.height - HEADER_HEIGHT;
  const tray = box(frame.x + 5, frame.y + HEADER_HEIGHT, frame.width - 10, clamp(rest * 0.4, 42, 58));
  const agentHeight = clamp(rest * 0.22, 22, 34);
  const below = clamp(rest * 0.12, 12, 20);
  const agents = box(frame.x + 9, bottomOf(frame) - below - agentHeight, frame.width - 18, agentHeight);
  const row = box(tray.x + 4, tray.y + 4, tray.width - 8, tray.height - 8);
  return {
    frame: place(inventory.node, frame, id),
    tray,
    channel: box(frame.x, bottomOf(row), frame.width, agents.y - bottomOf(row)),
    cards: [
      ...layOutPods(fitPods(inventory, row.width, pinned), row, id),
      ...layOutAgents(inventory.agents, agents, id),
    ],
  };
}
