/** The map of a cluster as a frame. A light changes colours and adds lines, but moves nothing. */
import { row } from '../../diagram/box.ts';
import { type Frame, mix } from '../../diagram/frame.ts';
import { inflate, point, type Rect } from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, icon, QUIET, surface, word } from '../../shapes/basics.ts';
import type { Canvas } from '../canvas-size.ts';
import { drawApiserver, drawEtcd } from './control-plane.ts';
import { drawCorner, needsPanel } from './corner.ts';
import { PURPOSES, ZONE } from './look.ts';
import type { MapPose, StationId } from './map-pose.ts';
import { drawNodes } from './nodes.ts';
import { drawNumbers } from './numbers.ts';
import { Painter } from './painter.ts';
import { type Heading, isStackedOn, type Plan } from './plan.ts';
import { cardPlaceOf, hasFreeTail, panelPlaceOf } from './room.ts';
import { stackedPlanOf } from './stacked-plan.ts';
import { drawStation, outlineBox, siteOf } from './stations.ts';
import './texts.ts';
import { widePlanOf } from './wide-plan.ts';
import { drawLines, SHARES } from './wires.ts';

/** The IDs of the items that keep room for the page's controls. */
export const CARD_ID = 'card';
/** What the card's tail points at. */
export const POINTED_ID = 'pointed';
export const CORNER_ID = 'corner';

/** On a phone, the load balancer lies on kube-apiserver's edge, so it is painted after it. */
const LAST: StationId = 'load-balancer';

function drawHeading({ text, at, side, group }: Heading, painter: Painter): void {
  const { pose, plan } = painter;
  const id = `heading ${text}`;
  if (group !== undefined) {
    if (!group.stations.some((one) => painter.isDrawn(one) && !painter.lightOn(one).isDim)) return;
    const { colour, icon: name } = PURPOSES[group.purpose];
    const [usual = 0, drawn = 0] = [
      group.stations[0],
      group.stations.find((one) => painter.isDrawn(one)),
    ].map((one) => one && plan.stations[one].x);
    return painter.label(
      row({ id, gap: 5 }, icon(name, 15, colour), bold(painter.say(text), 15, colour)),
      point(at.x + drawn - usual, at.y),
      0,
    );
  }
  if (text === 'outside' && !painter.isBuilt('users')) return;
  const hasAddOns = pose.nodes.some(({ addOns }) => addOns.length > 0) && painter.isBuilt('dashboard');
  if (text === 'addOns' && (pose.light !== undefined || !hasAddOns)) return;
  const content = text === 'plane' ? pose.planeTitle : painter.say(text);
  const box =
    text === 'addOns' ? word(content, 14, QUIET) : bold(content, plan.isCompact ? 13 : 17, 'var(--t2)');
  painter.label({ ...box, id }, at, SHARES[side]);
}

function drawStations(painter: Painter): void {
  const { pose, plan } = painter;
  const ids = Object.keys(plan.stations) as StationId[];
  for (const id of [...ids.filter((one) => one !== LAST), LAST]) {
    const station = pose.stations[id];
    if (station === undefined || painter.isCovered(plan.stations[id])) continue;
    const site = siteOf(painter, id, station);
    if (!painter.isBuilt(id)) {
      if (id !== 'cloud-load-balancer') painter.put(outlineBox(site, painter), site.area);
      continue;
    }
    if (id === pose.subject && !painter.isFirstStep) {
      const paint = surface(mix(ZONE, site.accent, 0.45), { radius: id === 'users' ? 40 : 17 });
      painter.put(row({ id: `${id} halo`, paint }), inflate(site.area, plan.isCompact ? 2 : 5));
    }
    (id === 'apiserver' ? drawApiserver : id === 'etcd' ? drawEtcd : drawStation)(site, painter);
  }
}

function paint(pose: MapPose, plan: Plan, t: Translate, room?: Rect): Painter {
  const painter = new Painter(pose, plan, t, room);
  for (const [i, zone] of plan.zones.entries())
    painter.put(row({ id: `zone ${i}`, paint: surface(ZONE, { radius: 17 }) }), zone);
  for (const heading of plan.headings) drawHeading(heading, painter);
  const foldedCount = drawNodes(painter);
  drawStations(painter);
  drawLines(painter, foldedCount);
  drawCorner(painter);
  drawNumbers(painter);
  return painter;
}

const placeOf = ({ items, pose: { subject } }: Painter): Rect | undefined =>
  subject === undefined
    ? undefined
    : items.find(({ id, target }) => id === subject || target?.id === subject)?.rect;

export function mapFrameOf(pose: MapPose, canvas: Canvas, t: Translate): Frame {
  const plan = (isStackedOn(canvas) ? stackedPlanOf : widePlanOf)(pose, canvas);
  const whole = paint(pose, plan, t);
  const place = placeOf(whole);
  const room = pose.hasCard ? cardPlaceOf(whole, place) : needsPanel(whole) && panelPlaceOf(whole);
  const painter = room ? paint(pose, plan, t, room) : whole;
  if (room && pose.hasCard) {
    painter.put(row({ id: CARD_ID }), room);
    if (place && hasFreeTail(whole, room, place)) painter.put(row({ id: POINTED_ID }), place);
  }
  const { items, wires, labels, cargo } = painter;
  return { size: plan.size, items, wires, labels, cargo, zoom: { level: 1, place } };
}
