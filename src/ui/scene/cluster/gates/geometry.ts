/** kube-apiserver opened wide: its gates on one rail, which leads on to etcd. */
import {
  bottomOf,
  boundsOf,
  centreOf,
  type Point,
  point,
  type Rect,
  rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import { type Route, routeThrough } from '../../../diagram/route.ts';
import { HUB, PLACES } from '../../layout.ts';
import { GATES } from './passage.ts';

export const PANEL = rect(PLACES.apiserver.x, 218, 900, 360);
export const AREA: Rect = boundsOf([PLACES.client, PLACES.etcd, PANEL]);
export const NOTES_TOP = 468;

export const WINDOW = rect(PLACES.client.x, PLACES.etcd.y, 200, 148);
export const HEADLAMP = rect(centreOf(WINDOW).x - 68, HUB.y - 28, 136, 56);
export const TO_HEADLAMP = routeThrough([
  point(centreOf(WINDOW).x, bottomOf(WINDOW)),
  point(centreOf(WINDOW).x, HEADLAMP.y),
]);

const PITCH = 166;
const START = point(rightOf(PLACES.client), HUB.y);
const TURN_X = rightOf(PANEL) - 40;
const ETCD_Y = centreOf(PLACES.etcd).y;

export const gateAt = (index: number): Point => point(PANEL.x + 112 + index * PITCH, HUB.y);

export const RAIL = routeThrough(
  [START, point(TURN_X, HUB.y), point(TURN_X, ETCD_Y), point(rightOf(PLACES.etcd) + 4, ETCD_Y)],
  22,
);

/** kube-apiserver itself rejects a write that storage cannot take, so the mark is inside its panel. */
export const STORAGE_STOP = point(TURN_X, PANEL.y + 40);

export const shareOfGate = (index: number): number => (gateAt(index).x - START.x) / RAIL.length;

/** The inside view has no room beside the panel, so its client and etcd are low cards above it. */
export const CLIENT_ABOVE = rect(START.x - 16, ETCD_Y - 25, 364, 50);
export const ETCD_ABOVE = rect(rightOf(PLACES.etcd) - 150, CLIENT_ABOVE.y, 150, CLIENT_ABOVE.height);
export const FROM_CLIENT_ABOVE = routeThrough([point(START.x, bottomOf(CLIENT_ABOVE)), START]);

/** A response returns to below the client's card, or through Headlamp to the browser. */
export function returnRouteOf(fromX: number, client: 'kubectl' | 'browser' | 'above'): Route {
  const y = client === 'above' ? PANEL.y - 24 : bottomOf(PLACES.client) + 30;
  if (client === 'above')
    return routeThrough([point(fromX, HUB.y), point(fromX, y), point(START.x + 150, y)]);
  const { x } = centreOf(client === 'browser' ? WINDOW : PLACES.client);
  const up = client === 'browser' ? [point(x, bottomOf(WINDOW) - 4)] : [];
  return routeThrough([point(fromX, y), point(x, y), ...up]);
}

/** Where on the rail a request rests after passing this many stages. */
export const restingShareOf = (passed: number): number =>
  passed > GATES.length ? 1 - 90 / RAIL.length : shareOfGate(passed) - PITCH / 2 / RAIL.length;
