/** The whole path of the Pod in one picture, with a lane for each message. */
import { ease, ramp } from '../../diagram/easing.ts';
import { bottomOf, type Point, point, rightOf } from '../../diagram/geometry.ts';
import { routeThrough } from '../../diagram/route.ts';
import type { Frame, PlacedNode } from '../frame.ts';
import { HUB, PLACES, partsYOf } from '../layout.ts';
import { Fade } from '../shapes/basics.tsx';
import { Badge, Trail } from '../shapes/component.tsx';
import { runtimeBoxOf } from './node-card.tsx';
import { senderPlacesOf } from './write-path.tsx';

const TOP = bottomOf(PLACES.etcd) + 3;
const BOTTOM = PLACES.scheduler.y - 2;
const RUNNING = 'var(--st-ready)';
const LANE_GAP = 9;

/** A lane beside a node's wire. `side` is 1 or -1, and the two lanes do not cross. */
function laneTo({ wire }: PlacedNode, x: number, side: number): readonly Point[] {
  const [port, trunk, next] = wire as readonly [Point, Point, Point];
  const dx = next.y < port.y ? side * LANE_GAP : -side * LANE_GAP;
  const rest = wire
    .slice(3)
    .map((corner) =>
      point(corner.x + side * LANE_GAP * Number(corner !== wire.at(-1)), corner.y + side * LANE_GAP),
    );
  const y = HUB.y + 8 + side * 14;
  return [
    point(x, TOP),
    point(x, y),
    point(trunk.x + dx, y),
    point(trunk.x + dx, next.y + side * LANE_GAP),
    ...rest,
  ];
}

/** On the lane's vertical stretch if that passes the free space beside the scheduler, else near its start. */
function watchBadgeOf(node: PlacedNode): Point {
  const [, , , turn] = laneTo(node, 658, 1);
  return turn !== undefined && turn.y > 440 ? point(turn.x, 419) : point(658, 238);
}

export function Summary({ frame, node }: { readonly frame: Frame; readonly node: PlacedNode }) {
  const { timeline, colour, t } = frame;
  const lane = (number: number) => ramp(timeline.t('summary'), number * 0.11 - 0.03, number * 0.11 + 0.08);
  const badge = (number: number, tone = colour) => ({
    number,
    colour: tone,
    shown: ease(lane(number), 0.5, 1),
  });
  const { port, badge: first } = senderPlacesOf(frame);
  const isScheduled = timeline.latest('bind') !== undefined;
  return (
    <Fade opacity={timeline.during('summary', 0, 0.1)}>
      <Trail
        route={routeThrough([...port, point(574, HUB.y), point(574, TOP)])}
        share={(lane(1) * 3 + lane(2)) / 4}
        colour={colour}
      />
      <Badge at={first} {...badge(1)} />
      <Badge at={point(574, 279)} text={t('scene.trail.store')} side="left" {...badge(2)} />
      {isScheduled && (
        <>
          <Trail
            route={routeThrough([point(602, TOP), point(602, BOTTOM)])}
            share={lane(3)}
            colour={colour}
            isWatch
          />
          <Badge at={point(602, 419)} text="watch" side="left" {...badge(3)} />
          <Badge at={point(566, 523)} text={t('scene.trail.decide')} {...badge(4)} />
          <Trail
            route={routeThrough([point(HUB.x, BOTTOM), point(HUB.x, TOP)])}
            share={lane(5)}
            colour="var(--now)"
          />
          <Badge at={point(HUB.x, 377)} text={t('scene.trail.bind')} {...badge(5, 'var(--now)')} />
        </>
      )}
      <Trail route={routeThrough(laneTo(node, 658, 1))} share={lane(6)} colour={colour} isWatch />
      <Badge
        at={watchBadgeOf(node)}
        {...(watchBadgeOf(node).y > HUB.y ? { text: 'watch', side: 'left' } : {})}
        {...badge(6)}
      />
      <Badge
        at={point(rightOf(runtimeBoxOf(node.box)) + 32, partsYOf(node.box))}
        text={t('scene.trail.start')}
        {...badge(7)}
      />
      <Trail route={routeThrough(laneTo(node, 686, -1).toReversed())} share={lane(8)} colour={RUNNING} />
      <Badge at={point(686, 279)} text={t('scene.trail.status')} {...badge(8, RUNNING)} />
    </Fade>
  );
}
