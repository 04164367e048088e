/** A Gateway and an HTTPRoute in their namespaces. The route attaches to the listener, or bounces off it. */
import { type Box, type Child, column, row, SPACER } from '../../../diagram/box.ts';
import { elbowBetween } from '../../../diagram/elbow.ts';
import {
  bottomOf,
  centreOf,
  lerpPoint,
  type Point,
  point,
  type Rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import type { Connection } from '../../../trace/traffic/connection.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  inkOf,
  LINE,
  paragraph,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { recordId, sheetSurface } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { defineForm } from '../../declare.ts';
import { lane } from '../../parts/layout.ts';
import { HIGHLIGHT, outcomeMark, statusBox } from '../../parts/marks.ts';
import { clientsPanel, FLOOR, floorTitle, standsFor } from '../../parts/panels.ts';
import { fieldRow, paper, servicePaper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import {
  type Gateway,
  type GatewayClass,
  proxyOf,
  type Route,
  routeOf,
  type RouteRule,
  ROUTES,
} from '../gateway-routes.ts';
import { recentRequestsOf, resultOf } from '../../parts/requests.ts';
import { drawAsked, drawInlet, PACKET_COLOUR, pile, repeated, sendStream } from '../../parts/traffic.ts';

const COLOUR = 'var(--w-http)';
const RULES_MAX = 3;
const BACKENDS_MAX = 2;
const CLASSES = 'gatewayclasses.gateway.networking.k8s.io';

const nameIn = (key: string): string => key.split('/').at(-1) ?? '';
const namespaceIn = (key: string): string => key.split('/')[1] ?? '';
const isAttached = (route: Route | undefined): boolean => route?.accepted?.status === 'True';

function gatewayPaper(reading: Reading, { metadata, spec }: Gateway, scale: Scale): Box {
  const { key, trace, sinceUs, t } = reading;
  const fromOf = (listeners: Gateway['spec']['listeners'] = []) =>
    listeners[0]?.allowedRoutes?.namespaces?.from ?? 'Same';
  const before = trace.objectAt(key, sinceUs)?.object as Gateway | undefined;
  const [from, was] = [fromOf(spec.listeners), fromOf(before?.spec.listeners)];
  const allowed = { ...plain('from', from), ...(from !== was && { look: 'stamp' as const }) };
  return paper(
    { key, kind: 'Gateway', name: metadata.name ?? '', colour: COLOUR },
    scale,
    column(
      {
        id: 'listener',
        gap: scale.gap / 2,
        padding: scale.gap,
        width: scale.subject * 8,
        paint: surface(GROUND, { stroke: COLOUR, strokeWidth: 2 }),
      },
      word(t('form.gateway.listener'), scale.label, 'var(--t2)'),
      code(
        spec.listeners
          .slice(0, 1)
          .map(({ protocol, port }) => `${protocol} :${port}`)
          .join(),
        scale.subject,
      ),
      !reading.has('hide:allowedRoutes') &&
        column(
          reading.has('with:allowedRoutes') ? { paint: HIGHLIGHT } : {},
          bold('allowedRoutes', scale.label),
          fieldRow(allowed, COLOUR, scale),
        ),
    ),
  );
}

const classPaper = (key: string, controller: string, { scale, isNarrow }: Sketch): Box =>
  paper(
    { key, kind: 'GatewayClass', name: nameIn(key), colour: COLOUR },
    scale,
    !isNarrow &&
      column(
        {},
        word('controllerName', scale.label, 'var(--t2)'),
        ...controller.split(/(?<=\/)/, 2).map((part) => code(elide(part, 16), scale.label)),
      ),
  );

const ruleBox = ({ path, conditions, isNew, isMatched, backends }: RouteRule, i: number, scale: Scale): Box =>
  column(
    {
      id: `rule:${i}`,
      padding: [scale.gap / 2, scale.gap],
      paint: surface(isNew ? HIGHLIGHT.fill : tint(PACKET_COLOUR, isMatched ? 0.16 : 0), {
        stroke: isMatched ? PACKET_COLOUR : LINE,
        strokeWidth: isMatched ? 3 : 2,
      }),
    },
    code(elide(`path ${path}`, 18), scale.subject),
    conditions !== '' && code(elide(`+ ${conditions}`, 18), scale.subject),
    ...backends
      .slice(0, BACKENDS_MAX)
      .map(({ key, weight }) =>
        row(
          { id: `backend:${i}:${key}`, gap: scale.gap },
          code(elide(nameIn(key), 14), scale.label),
          SPACER,
          backends.length > 1 && word(`weight ${weight}`, scale.label, 'var(--t2)'),
        ),
      ),
  );

function routePaper(key: string, route: Route | undefined, scale: Scale, t: Translate): Box {
  const { accepted, rules = [] } = route ?? {};
  const record = paper(
    { key, kind: 'HTTPRoute', name: nameIn(key), colour: COLOUR, isAbsent: route === undefined },
    scale,
    ...rules.slice(0, RULES_MAX).map((rule, i) => ruleBox(rule, i, scale)),
    route === undefined && word(t('form.gateway.absent'), scale.label, 'var(--t2)'),
    accepted && {
      ...statusBox({ text: accepted.reason ?? '', tone: isAttached(route) ? 'good' : 'bad' }, scale),
      cue: 0.7,
    },
  );
  return {
    ...record,
    target: record.target ?? standsFor(key),
    width: Math.max(record.width, scale.subject * 11),
  };
}

/** Each Service once, with the requests that the matched rule has sent to it. */
function servicesOf({ cluster }: Reading, route: Route | undefined) {
  const backends = (route?.rules ?? []).flatMap((rule) => rule.backends);
  return [...new Set(backends.map(({ key }) => key))].slice(0, BACKENDS_MAX).map((key) => {
    const service = cluster.get(key);
    const count = backends.reduce((sum, one) => sum + (one.key === key ? one.count : 0), 0);
    return { key, count, colour: service ? cluster.colourOf(service) : QUIET };
  });
}

type Services = ReturnType<typeof servicesOf>;

function servicesBox(services: Services, hasCounts: boolean, { scale, isNarrow }: Sketch, t: Translate): Box {
  return column(
    { gap: scale.padding, justify: 'centre', width: scale.subject * 7 },
    ...services.map(({ key, colour, count }) =>
      centred(
        { gap: scale.gap / 2 },
        servicePaper(
          key,
          colour,
          scale,
          hasCounts
            ? {
                ...bold(
                  t('form.routing.requests', { n: count }),
                  scale.label,
                  count > 0 ? inkOf(colour) : QUIET,
                ),
                cue: 0.8,
              }
            : row({}),
        ),
        !isNarrow && pile(repeated(colour, count), 16, 7, scale.subject * 0.44),
      ),
    ),
  );
}

function linkOf(sketch: Sketch, route: string, gateway: string): readonly [Point, Point] {
  const [from, to] = [sketch.rectOf(recordId(route)), sketch.rectOf(recordId(gateway))];
  const { x, y } = centreOf(sketch.isNarrow ? from : to);
  return sketch.isNarrow
    ? [point(x, from.y), point(x, bottomOf(to))]
    : [point(rightOf(from), y), point(to.x, y)];
}

function drawAttachment(sketch: Sketch, route: Route, gateway: string): readonly Point[] {
  const { scale, isNarrow } = sketch;
  const [start, end] = linkOf(sketch, route.key, gateway);
  const { x, y } = start;
  const isOk = isAttached(route);
  const colour = route.accepted ? TONES[isOk ? 'good' : 'bad'] : QUIET;
  const [middle, away] = [lerpPoint(start, end, 0.42), scale.subject * 1.3];
  const turn = lerpPoint(start, end, 0.74);
  const bounce = [start, turn, point(turn.x, y + away), point(start.x, y + away)];
  if (isOk)
    sketch.wire('attached', [start, end], {
      colour: tint(colour, 0.6),
      width: scale.subject * 0.9,
      span: [0.3, 0.6],
    });
  else
    sketch.wire('parent', route.accepted && !isNarrow ? bounce : [start, end], {
      colour,
      width: 4,
      hasArrow: true,
      span: [0.3, 0.7],
    });
  if (route.accepted && !isOk)
    sketch.send(
      row({
        id: 'bounces',
        width: scale.subject,
        height: scale.subject * 1.3,
        paint: sheetSurface(COLOUR, 0.4),
      }),
      [start, end, start],
      [0.3, 0.7],
    );
  if (route.accepted)
    sketch.label(
      `verdict:${isOk}`,
      { ...outcomeMark(isOk, scale.subject * 1.4), cue: 0.5 },
      lerpPoint(start, end, 0.92),
    );
  sketch.label(
    'refers',
    bold('parentRefs', scale.label, 'var(--t2)'),
    isNarrow ? point(x - scale.subject, middle.y) : point(middle.x, y - scale.subject * 0.7),
    isNarrow ? ANCHORS.right : ANCHORS.bottom,
  );
  return [end, start];
}

/** From each backend of a rule to its Service. The matched rule's pipes are as wide as their weights. */
function drawBackends(
  sketch: Sketch,
  { key: route, rules }: Route,
  services: Services,
  inlet: readonly Point[],
): void {
  const { subject } = sketch.scale;
  const from = sketch.rectOf(recordId(route));
  for (const [i, { backends, isMatched }] of rules.slice(0, RULES_MAX).entries())
    for (const { key, weight } of backends.slice(0, BACKENDS_MAX)) {
      const service = services.find((one) => one.key === key);
      if (service === undefined) continue;
      const [to, { y }] = [sketch.rectOf(recordId(key)), centreOf(sketch.rectOf(`backend:${i}:${key}`))];
      const x = (from.x + rightOf(to)) / 2;
      const points = [
        point(from.x, y),
        point(x, y),
        point(x, centreOf(to).y),
        point(rightOf(to), centreOf(to).y),
      ];
      const share = weight / Math.max(1, ...backends.map((one) => one.weight));
      const isUsed = isMatched && share > 0;
      sketch.wire(
        `pipe:${i}:${key}`,
        points,
        isUsed
          ? { colour: tint(service.colour, 0.6), width: Math.max(3, subject * 0.8 * share) }
          : { colour: QUIET, isDotted: true },
      );
      if (isUsed)
        sendStream(sketch, `packet:${key}`, [...inlet, ...points], service.colour, Math.ceil(3 * share));
    }
}

/** The picture's traffic passes through API objects, but real traffic does not. */
function drawProxyNote(sketch: Sketch, gateway: Rect, t: Translate): void {
  const { label, gap } = sketch.scale;
  const note = paragraph(t('form.gateway.proxy'), label, gateway.width, 'var(--t2)');
  if (!sketch.isNarrow) sketch.label('proxy', note, point(gateway.x, bottomOf(gateway) + gap), [0, 0]);
}

function drawRequests(sketch: Sketch, at: Rect, latest: Connection | undefined): readonly Point[] {
  const { isNarrow } = sketch;
  const inlet = isNarrow ? [] : drawInlet(sketch, at, latest);
  if (isNarrow)
    sketch.wire('requests', elbowBetween(sketch.rectOf('users'), sketch.rectOf('team:platform')), {
      colour: latest ? PACKET_COLOUR : QUIET,
      width: 3,
    });
  return inlet;
}

export const gatewayForm = defineForm(declaration, (reading) => {
  const { key, cluster, t, subjects } = reading;
  const gateway = cluster.index.get<Gateway>(key);
  if (gateway?.kind !== 'Gateway') return undefined;
  const route = routeOf(reading, gateway);
  const routeKey = route?.key ?? subjects.find((one) => one.startsWith(`${ROUTES}/`));
  const classKey = `${CLASSES}/${gateway.spec.gatewayClassName}`;
  const controller = reading.has('hide:class')
    ? undefined
    : cluster.index.get<GatewayClass>(classKey)?.spec.controllerName;
  const services = servicesOf(reading, route);
  const [latest] = recentRequestsOf(reading, 1);
  const { host = '', path = '', headers = [] } = proxyOf({ ...reading, has: () => false })?.latest ?? {};
  const lines = [
    host + path,
    ...headers.flatMap(([name, value]) => (/^x-/i.test(name) ? `${name}: ${value}` : [])),
  ];

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const floor = (team: 'platform' | 'application', owned: string, content: Child) =>
      column(
        { id: `team:${team}`, paint: FLOOR, padding: scale.padding, gap: scale.gap, grow: 1 },
        (isNarrow ? row : column)(
          { gap: isNarrow ? scale.padding : 0 },
          bold(t(`form.gateway.${team}`), scale.subject),
          floorTitle(namespaceIn(owned), scale, t),
        ),
        centred({ grow: 1, align: 'stretch' }, content),
      );
    const margin = row({ width: isNarrow ? 0 : scale.subject * 2.2 });
    const application =
      routeKey !== undefined &&
      floor(
        'application',
        routeKey,
        row(
          {},
          servicesBox(services, latest !== undefined, sketch, t),
          lane(scale.subject * (isNarrow ? 1 : 1.8)),
          routePaper(routeKey, route, scale, t),
          margin,
        ),
      );
    const platform = floor(
      'platform',
      key,
      row({ justify: isNarrow ? 'end' : 'centre' }, margin, gatewayPaper(reading, gateway, scale)),
    );
    const kind = controller !== undefined && classPaper(classKey, controller, sketch);
    const clients = clientsPanel(
      sketch,
      t,
      ...lines
        .filter(Boolean)
        .slice(0, isNarrow ? 2 : 3)
        .map((line) => code(elide(line, 16), scale.label)),
      latest && statusBox(resultOf(latest, t), scale),
    );
    sketch.fill(
      isNarrow
        ? column({ gap: scale.subject * 1.4 }, row({}, kind, SPACER, clients), platform, application)
        : row(
            { align: 'stretch', gap: scale.padding },
            application,
            platform,
            row({ width: scale.subject * 0.5 }),
            column(
              {},
              column({ grow: 1, height: scale.subject * 5 }, kind),
              clients,
              row({ grow: 1, height: scale.subject * 2.4 }),
            ),
          ),
    );
    const at = sketch.rectOf(recordId(key));
    const inlet = drawRequests(sketch, at, latest);
    if (kind && !isNarrow) {
      const [to, x] = [sketch.rectOf(recordId(classKey)), rightOf(at) - scale.subject * 1.2];
      const { y } = centreOf(to);
      sketch.wire('class', [point(x, at.y), point(x, y), point(to.x, y)], { colour: COLOUR, hasArrow: true });
    }
    if (routeKey !== undefined && reading.has('with:attachment'))
      drawAsked(sketch, 'asked', linkOf(sketch, routeKey, key), COLOUR);
    if (latest) drawProxyNote(sketch, at, t);
    if (route) drawBackends(sketch, route, services, [...inlet, ...drawAttachment(sketch, route, key)]);
  };
});
