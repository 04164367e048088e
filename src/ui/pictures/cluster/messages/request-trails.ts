/** A request's way through the network, as the Evidence panel lists it. */
import { observed } from '../../../../protocol/evidence.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { mapElementOf } from '../../../cluster-model/components/map-element.ts';
import { arrange } from '../../../diagram/box.ts';
import type { Frame, Item } from '../../../diagram/frame.ts';
import { bottomOf, centreOf, overlaps, point, rect, rightOf } from '../../../diagram/geometry.ts';
import { cheapest, countHits, type Path, segmentsOf } from '../../../diagram/wiring.ts';
import { SMALL } from '../../../shapes/basics.ts';
import { verbLabel } from '../../../shapes/trail-label.ts';
import type { ClusterFrame } from '../layout/cluster-layout.ts';
import { drawMessageTrails } from './message-trails.ts';
import { isInsideCard, pathOf } from './messages.ts';

const COLOUR = 'var(--w-packet)';
const UNSENT_OPACITY = 0.45;
const LANE_INSET = 18;

export interface PathLeg {
  readonly hop: HopEvent;
  /** The same as its row's in the panel. */
  readonly number: number;
  /** The kernel that sends it has changed its destination. */
  readonly isTranslated: boolean;
}

/** Between a Pod and its node's kernel, around the other Pods and the node's programs. */
function pathInNode({ frame, routes }: ClusterFrame, hop: HopEvent): Path {
  const direct = pathOf(routes, hop);
  const isOutgoing = hop.from.startsWith('process/');
  const port = direct.at(isOutgoing ? -1 : 0);
  const pod = routes.find(mapElementOf(isOutgoing ? hop.from : hop.to));
  if (port === undefined || pod === undefined || rightOf(pod) > port.x) return direct;
  const [{ x, y }, laneX, below] = [centreOf(pod), port.x - LANE_INSET, bottomOf(pod) + 14];
  const others = frame.items.flatMap(({ target, rect: at }) =>
    target?.kind === 'pod' && !overlaps(at, pod) ? at : [],
  );
  const path = cheapest(
    [
      [point(laneX, y), point(rightOf(pod), y)],
      [point(laneX, below), point(x, below), point(x, bottomOf(pod))],
    ].map((end) => [port, point(laneX, port.y), ...end]),
    (one) => countHits(segmentsOf(one), others),
  );
  return isOutgoing ? path.toReversed() : path;
}

/** Inside the node whose kernel changes the destination, where the packet leaves it. */
function dnatLabel({ routes }: ClusterFrame, hop: HopEvent): readonly Item[] {
  const [port] = pathOf(routes, hop);
  // A phone's nodes have no free corner.
  if (port === undefined || !routes.hasWideLane) return [];
  const box = { ...verbLabel('DNAT', COLOUR, SMALL.label, observed(hop)), id: `dnat:${hop.id}` };
  return arrange(box, rect(port.x - box.width + 4, port.y - box.height / 2 - 6, box.width, box.height));
}

/** The first `sentCount` of the messages have been sent, and the others are pale. */
export function drawRequestPath(
  drawn: ClusterFrame,
  all: readonly PathLeg[],
  sentCount: number,
): Pick<Frame, 'wires' | 'labels'> {
  const { routes } = drawn;
  const legs = all
    .map((leg, i) => ({
      ...leg,
      opacity: i < sentCount ? 1 : UNSENT_OPACITY,
      path: isInsideCard(routes, leg.hop) ? pathInNode(drawn, leg.hop) : pathOf(routes, leg.hop),
    }))
    .filter(({ path }) => path.length > 1);
  const marks = legs.flatMap(({ hop, isTranslated }) => (isTranslated ? dnatLabel(drawn, hop) : []));
  const trails = drawMessageTrails(
    drawn,
    legs,
    COLOUR,
    marks.map((mark) => mark.rect),
  );
  return {
    wires: trails.map(({ wire }, i) => ({
      ...wire,
      opacity: legs[i]?.opacity ?? 1,
    })),
    labels: [...trails.flatMap(({ label }) => label), ...marks],
  };
}
