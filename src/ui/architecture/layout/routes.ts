/** Routes wires through the strips that the layout keeps free, so that none crosses a card. */
import { FLOW_LAYERS, type Flow, isPodKind } from '../model/components.ts';
import { API_GROUP, type Link } from '../model/links.ts';
import { bottomOf, type Card, centerX, centerY, type Point, rightOf } from './geometry.ts';
import type { Layout } from './layout.ts';

type Route = (from: Card, to: Card, layout: Layout, flow: Flow) => readonly Point[];

/** Wires of one flow share a lane, like a bus. Layers reuse the lanes, because only one is lit. */
const LANES: Partial<Readonly<Record<Flow, number>>> = {
  dns: 1,
  route: 2,
  usage: 2,
  alert: 1,
  read: 2,
  index: 1,
  search: 2,
};
const laneOf = (flow: Flow): number => LANES[flow] ?? 0;

const nodeOf = ({ node }: Card, { nodes }: Layout) => nodes.find(({ frame }) => frame.id === node);

const gutterX = ({ x, width }: Layout['leftGutter'], lane: number): number =>
  Math.round(x + (width * (lane + 1)) / 5);

/** The way from a card to the line on which it reaches a gutter. */
function exitOf(card: Card, layout: Layout, lane: number): readonly Point[] {
  const { api } = layout.controlPlane;
  if (card.id === API_GROUP) return [[rightOf(api), Math.round(api.y + api.height * (0.2 + 0.15 * lane))]];
  const channel = nodeOf(card, layout)?.channel;
  const x = centerX(card) + (lane - 1) * 12;
  const isAbove = channel === undefined || isPodKind(card.kind);
  const y = channel ? Math.round(channel.y + (channel.height * (lane + 1.3)) / 4.3) : layout.topLaneY;
  return [
    [x, isAbove ? bottomOf(card) : card.y],
    [x, y],
  ];
}

/** Along the channel of one node, through a gutter, and along the channel of another. */
const viaChannels: Route = (from, to, layout, flow) => {
  const lane = from.kind === 'browser' ? 1 : laneOf(flow);
  const [start, end] = [exitOf(from, layout, lane), exitOf(to, layout, lane).toReversed()];
  if (from.node !== '' && from.node === to.node) return [...start, ...end];
  const isLeft = FLOW_LAYERS[flow] === 'metrics' || to.id === API_GROUP;
  const x = isLeft ? gutterX(layout.leftGutter, lane) : gutterX(layout.rightGutter, lane);
  return [...start, [x, start.at(-1)?.[1] ?? 0], [x, end[0]?.[1] ?? 0], ...end];
};

const fromUsers: Route = (from, to, { rightGutter }) => {
  const x = gutterX(rightGutter, 3);
  return [
    [rightOf(from), centerY(from)],
    [x, centerY(from)],
    [x, centerY(to)],
    [rightOf(to), centerY(to)],
  ];
};

/** The kubelet and kube-proxy share one trunk; kube-proxy's branch runs below the node's components. */
const fromNodeAgent: Route = (from, api, layout) => {
  const x = gutterX(layout.leftGutter, 3) - 2;
  const apiY = Math.round(api.y + api.height * 0.75);
  const underY = Math.round((bottomOf(from) + bottomOf(nodeOf(from, layout)?.frame ?? from)) / 2) + 1;
  const branch: readonly Point[] =
    from.kind === 'kubelet'
      ? [
          [from.x, centerY(from)],
          [x, centerY(from)],
        ]
      : [
          [centerX(from), bottomOf(from)],
          [centerX(from), underY],
          [x, underY],
        ];
  return [...branch, [x, apiY], [rightOf(api), apiY]];
};

const sideways: Route = (from, to) => [
  [rightOf(from), centerY(from)],
  [to.x, centerY(from)],
];

/** A wire that ends on the tray applies to every Pod in it. */
const toTray: Route = (from, _, layout) => [
  [centerX(from) + 26, from.y],
  [centerX(from) + 26, bottomOf(nodeOf(from, layout)?.tray ?? from)],
];

const downward: Route = (from, to) => [
  [centerX(to), bottomOf(from)],
  [centerX(to), to.y],
];

const fromManager: Route = (from, api, _, flow) => {
  const x = centerX(from) + (flow === 'watch' ? -26 : 26);
  return [
    [x, from.y],
    [x, bottomOf(api)],
  ];
};

const toReplica: Route = (from, to, { controlPlane: { busY, isReplicated } }) =>
  isReplicated
    ? [
        [rightOf(from), busY],
        [centerX(to), busY],
        [centerX(to), bottomOf(to)],
      ]
    : [
        [rightOf(from), busY],
        [to.x, busY],
      ];

const toEtcd: Route = (from, to, { controlPlane: { api } }) => {
  const x = centerX(to);
  const end: Point = [x, bottomOf(to)];
  if (x > from.x + 4 && x < rightOf(from) - 4) return [[x, from.y], end];
  const y = Math.round((api.y + bottomOf(to)) / 2);
  return [[centerX(from), from.y], [centerX(from), y], [x, y], end];
};

/** Neighbors are joined by a low arc, and the others by a higher one around it. */
const betweenMembers: Route = (from, to, { controlPlane: { frame } }) => {
  const isNeighbor = to.x - rightOf(from) < from.width;
  const inset = isNeighbor ? Math.round(from.width / 4) : 0;
  const y = Math.round(from.y - (from.y - frame.y - 22) * (isNeighbor ? 0.4 : 0.8));
  return [
    [centerX(from) + inset, from.y],
    [centerX(from) + inset, y],
    [centerX(to) - inset, y],
    [centerX(to) - inset, to.y],
  ];
};

const fromKarmada: Route = (from, api, { controlPlane: { frame } }) => {
  const x = Math.round((rightOf(from) + frame.x) / 2);
  const y = bottomOf(api) - 14;
  return [
    [rightOf(from), centerY(from)],
    [x, centerY(from)],
    [x, y],
    [api.x, y],
  ];
};

const BY_SENDER: Partial<Readonly<Record<Card['kind'], Route>>> = {
  kubectl: toReplica,
  'load-balancer': toReplica,
  scheduler: fromManager,
  'controller-manager': fromManager,
  etcd: betweenMembers,
  users: fromUsers,
  'cloud-load-balancer': fromUsers,
  karmada: fromKarmada,
  kubelet: fromNodeAgent,
  'kube-proxy': fromNodeAgent,
};

function routeFor(flow: Flow, from: Card, to: Card): Route {
  if (to.kind === 'node') return toTray;
  if (flow === 'cri' || flow === 'rules' || to.kind === 'cloud-load-balancer') return sideways;
  if (flow === 'etcd') return toEtcd;
  if (to.kind === 'load-balancer' || to.kind === 'member') return downward;
  return BY_SENDER[from.kind] ?? viaChannels;
}

/** The corners of a wire, from `from` to `to`. Empty if either card is not drawn. */
export function routeOf({ flow, from, to }: Link, layout: Layout): readonly Point[] {
  const [start, end] = [layout.index.get(from), layout.index.get(to)];
  if (start === undefined || end === undefined) return [];
  const isLocalOnly = flow === 'cri' || flow === 'rules';
  return isLocalOnly && start.node !== end.node ? [] : routeFor(flow, start, end)(start, end, layout, flow);
}
