/** The wires of the whole cluster: its links, the lines from Services to their endpoints, and a step's arrows. */

import { placeAt, row } from '../../../diagram/box.ts';
import { elbowBetween } from '../../../diagram/elbow.ts';
import type { Item, Wire } from '../../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  inflate,
  type Point,
  point,
  type Rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import { MOVED_AT } from '../../../diagram/tween.ts';
import { cheapest, costOf, type Path, simplified } from '../../../diagram/wiring.ts';
import type { Pair } from '../../../cluster-model/components/severed.ts';
import {
  cardOfNode,
  CONTROLLERS,
  ETCD,
  isNodeCard,
  SCHEDULER,
} from '../../../cluster-model/components/topology.ts';
import type { ClusterPose } from '../../../shapes/poses/cluster-pose.ts';
import { GROUND, LINE, QUIET, surface, tint } from '../../../shapes/basics.ts';
import { partId } from '../../../shapes/card.ts';
import { NODE_CARD_MIN } from '../../../shapes/nodes/node-card.ts';
import { serviceId } from '../../../shapes/traffic.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import type { Routes } from './routes.ts';

const LINED_SERVICES_MAX = 4;
const BEAM_WIDTH = 5;
const PORT_SIZE = 9;

export const linkWire = (id: string, kind: string, points: Path, pairs: readonly Pair[]): Wire => ({
  id: `wire:${id}`,
  points,
  colour: LINE,
  width: 1.5,
  target: { kind: 'link', id: kind, label: '', keys: pairs.map((pair) => pair.join('~')) },
});

/** A wire from above or below stops at kube-apiserver, so that none seems to pass through it to etcd. */
const endsInPort = ({ hub }: Routes, wire: Path): boolean => wire.at(-1)?.y !== hub.y;

export function portItems(routes: Routes): readonly Item[] {
  const paint = surface(GROUND, { stroke: QUIET, strokeWidth: 1.6, radius: PORT_SIZE });
  return [ETCD, CONTROLLERS, SCHEDULER].flatMap((card) => {
    const wire = routes.linkOf(card)?.wire ?? [];
    const end = wire.at(-1);
    const port = row({ id: `port:${card}`, width: PORT_SIZE, height: PORT_SIZE, paint });
    return end && endsInPort(routes, wire) ? placeAt(port, end) : [];
  });
}

function links(routes: Routes, { etcd, nodes }: ClusterPose): readonly Wire[] {
  const { cards, topology } = routes;
  const troubled = new Set(nodes.filter(({ notes }) => notes.length > 0).map(({ name }) => cardOfNode(name)));
  // Between cells, wires would only fill the gutters.
  const isWired = (card: string, box: Rect) =>
    !isNodeCard(card) ||
    box.height >= NODE_CARD_MIN.height ||
    box.x - routes.rectOf('nodes').x < 1 ||
    troubled.has(card);
  const all = [...cards].flatMap(([card, box]) => {
    const link = isWired(card, box) ? routes.linkOf(card) : undefined;
    return link ? [{ card, ...link }] : [];
  });
  const railed = all.filter(({ wire }) => !endsInPort(routes, wire));
  const rails = new Map(railed.toReversed().map((link) => [JSON.stringify(link.rail), link]));
  // On a low canvas, the layout closes etcd.
  const members = etcd.replicas.map(({ part }) => part).filter((part) => routes.find(partId(part)));
  return [
    ...[...rails.values()].map(({ card, rail }) => ({
      id: `rail:${card}`,
      points: rail,
      colour: LINE,
      width: 1.5,
    })),
    ...all.map(({ card, wire }) =>
      linkWire(card, card === ETCD ? 'etcd' : 'http', wire, topology.pairsOf(card)),
    ),
    ...members.flatMap((a, i) =>
      members.slice(i + 1).map((b) => linkWire(`${a}~${b}`, 'raft', routes.raftWireOf(a, b), [[a, b]])),
    ),
    ...topology.machines.flatMap(({ kubelet, runtime = '' }) => {
      const [from, to] = [routes.find(partId(kubelet)), routes.find(partId(runtime))];
      return from && to ? [linkWire(kubelet, 'cri', straightBetween(from, to), [[kubelet, runtime]])] : [];
    }),
  ];
}

function straightBetween(from: Rect, to: Rect): Path {
  const { y } = centreOf(from);
  if (y < to.y || y > bottomOf(to)) return elbowBetween(from, to);
  return from.x < to.x
    ? [point(rightOf(from), y), point(to.x, y)]
    : [point(from.x, y), point(rightOf(to), y)];
}

/** Pale beams, since a wire would look like traffic through the card. In a grid of nodes they would cross cards, so it has none. */
function endpointLines(routes: Routes, { traffic, nodes }: ClusterPose): readonly Wire[] {
  const isColumn = nodes.every(
    ({ name }) => routes.rectOf(nodeId(name)).width > routes.rectOf('nodes').width - 1,
  );
  return (
    isColumn && traffic?.toggle.isOn === false ? traffic.services.slice(0, LINED_SERVICES_MAX) : []
  ).flatMap(({ target, endpoints, colour }, i) => {
    const box = routes.find(serviceId(target.id));
    const names = new Set(
      endpoints.flatMap(({ node, isReady }) => (isReady && routes.find(nodeId(node)) ? [node] : [])),
    );
    const start = box ? routes.toLane(box, box.x > routes.laneX ? 6 + i * 6 : 10 - i * 4) : [];
    return [...(box ? names : [])].map((name): Wire => {
      const node = routes.rectOf(nodeId(name));
      const end = point(rightOf(node), node.y + node.height * (0.3 + i * 0.1));
      return {
        id: `endpoint:${target.id}:${name}`,
        points: [...start, point((start.at(-1) as Point).x, end.y), end],
        colour: tint(colour, 0.35),
        width: BEAM_WIDTH,
      };
    });
  });
}

/** An arrow leaves and enters at the side or from below, whichever crosses less. */
function arrowPath(routes: Routes, from: Rect, to: Rect, obstacles: readonly Rect[]): Path {
  const exits = (box: Rect, laneX: number): readonly Path[] => {
    const { x, y } = centreOf(box);
    return [
      [point(laneX > x ? rightOf(box) : box.x, y), point(laneX, y)],
      ...[20, 3].map((drop) => [
        point(x, bottomOf(box)),
        point(x, bottomOf(box) + drop),
        point(laneX, bottomOf(box) + drop),
      ]),
    ];
  };
  const lanes = [Math.max(rightOf(from), rightOf(to)) + 30, routes.laneX, routes.rectOf('nodes').x - 18];
  const around = lanes.flatMap((x) =>
    exits(from, x).flatMap((start) => exits(to, x).map((end) => [...start, ...end.toReversed()])),
  );
  return cheapest([straightBetween(from, to), ...around].map(simplified), (path) =>
    costOf(path, obstacles, []),
  );
}

export function clusterWires(routes: Routes, pose: ClusterPose, items: readonly Item[]): readonly Wire[] {
  const arrows = pose.arrows.flatMap(({ from: a, to: b, evidence }): readonly Wire[] => {
    const [from, to] = [routes.find(a), routes.find(b)];
    if (from === undefined || to === undefined || from === to) return [];
    const obstacles = items
      .filter(({ paint, target }) => paint?.kind === 'text' || target?.kind === 'pod')
      .map((item) => inflate(item.rect, -1));
    return [
      {
        id: `arrow:${a}~${b}`,
        points: arrowPath(routes, from, to, obstacles),
        colour: 'var(--now)',
        width: 3,
        evidence,
        span: [MOVED_AT, 0.95],
        target: { kind: 'group', id: `${a}~${b}`, label: '' },
      },
    ];
  });
  return [...links(routes, pose), ...(routes.hasWideLane ? [] : endpointLines(routes, pose)), ...arrows];
}
