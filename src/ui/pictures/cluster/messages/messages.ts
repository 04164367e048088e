/** The messages that are on their way at an instant, or wait for a response. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { glide, ramp } from '../../../diagram/easing.ts';
import { lerp, type Point } from '../../../diagram/geometry.ts';
import { routeThrough, withoutRepeats } from '../../../diagram/route.ts';
import { asLessonStep } from '../../../narration/story-step.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { isHandshake, isTraffic } from '../../../trace/traffic/traffic-log.ts';
import type { Link, Routes } from '../layout/routes.ts';
import { mapElementOf } from '../../../cluster-model/components/map-element.ts';
import { railShareAt } from '../../../cluster-model/messages/gates.ts';
import { lostMessageReader, pendingRequestReader } from '../../../cluster-model/messages/open-requests.ts';
import { hopOf, type StoryFrame } from '../../../cluster-model/steps/story-frame.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { APISERVER, isNodeCard } from '../../../cluster-model/components/topology.ts';

/** In Live, a message that takes less time would only flash. */
const VISIBLE_IN_LIVE_IN_US = 150_000;
const MESSAGES_MAX = 24;

export interface MessageFilter {
  readonly isLive: boolean;
  /** The selected message and the one in the caption, or 0. They are always shown. */
  readonly selected: number;
  readonly current: number;
  /** If set, no others are shown. */
  readonly only?: readonly number[] | undefined;
}

export type MessageReader = (us: number, filter: MessageFilter) => readonly HopEvent[];

/** An image pull takes seconds without anything being wrong. */
const isStuck = (hop: HopEvent, us: number): boolean =>
  hop.wire !== 'cri' && us - hop.atUs >= VISIBLE_IN_LIVE_IN_US;

/** Such as a scrape by metrics-server. Nobody asked for it, and the add-on's Pod is usually folded away. */
function isAddOnRoutine(trace: TraceWindow, { id, from, to, wire, atUs }: HopEvent): boolean {
  const hasSystemPod = [from, to]
    .filter((part) => part.startsWith('process/'))
    .flatMap((part) => lastVersionOf(trace, mapElementOf(part), atUs) ?? [])
    .some(isSystemObject);
  if (!hasSystemPod || isTraffic(wire)) return false;
  const root = trace.causesOf(id).at(-1);
  return root?.kind === 'note' && root.code === 'root.timer';
}

export function messageReader(trace: TraceWindow): MessageReader {
  const isLost = lostMessageReader(trace);
  const pendingAt = pendingRequestReader(trace, isLost);
  return (us, { isLive, selected, current, only }) => {
    const isShown = (hop: HopEvent) =>
      only
        ? only.includes(hop.id)
        : hop.id === current ||
          (!(hop.background || (isTraffic(hop.wire) && isHandshake(hop))) &&
            (!isLive || (isStuck(hop, us) && !isAddOnRoutine(trace, hop))));
    // A lost message gets halfway.
    const flying = trace.hopsInFlight(us).filter((hop) => shareOf(hop, us) <= 0.5 || !isLost(hop));
    const chosen = trace.hopById(selected);
    // A request that waits would distract from the one message that moves.
    const waiting = only && flying.some(isShown) ? [] : pendingAt(us);
    const all = [...flying, ...waiting].filter((hop) => hop.id !== selected && isShown(hop));
    return chosen !== undefined && chosen.atUs <= us ? [chosen, ...all] : all;
  };
}

const shareOf = ({ atUs, dueAtUs }: HopEvent, us: number): number =>
  dueAtUs <= atUs ? 1 : ramp(us, atUs, dueAtUs);

export const isWatchEvent = ({ wire, role }: HopEvent): boolean => wire === 'http' && role === 'event';

const requestLinkOf = (routes: Routes, { wire, role, from, to }: HopEvent): Link | undefined =>
  wire === 'http' && role === 'request' && routes.topology.cardOf(to) === APISERVER
    ? routes.linkOf(routes.topology.cardOf(from) ?? '')
    : undefined;

/** A request's path ends at kube-apiserver's edge, because it has yet to pass the gates. */
export const pathOf = (routes: Routes, hop: HopEvent): readonly Point[] =>
  withoutRepeats(requestLinkOf(routes, hop)?.wire ?? routes.between(...endsOf(routes, hop)));

/** While a node's runtime is not drawn, a call to it goes to the Pod that it is about. */
function endsOf(routes: Routes, { wire, from, to, subject }: HopEvent): readonly [PartId, PartId] {
  const kubelet = [from, to].find((part) => part.startsWith('kubelet/'));

  if (wire !== 'cri' || kubelet === undefined || [from, to].every((part) => routes.find(part)))
    return [from, to];
  const [, namespace, name] = subject.split('/');
  const pod = subject.startsWith('pods/') ? `process/${kubelet.split('/')[1]}/${namespace}/${name}` : kubelet;
  return from === kubelet ? [from, pod] : [pod, to];
}

export interface PlacedMessage {
  readonly hop: HopEvent;
  /** How many messages between the same two cards it stands for. */
  readonly count: number;
  readonly points: readonly Point[];
  readonly share: number;
  readonly at: Point;
  /** Less than 1 between kube-apiserver's gates. */
  readonly scale: number;
  readonly hasArrived: boolean;
}

export interface MessageMoment {
  readonly trace: TraceWindow;
  readonly us: number;
  readonly frame: StoryFrame | undefined;
  /** These represent their groups, and are drawn on top. */
  readonly pinned: readonly number[];
  /** No message travels. */
  readonly isStill: boolean;
}

/** A step's message holds this far before its destination, where it covers nothing. */
const HOLD_DISTANCE = 30;
const SCALE_AT_GATES = 0.75;

/** A step holds in the middle of its message's time. The message gets nearly all the way by then, unless a fault stops it. */
function travelledOf(hop: HopEvent, hold: number, { trace, us, frame, isStill }: MessageMoment): number {
  if (hop.dueAtUs <= us) return 1;
  if (isStill && frame?.current.step.kind !== 'lesson') return 0.5;
  const isStopped = trace
    .effectsOf(hop.id)
    .some((one) => one.kind === 'note' && one.code.startsWith('fault.'));
  if (frame === undefined || isStopped || hopOf(trace, frame.current.step) !== hop) return shareOf(hop, us);

  const { standUs } = frame.current.step;
  const travelled = asLessonStep(frame.current.step)?.keyframes
    ? glide(us, hop.atUs, standUs)
    : glide(frame.progress, 0.2, 1);
  return us <= standUs ? hold * travelled : lerp(hold, 1, ramp(us, standUs, hop.dueAtUs));
}

type Position = Pick<PlacedMessage, 'points' | 'share' | 'scale' | 'at'>;

export const isInsideCard = ({ topology: { cardOf } }: Routes, { from, to }: HopEvent): boolean =>
  cardOf(from) === cardOf(to);

/** A request that has arrived moves on through the gates, if its rail leads through them. */
function positionOf(hop: HopEvent, routes: Routes, moment: MessageMoment): Position | undefined {
  const points = pathOf(routes, hop);
  if (points.length < 2) return undefined;
  const route = routeThrough(points);

  const rail = withoutRepeats(requestLinkOf(routes, hop)?.rail ?? []);
  const passesGates = rail.some(({ x }) => x <= routes.rectOf('gates').x);
  if (!passesGates || hop.dueAtUs > moment.us) {
    const isInside = isInsideCard(routes, hop);
    // Short of a node, a message would seem to come from the component beside the wire.
    const hold =
      rail.length > 0 || isInside || (isWatchEvent(hop) && isNodeCard(routes.topology.cardOf(hop.to) ?? ''))
        ? 1
        : Math.max(0.5, 1 - HOLD_DISTANCE / route.length);
    const share = travelledOf(hop, hold, moment);
    // A node's request waits short of the hub, where etcd's messages start.
    const end =
      rail.length > 0 && isNodeCard(routes.topology.cardOf(hop.from) ?? '')
        ? Math.max(0.3, 1 - (2 * HOLD_DISTANCE) / route.length)
        : 1;
    return { points, share, at: route.at(share * end), scale: 1 };
  }
  const whole = routeThrough(withoutRepeats([...points, ...rail]));
  const railLength = whole.length - route.length;
  const covered =
    railLength *
    railShareAt(moment.trace, hop, moment.us, moment.frame, (passed) => {
      const gates = routes.rectOf('gates');
      return 1 - (routes.hub.x - gates.x - (gates.width * passed) / 3) / railLength;
    });
  const scale = lerp(1, SCALE_AT_GATES, ramp(covered, 0, 30));
  return { points, share: 1, at: whole.at((route.length + covered) / whole.length), scale };
}

/** Messages that share a path and have both arrived, or both not, are drawn as one. */
export function placeMessages(
  hops: readonly HopEvent[],
  routes: Routes,
  moment: MessageMoment,
): readonly PlacedMessage[] {
  const { us, pinned } = moment;
  const endOf = (part: string) => (part.startsWith('kube-') ? routes.topology.cardOf(part) : part);
  const podOf = (hop: HopEvent) => (hop.wire === 'cri' && moment.frame !== undefined ? hop.subject : '');
  const groups = groupBy(
    hops,
    (hop) => `${endOf(hop.from)} ${endOf(hop.to)} ${podOf(hop)} ${hop.dueAtUs <= us}`,
  );
  const placed = [...groups.values()].flatMap((group): readonly PlacedMessage[] => {
    const hop = group.find(({ id }) => pinned.includes(id)) ?? (group[0] as HopEvent);
    const position = positionOf(hop, routes, moment);
    if (position === undefined) return [];

    return [{ ...position, hop, count: group.length, hasArrived: hop.dueAtUs <= us }];
  });
  const rank = ({ hop, hasArrived }: PlacedMessage) => (pinned.includes(hop.id) ? 2 : Number(!hasArrived));
  // The last is drawn on top.
  return placed.sort((a, b) => rank(a) - rank(b)).slice(-MESSAGES_MAX);
}
