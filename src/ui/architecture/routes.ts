/** The routes of messages between cards, and the places of their numbers. */
import { elbowBetween } from '../diagram/elbow.ts';
import {
  bottomOf,
  centreOf,
  overlaps,
  type Point,
  point,
  type Rect,
  rect,
  rectAround,
  rightOf,
} from '../diagram/geometry.ts';
import { type Route, routeThrough, withoutRepeats } from '../diagram/route.ts';
import { APISERVER, cardOfNode } from '../scene/cluster/model/topology.ts';
import { ENTRANCE, HUB, PLACES } from '../scene/layout.ts';
import { cheapestPath, labelsOf, stretchesOf } from './lanes.ts';
import type { Card, Layout } from './layout.ts';

function wireToNode({ cluster, index }: Layout, { box, node }: Card, isRequest: boolean): readonly Point[] {
  const { wire = [], rail = [] } = cluster.links.get(cardOfNode(index.get(node)?.name ?? '')) ?? {};
  const [port = HUB, ...trunk] = wire;
  return [...(isRequest ? [] : rail.toReversed()), ...trunk.toReversed(), point(box.x, port.y)];
}

/** The scene's own wire between kube-apiserver and a card, if it has one. A request takes it backwards. */
function wireTo(layout: Layout, card: Card, isRequest: boolean): readonly Point[] | undefined {
  const { apiserver } = PLACES;
  const { box, kind } = card;
  const { x, y } = centreOf(box);
  if (kind === 'kubelet' || kind === 'node') return wireToNode(layout, card, isRequest);
  if (box.x > rightOf(apiserver)) return undefined;
  if (kind === 'etcd') {
    const isAbove = Math.abs(x - HUB.x) < 40;
    const turn = isAbove ? [] : [point(HUB.x, apiserver.y - 22), point(x, apiserver.y - 22)];
    return [HUB, ...turn, point(isAbove ? HUB.x : x, bottomOf(box))];
  }
  if (kind === 'scheduler' || kind === 'controller-manager') {
    const [requestX, watchX] = kind === 'scheduler' ? [700, HUB.x] : [ENTRANCE.x, 470];
    const lane = isRequest ? requestX : watchX;
    return [lane === HUB.x ? HUB : point(lane, bottomOf(apiserver)), point(lane, box.y)];
  }
  if (kind === 'karmada')
    return [point(apiserver.x, HUB.y - 36), point(210, HUB.y - 36), point(210, y), point(rightOf(box), y)];
  return [point(HUB.x - 6, HUB.y), point(rightOf(box), HUB.y)];
}

function pathOf(layout: Layout, from: Card, to: Card, taken: readonly Rect[]): readonly Point[] {
  const wire =
    (from.kind === 'apiserver' ? wireTo(layout, to, false) : undefined) ??
    (to.kind === 'apiserver' ? wireTo(layout, from, true)?.toReversed() : undefined);
  if (wire !== undefined) return withoutRepeats(wire);
  const hasLanes = [from, to].some(({ node, kind }) => node !== '' || kind === 'etcd');
  return hasLanes ? cheapestPath(layout, from, to, taken) : withoutRepeats(elbowBetween(from.box, to.box));
}

/** The load balancer that each client goes through, if the picture has it. */
const BALANCERS: Readonly<Record<string, string>> = {
  kubectl: 'load-balancer',
  clients: 'cloud-load-balancer',
};

/** The cards that a message passes, as far as they are drawn. */
export function cardsAlong({ index }: Layout, stops: readonly string[]): readonly Card[] {
  const [first = '', second = ''] = stops;
  const isBalanced = /^(?:kube-apiserver|kernel\/)/.test(second);
  return [first, ...(isBalanced ? [BALANCERS[first] ?? ''] : []), ...stops.slice(1)]
    .flatMap((id) => index.get(id) ?? [])
    .flatMap((card) => (card.isReplica ? (index.get(APISERVER) ?? []) : card))
    .filter((card, i, all) => card !== all[i - 1]);
}

export interface Way {
  /** One route from each card to the next. Empty for work inside a card. */
  readonly legs: readonly Route[];
  readonly stretches: readonly Rect[];
}

/** A way for each list of stops. Later ones avoid earlier ones, unless they are bundled and share an end. */
export function waysOf(
  layout: Layout,
  journeys: readonly (readonly string[])[],
  isBundled = false,
): readonly Way[] {
  // Work inside a card is noted above it.
  const notes = journeys
    .flatMap((stops) => (stops.length === 1 ? cardsAlong(layout, stops) : []))
    .filter(({ kind }) => kind !== 'kernel')
    .map(({ box }) => rectAround(point(centreOf(box).x, box.y - 20), 240, 20));
  // Arrows end below these, and a trail that passes there would seem to join them.
  const receivers = journeys
    .flatMap((stops) => cardsAlong(layout, stops).slice(-1))
    .filter(({ pods }) => !isBundled && pods !== undefined);
  const ways: Way[] = [];
  for (const stops of journeys) {
    const cards = cardsAlong(layout, stops);
    const sharesEnd = (other: readonly string[] = []) =>
      other[0] === stops[0] || other.at(-1) === stops.at(-1);
    const others = ways.filter((_, i) => !(isBundled && sharesEnd(journeys[i])));
    const arrows = receivers
      .filter((card) => !cards.includes(card))
      .map(({ box }) => rect(box.x, bottomOf(box), box.width, 10));
    const taken = [...notes, ...arrows, ...others.flatMap(({ stretches }) => stretches)];
    const paths = cards.slice(1).map((to, i) => pathOf(layout, cards[i] as Card, to, taken));
    ways.push({
      legs: paths.map((points) => routeThrough(points, 12)),
      stretches: paths.flatMap(stretchesOf),
    });
  }
  return ways;
}

const BADGE_SIZE = 30;
/** On a shorter route, the number would hide the arrow. */
const SHORT_ROUTE = 76;
const BADGE_SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];
const BESIDE = [point(-24, 0), point(24, 0), point(0, 24), point(0, -24), point(0, 32)];

/** Each way's number goes where it covers the least. */
export function badgesOf(layout: Layout, ways: readonly Way[]): readonly (Point | undefined)[] {
  const labels = [...labelsOf(layout)];
  return ways.map((way) => {
    const [route] = way.legs;
    if (route === undefined) return undefined;
    const isShort = route.length < SHORT_ROUTE;
    const middle = route.at(0.5);
    const obstacles = [...labels, ...ways.flatMap((one) => (one !== way || isShort ? one.stretches : []))];
    const boxAt = (at: Point) => rectAround(at, BADGE_SIZE, BADGE_SIZE);
    const costOf = (at: Point) =>
      obstacles.reduce(
        (sum, box) => sum + (overlaps(box, boxAt(at)) ? (labels.includes(box) ? 1 : 2) : 0),
        0,
      );
    const best = (
      isShort
        ? BESIDE.map(({ x, y }) => point(middle.x + x, middle.y + y))
        : BADGE_SHARES.filter((share) => (1 - share) * route.length > BADGE_SIZE).map((one) => route.at(one))
    ).reduce((a, b) => (costOf(b) < costOf(a) ? b : a));
    labels.push(boxAt(best), boxAt(best), boxAt(best));
    return best;
  });
}
