/** A box for every card. The places are those of the cluster scene; nodes widen to name their add-ons. */
import { groupBy } from '../../base/collections/group-by.ts';
import { bottomOf, boundsOf, type Rect, rect, rightOf, rowOf } from '../diagram/geometry.ts';
import { monoWidth, textWidth } from '../diagram/text-width.ts';
import { APISERVER, BROWSER, cardOfNode, type Topology } from '../scene/cluster/model/topology.ts';
import { PLACES } from '../scene/layout.ts';
import { type ClusterLayout, clusterLayoutOf, kubeletPortOf } from './control-plane.ts';
import { ADD_ON_KINDS, type ComponentKind } from './model/components.ts';
import type { Component, Inventory, NodeInventory } from './model/inventory.ts';

export interface Card extends Component {
  readonly box: Rect;
  /** The ID of the node's card, or empty outside the nodes. */
  readonly node: string;
  /** One of several kube-apiservers. Its messages begin and end at their shared card. */
  readonly isReplica?: boolean;
}

export interface Layout {
  readonly cards: readonly Card[];
  /** The cards by their ID and by each alias. */
  readonly index: ReadonlyMap<string, Card>;
  /** The cluster scene with only the nodes that are drawn, for its wires. */
  readonly topology: Topology;
  readonly cluster: ClusterLayout;
  readonly nodesArea: Rect;
  readonly outsideArea: Rect;
}

export const NAME_SIZE = 18;
const NODE_WIDTH_MIN = 610;
const NODE_PADDING = 14;
const GAP = 5;
/** Room for two or three apps beside the add-ons. */
const APPS_WIDTH_MIN = 180;
const APP_WIDTH_MAX = 130;
const REST_WIDTH = 70;

/** Long names take two lines, so that a node can name all its add-ons. */
const TWO_LINES: Partial<Record<ComponentKind, readonly string[]>> = {
  'metrics-server': ['metrics-', 'server'],
  elasticsearch: ['Elastic-', 'search'],
  ingress: ['Ingress', 'controller'],
};

export const linesOf = ({ kind }: Component, name: string): readonly string[] => TWO_LINES[kind] ?? [name];

const addOnWidthOf = (pod: Component): number =>
  Math.max(...linesOf(pod, pod.name).map((line) => textWidth(line, NAME_SIZE))) + 8;
const appWidthOf = ({ pods = [] }: Component): number =>
  monoWidth(`${pods[0]?.app.name.slice(0, 10)}${pods.length > 1 ? ` ×${pods.length}` : ''}`, NAME_SIZE) + 16;
const totalOf = (widths: readonly number[]): number => widths.reduce((sum, width) => sum + width + GAP, -GAP);

const merged = (group: readonly Component[]): Component => ({
  ...(group[0] as Component),
  aliases: group.flatMap(({ id, aliases }) => [id, ...aliases]),
  pods: group.flatMap(({ pods = [] }) => pods),
});

/** The replicas of an add-on on one node share a tile. */
const addOnsOf = ({ pods }: NodeInventory): readonly Component[] =>
  ADD_ON_KINDS.map((kind) => pods.filter((pod) => pod.kind === kind))
    .filter((group) => group.length > 0)
    .map(merged);

/** A tile for each Pod while they fit, then one for each app and status, and then a count of the rest. */
function appTilesOf({ node, pods }: NodeInventory, width: number, pinned: readonly string[]) {
  const apps = pods.filter(({ kind }) => kind === 'app');
  const fits = (tiles: readonly Component[], room = width) => totalOf(tiles.map(appWidthOf)) <= room;
  if (fits(apps)) return apps;
  const stacks = [...groupBy(apps, ({ pods }) => `${pods?.[0]?.app.id} ${pods?.[0]?.word}`).values()].map(
    merged,
  );
  if (fits(stacks)) return stacks;
  const isPinned = ({ aliases }: Component) => Number(aliases.some((id) => pinned.includes(id)));
  const ranked = stacks.toSorted((a, b) => isPinned(b) - isPinned(a));
  const kept = ranked.filter((_, i) => i === 0 || fits(ranked.slice(0, i + 1), width - REST_WIDTH - GAP));
  const rest = merged(ranked.slice(kept.length));
  return [
    ...stacks.filter((stack) => kept.includes(stack)),
    ...(rest.aliases.length === 0 ? [] : [{ ...rest, id: `more/${node.name}`, kind: 'more-pods' as const }]),
  ];
}

export const trackOf = (node: Rect): Rect =>
  rect(node.x + NODE_PADDING, node.y + 42, node.width - 2 * NODE_PADDING, 46);

/** From a node's left edge. The kernel takes the rest of the row, because every packet passes through it. */
const AGENTS: Partial<Record<ComponentKind, readonly [x: number, width?: number]>> = {
  kubelet: [14, 96],
  runtime: [146, 130],
  'kube-proxy': [294, 136],
  kernel: [466],
};
/** The gaps between those programs, where a trail can cross the row. */
export const CORRIDORS = [128, 285, 448];
export const KERNEL_LABEL_WIDTH = 80;

/** Add-ons are on the left. The Ingress controller is on the right, where requests enter, and the apps are next to it. */
function nodeCardsOf(inventory: NodeInventory, box: Rect, pinned: readonly string[]): readonly Card[] {
  const node = inventory.node.id;
  const track = trackOf(box);
  const addOns = addOnsOf(inventory);
  const room = track.width - totalOf(addOns.map(addOnWidthOf)) - GAP;
  const apps = appTilesOf(inventory, room, pinned);
  const needOf = (app: Component) => (app.kind === 'app' ? appWidthOf(app) : REST_WIDTH);
  const spare = (room - totalOf(apps.map(needOf))) / Math.max(1, apps.length);
  const widthOf = (tile: Component) =>
    apps.includes(tile) ? Math.min(APP_WIDTH_MAX, needOf(tile) + spare) : addOnWidthOf(tile);
  const row = (tiles: readonly Component[], x: number) =>
    tiles.map((tile, i) => ({
      ...tile,
      node,
      box: { ...track, x: x + totalOf(tiles.slice(0, i).map(widthOf)) + GAP, width: widthOf(tile) },
    }));
  const ingress = addOns.filter(({ kind }) => kind === 'ingress');
  return [
    { ...inventory.node, node, box },
    ...row([...addOns.filter(({ kind }) => kind !== 'ingress'), ...apps], track.x),
    ...row(ingress, rightOf(track) - totalOf(ingress.map(widthOf))),
    ...inventory.agents.map((agent) => {
      const [x, width = box.width - NODE_PADDING - x] = AGENTS[agent.kind] ?? [0];
      return { ...agent, node, box: rect(box.x + x, kubeletPortOf(box).y - 15, width, 30) };
    }),
  ];
}

const at = (component: Component, box: Rect): Card => ({ ...component, box, node: '' });

function controlPlaneCardsOf({
  apiservers,
  etcd,
  managers,
  kubectl,
  loadBalancer,
}: Inventory): readonly Card[] {
  const { apiserver, client } = PLACES;
  const ids = apiservers.map(({ id }) => id);
  const isReplicated = apiservers.length > 1;
  const replicas = rowOf(rect(apiserver.x + 218, apiserver.y + 11, 154, 28), ids.length, 4);
  const members = rowOf(rect(PLACES.etcd.x + 10, PLACES.etcd.y + 44, 460, 80), etcd.length, 8);
  return [
    at(kubectl, { ...client, y: loadBalancer ? 204 : 296, height: 64 }),
    ...(loadBalancer ? [at(loadBalancer, { ...client, y: 304, height: 48 })] : []),
    at(
      {
        id: isReplicated ? APISERVER : (ids[0] ?? ''),
        kind: 'apiserver',
        name: APISERVER,
        aliases: [APISERVER, ...ids],
      },
      apiserver,
    ),
    ...(isReplicated
      ? apiservers.map((one, i) => ({ ...at(one, replicas[i] as Rect), isReplica: true }))
      : []),
    ...etcd.map((member, i) => at(member, members[i] as Rect)),
    ...managers.map((one) => at(one, one.kind === 'scheduler' ? PLACES.scheduler : PLACES.controllers)),
  ];
}

function outsideCardsOf({ outside, karmada, members }: Inventory, area: Rect): readonly Card[] {
  const column = (y: number, height: number) => ({ ...area, y, height });
  const { scheduler, client } = PLACES;
  const hasBalancer = outside.some(({ kind }) => kind === 'cloud-load-balancer');
  const boxes: Partial<Record<ComponentKind, Rect>> = {
    browser: column(60, 72),
    users: column(hasBalancer ? 170 : 262, 104),
    'cloud-load-balancer': column(326, 92),
    kibana: column(450, 72),
    'more-nodes': column(538, 40),
    unscheduled: rect(scheduler.x + 12, bottomOf(scheduler) - 44, scheduler.width - 24, 34),
  };
  return [
    ...outside.map((one) => at(one, boxes[one.kind] ?? area)),
    at(karmada, { ...client, y: 78, height: 76 }),
    ...members.map((member, i) => at(member, rect(-230, 78 + i * 150, 170, 120))),
  ];
}

/** `pinned` Pods are the last to be folded away. */
export function layOut(inventory: Inventory, whole: Topology, pinned: readonly string[]): Layout {
  const topology = {
    ...whole,
    // The browser reaches the Dashboard through a node, like any user.
    components: whole.components.filter(({ id }) => id !== BROWSER),
    machines: whole.machines.filter(({ name }) => inventory.nodes.some(({ node }) => node.name === name)),
  };
  const cluster = clusterLayoutOf(topology);
  const needs = inventory.nodes.map((node) => totalOf(addOnsOf(node).map(addOnWidthOf)));
  const width = Math.max(NODE_WIDTH_MIN, Math.max(...needs) + APPS_WIDTH_MIN + 2 * NODE_PADDING);
  const nodes = inventory.nodes.flatMap((node) => {
    const box = cluster.cards.get(cardOfNode(node.node.name));
    return box === undefined ? [] : nodeCardsOf(node, { ...box, width }, pinned);
  });
  const nodesArea = { ...PLACES.controlPlane, x: nodes[0]?.box.x ?? rightOf(PLACES.controlPlane), width };
  const outsideArea = { ...nodesArea, x: rightOf(nodesArea) + 64, width: 100 };
  const cards = [...controlPlaneCardsOf(inventory), ...nodes, ...outsideCardsOf(inventory, outsideArea)];
  const index = new Map([
    ...cards.flatMap((card) => card.aliases.map((id) => [id, card] as const)),
    ...cards.map((card) => [card.id, card] as const),
  ]);
  return { cards, index, topology, cluster, nodesArea, outsideArea };
}

/** The headings are above the cards. */
export const HEADING_Y = 28;

/** Everything except the other members of a federation, which only their layer shows. */
export const extentOf = ({ outsideArea }: Layout): Rect =>
  boundsOf([outsideArea, { ...PLACES.client, y: HEADING_Y - 10 }]);
