/** The components, the add-ons and the users. */
import { type Box, type BoxOptions, type Child, column, row } from '../../diagram/box.ts';
import { mix, type Surface } from '../../diagram/frame.ts';
import { bottomOf, centreOf, inflate, point, type Rect, rect } from '../../diagram/geometry.ts';
import { wrapText } from '../../diagram/measure-text.ts';
import { centred, icon, INK, QUIET, surface, TONES } from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import {
  band,
  DIM_FILL,
  DIM_INK,
  DIM_LINE,
  mono,
  ON_FILL,
  PAPER,
  plain,
  PURPOSES,
  strong,
  UNBUILT,
  ZONE,
} from './look.ts';
import type { Purpose, Station, StationId } from './map-pose.ts';
import type { Lighting, Painter } from './painter.ts';

/** A station with its place and its light. One with a fault is never dimmed. */
export interface Site extends Station, Omit<Lighting, 'colour'> {
  readonly id: StationId;
  readonly area: Rect;
  /** The colour of its light or its fault. */
  readonly accent: string;
}

export function siteOf(painter: Painter, id: StationId, station: Station): Site {
  const { colour, ...light } = painter.lightOn(id);
  const site = {
    ...station,
    ...light,
    isLit: light.isLit || painter.pose.subject === id,
    id,
    area: painter.plan.stations[id],
    accent: colour ?? painter.colour,
  };
  return station.fault === undefined
    ? site
    : { ...site, isLit: true, isDim: false, action: station.fault, accent: TONES.bad };
}

export const optionsOf = ({ id, target, evidence, cue }: Site, paint: Surface): BoxOptions => ({
  id,
  target,
  evidence,
  paint,
  ...(cue !== undefined && { cue }),
});

export const outlineOf = ({ isLit, isDim, accent, fault }: Site): Surface =>
  surface(isDim ? DIM_FILL : fault === undefined ? PAPER : mix(PAPER, accent, 0.1), {
    radius: 12,
    stroke: isLit ? accent : isDim ? DIM_LINE : 'var(--line3)',
    strokeWidth: isLit ? 2.5 : 1.4,
  });

/** Long names break where their documentation would. */
function nameLines({ id, title }: Site, isCompact: boolean): readonly string[] {
  if (id === 'controller-manager') return [isCompact ? 'controller' : 'kube-controller-', 'manager'];
  if (id === 'scheduler') return isCompact ? ['scheduler'] : ['kube-', 'scheduler'];
  return id === 'ingress' ? title.split(' ') : [title];
}

function nameOf(site: Site, { plan }: Painter, colour: string, size = 16): readonly Box[] {
  const width = site.area.width - (plan.isCompact ? 8 : 13);
  const compact = site.id === 'load-balancer' ? 13 : 14;
  return nameLines(site, plan.isCompact).map((line) =>
    site.isDim
      ? plain(line, width, DIM_INK, plan.isCompact ? compact : 16)
      : strong(line, width, plan.isCompact ? compact : size, colour),
  );
}

/** The place of a station that the tour has yet to add. */
export function outlineBox(site: Site, painter: Painter): Box {
  const isAwaited = painter.pose.awaited?.includes(site.id) === true;
  const names = isAwaited ? nameOf({ ...site, isDim: true }, painter, DIM_INK) : [];
  const paint =
    isAwaited && painter.isFirstStep ? { ...UNBUILT, fill: DIM_FILL, stroke: 'var(--line3)' } : UNBUILT;
  return centred({ id: `${site.id} outline`, paint }, ...names);
}

function footOf({ action, role, isDim, accent }: Site, width: number): Child {
  if (action !== undefined) return band(action, width, accent);
  return !isDim && role !== '' && row({ height: 22 }, plain(role, width, QUIET));
}

export const COMPONENT_ICONS: Partial<Readonly<Record<StationId, IconName>>> = {
  kubectl: 'client',
  karmada: 'system',
  'controller-manager': 'controllers',
  scheduler: 'scheduler',
  kubelet: 'kubelet',
  runtime: 'container',
  'kube-proxy': 'proxy',
  kibana: 'search',
  coredns: 'dns',
  ingress: 'balancer',
  'metrics-server': 'gauge',
  logstash: 'filter',
  elasticsearch: 'etcd',
  'load-balancer': 'balancer',
  'cloud-load-balancer': 'balancer',
  users: 'users',
};

const iconOf = ({ id, fault, isDim, isLit, accent }: Site, size: number, colour = PURPOSES.api.colour): Box =>
  icon(fault ? 'fault' : (COMPONENT_ICONS[id] ?? 'program'), size, isDim ? DIM_INK : isLit ? accent : colour);

function componentBox(site: Site, painter: Painter): Box {
  const { isCompact } = painter.plan;
  const outline = { ...outlineOf(site), isDashed: site.isDashed === true, radius: isCompact ? 8 : 12 };
  return centred(
    optionsOf(site, outline),
    !isCompact && iconOf(site, 18),
    ...nameOf(site, painter, INK, site.isLit && site.id !== 'controller-manager' ? 18 : 17),
    !isCompact && footOf(site, site.area.width - 8),
  );
}

export const ADD_ON_PURPOSES: Partial<Readonly<Record<StationId, Purpose>>> = {
  dashboard: 'api',
  prometheus: 'metrics',
  'metrics-server': 'metrics',
  filebeat: 'logs',
  logstash: 'logs',
  elasticsearch: 'logs',
  kibana: 'logs',
  ingress: 'traffic',
  coredns: 'traffic',
};

export const tagBox = (content: string, width: number): Box =>
  row({ padding: [0.5, 6], paint: surface(PAPER, { radius: 10 }) }, plain(content, width - 12, 'var(--t2)'));

function addOnBox(site: Site, painter: Painter, purpose: Purpose): Box {
  const { isDim, isLit, action, role, tag, area, fault } = site;
  const look = PURPOSES[purpose];
  const colour = fault === undefined && site.accent !== TONES.bad ? look.colour : site.accent;
  // One that is only a neighbour of the subject keeps its resting look.
  const isFilled = isLit && (action !== undefined || painter.pose.subject === site.id);
  const filling = action === undefined ? look.colour : colour;
  const fill = isFilled ? filling : isDim ? mix(ZONE, look.fill, 0.42) : look.fill;
  const [ink, width] = [isFilled ? ON_FILL : mix(look.colour, INK, 0.6), area.width - 8];
  const details =
    action === undefined
      ? [role !== '' && plain(role, width, ink), tag !== undefined && tagBox(tag, width)]
      : [plain(action, width, ink, 15)];
  return centred(
    {
      ...optionsOf(
        site,
        surface(fill, { radius: 8, ...(isLit && !isFilled && { stroke: look.colour, strokeWidth: 1.5 }) }),
      ),
      gap: 1,
    },
    column({ align: 'centre' }, ...nameOf(site, painter, ink)),
    ...(isDim || painter.plan.isCompact ? [] : details),
  );
}

/** An add-on that another purpose's layer only calls looks like the components that it calls. */
const isVisited = ({ isLit, fault }: Site, { pose: { light } }: Painter, purpose: Purpose): boolean =>
  isLit && !fault && light?.cargo !== undefined && light.colour !== PURPOSES[purpose].colour;

const visitedBox = (site: Site, painter: Painter): Box =>
  centred(
    optionsOf(site, outlineOf(site)),
    ...nameOf(site, painter, INK),
    !painter.plan.isCompact && footOf(site, site.area.width - 8),
  );

/** Kibana has no Pod in the model, so it is outlined like the other clients outside the cluster. */
const clientBox = (site: Site, painter: Painter): Box =>
  visitedBox(
    { ...site, action: undefined, role: site.action ?? site.role, accent: PURPOSES.logs.colour },
    painter,
  );

function podPaint({ colour = QUIET, isDim, isDashed, fault }: Site): Surface {
  if (fault !== undefined) return surface(PAPER, { radius: 8, stroke: TONES.bad, strokeWidth: 2 });
  if (isDashed !== true) return surface(isDim ? mix(ZONE, 'var(--line2)', 0.35) : colour, { radius: 8 });
  return surface(isDim ? DIM_FILL : PAPER, {
    radius: 8,
    stroke: isDim ? DIM_LINE : colour,
    strokeWidth: 2,
    isDashed,
  });
}

function podBox(site: Site, { plan }: Painter): Box {
  const { title, role, isDim, isDashed, fault, area } = site;
  const isHollow = isDashed === true || fault !== undefined;
  const ink = isDim ? QUIET : isHollow ? INK : ON_FILL;
  const status = fault ?? (isDim && !role.startsWith('×') ? '' : (site.action ?? role));
  return centred(
    optionsOf(site, podPaint(site)),
    mono(title, area.width - 6, plan.isCompact ? 15 : 20, ink),
    !plan.isCompact && status !== '' && plain(status, area.width - 4, fault ? TONES.bad : ink, 13),
  );
}

function drawKernel(site: Site, painter: Painter): void {
  const { area, isDim, action, role } = site;
  const { rules } = painter.plan;
  const width = rules ? rules.x - area.x - 30 : area.width;
  const roles = rules && !isDim ? wrapText(role, { size: 14 }, width * 0.8, 2) : [];
  const details =
    rules && action !== undefined
      ? [footOf(site, width - 36)]
      : roles.map((line) => plain(line, width, QUIET));
  painter.put(
    row(
      optionsOf(site, outlineOf(site)),
      centred(
        { width, gap: action ? 3 : 0 },
        ...nameOf(site, painter, INK, site.isLit ? 18 : 17),
        ...details,
      ),
    ),
    area,
  );
  if (rules === undefined) return;
  const colour = isDim ? DIM_LINE : PURPOSES.traffic.colour;
  const cell = (length: number, height: number) =>
    row({ width: length, height, paint: surface(colour, { radius: 1 }) });
  const table = centred(
    { id: 'rules', gap: 7, paint: surface(PAPER, { radius: 5, stroke: colour, strokeWidth: 1.6 }) },
    ...[1.6, 3.2, 1.6].map((height) => row({ gap: 4 }, cell(8, height), cell(13, height))),
  );
  painter.label({ ...table, width: rules.width, height: rules.height }, centreOf(rules));
}

function drawUsers(site: Site, painter: Painter): void {
  const { area, isDim, isLit, isDashed = false, action, role, accent, cue } = site;
  const colour = isLit && action !== undefined ? accent : PURPOSES.traffic.colour;
  const paint = surface(PAPER, { radius: 30, stroke: isDim ? DIM_LINE : colour, strokeWidth: 2.5, isDashed });
  if (painter.plan.isCompact)
    return painter.put(centred(optionsOf(site, paint), ...nameOf(site, painter, INK)), area);
  painter.put(centred(optionsOf(site, paint), icon('users', 26, isDim ? DIM_INK : colour)), area);
  const wider = { ...site, area: { ...area, width: 84 } };
  const name = centred(
    { id: 'users name', ...(cue !== undefined && { cue }) },
    ...nameOf(wider, painter, INK, 18),
    action === undefined ? role !== '' && !isDim && plain(role, 80, QUIET) : strong(action, 76, 15, colour),
  );
  painter.label(name, point(centreOf(area).x, bottomOf(area) + 3 + name.height / 2));
}

function boxOf(site: Site, painter: Painter): Box {
  const purpose = ADD_ON_PURPOSES[site.id];
  if (site.id === 'kibana') return clientBox(site, painter);
  if (purpose !== undefined)
    return isVisited(site, painter, purpose) ? visitedBox(site, painter) : addOnBox(site, painter, purpose);
  if (site.id === 'front' || site.id === 'back') return podBox(site, painter);
  if (site.id !== 'cloud-load-balancer') return componentBox(site, painter);
  return centred(optionsOf(site, outlineOf(site)), iconOf(site, 15));
}

export function drawStation(site: Site, painter: Painter): void {
  // On a phone, Kibana lies among the add-ons, in a notch of the nodes' zone.
  if (site.id === 'kibana' && painter.plan.isCompact) {
    const { x, y, height } = inflate(site.area, 7);
    painter.put(
      row({ id: 'notch', paint: surface('var(--bg)', { radius: 12 }) }),
      rect(x, y, painter.plan.size.width - x, height),
    );
  }
  if (site.id === 'kernel') drawKernel(site, painter);
  else if (site.id === 'users') drawUsers(site, painter);
  else painter.put(boxOf(site, painter), site.area);
}
