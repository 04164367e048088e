/** The messages that are on their way at an instant, or wait for a response. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { ramp } from '../../../diagram/easing.ts';
import type { Point } from '../../../diagram/geometry.ts';
import { type Route, routeThrough } from '../../../diagram/route.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { isHandshake, isTraffic } from '../../../trace/traffic/traffic-log.ts';
import { pathBetween, type Places, withoutRepeats } from './anchors.ts';
import { lostMessageReader, pendingRequestReader } from './open-requests.ts';
import { APISERVER } from './topology.ts';

/** In Live, a message that takes less time would only flash. */
const VISIBLE_IN_LIVE_IN_US = 150_000;
const MESSAGES_MAX = 24;

export interface MessageFilter {
  readonly isLive: boolean;
  readonly showsBackground: boolean;
  /** The selected message and the one in the caption, or 0. They are always shown. */
  readonly selected: number;
  readonly current: number;
}

export type MessageReader = (us: number, filter: MessageFilter) => readonly HopEvent[];

/** An image pull takes seconds without anything being wrong. */
const isStuck = (hop: HopEvent, us: number): boolean =>
  hop.wire !== 'cri' && us - hop.atUs >= VISIBLE_IN_LIVE_IN_US;

export function messageReader(trace: TraceWindow): MessageReader {
  const isLost = lostMessageReader(trace);
  const pendingAt = pendingRequestReader(trace, isLost);
  return (us, { isLive, showsBackground, selected, current }) => {
    const isShown = (hop: HopEvent) =>
      hop.id === current ||
      ((showsBackground || !(hop.background || (isTraffic(hop.wire) && isHandshake(hop)))) &&
        (!isLive || isStuck(hop, us)));
    // A lost message gets halfway.
    const flying = trace.hopsInFlight(us).filter((hop) => shareOf(hop, us) <= 0.5 || !isLost(hop));
    const chosen = trace.hopById(selected);
    const all = [...flying, ...pendingAt(us)].filter((hop) => hop.id !== selected && isShown(hop));
    return chosen !== undefined && chosen.atUs <= us ? [chosen, ...all] : all;
  };
}

const shareOf = ({ atUs, dueAtUs }: HopEvent, us: number): number =>
  dueAtUs <= atUs ? 1 : ramp(us, atUs, dueAtUs);

/** A request stops at kube-apiserver's edge, because it has yet to pass the gates. */
function pathOf(places: Places, { wire, role, from, to }: HopEvent): readonly Point[] {
  const { layout, topology } = places;
  const isRequest = wire === 'http' && role === 'request' && topology.cardOf(to) === APISERVER;
  return isRequest
    ? (layout.links.get(topology.cardOf(from) ?? '')?.wire ?? [])
    : pathBetween(places, from, to);
}

export interface PlacedMessage {
  readonly hop: HopEvent;
  /** How many messages between the same two cards it stands for. */
  readonly count: number;
  readonly route: Route;
  readonly share: number;
  readonly at: Point;
  readonly hasArrived: boolean;
}

/** Messages that share a path and have both arrived, or both not, are drawn as one. With `isStill`, none travels. */
export function placeMessages(
  hops: readonly HopEvent[],
  places: Places,
  us: number,
  pinned: readonly number[],
  isStill: boolean,
): readonly PlacedMessage[] {
  const endOf = (part: string) => (part.startsWith('kube-') ? places.topology.cardOf(part) : part);
  const groups = groupBy(hops, (hop) => `${endOf(hop.from)} ${endOf(hop.to)} ${hop.dueAtUs <= us}`);
  const placed = [...groups.values()].flatMap((group): readonly PlacedMessage[] => {
    const hop = group.find(({ id }) => pinned.includes(id)) ?? (group[0] as HopEvent);
    const points = withoutRepeats(pathOf(places, hop));
    if (points.length < 2) return [];
    const route = routeThrough(points);
    const hasArrived = hop.dueAtUs <= us;
    const share = isStill && !hasArrived ? 0.5 : shareOf(hop, us);
    return [{ hop, count: group.length, route, share, at: route.at(share), hasArrived }];
  });
  const rank = ({ hop, hasArrived }: PlacedMessage) => (pinned.includes(hop.id) ? 2 : Number(!hasArrived));
  // The last is drawn on top.
  return placed.sort((a, b) => rank(a) - rank(b)).slice(-MESSAGES_MAX);
}
