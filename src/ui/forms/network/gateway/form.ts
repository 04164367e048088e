/**
 * A Gateway and an HTTPRoute in their namespaces. The route attaches to the listener, or bounces off it.
 * Traffic passes neither: the proxy sends it straight to the Pods.
 */
import type { Service } from '../../../../kube/types/service.ts';
import { allOf, counted, type Evidence, inferred } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER } from '../../../diagram/box.ts';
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
import {
  bold,
  centred,
  code,
  FLOOR,
  GROUND,
  LINE,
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
import { connect } from '../../parts/connect.ts';
import { moreLine } from '../../parts/fold.ts';
import { crossFlow, flow, lane } from '../../parts/layout.ts';
import { HIGHLIGHT, outcomeMark, statusBox } from '../../parts/marks.ts';
import { addonPanel, addonsAt, clientsPanel, floorTitle, standsFor } from '../../parts/panels.ts';
import { emptyBlock, formPodOf, podBlock } from '../../parts/pods.ts';
import { fieldRow, paper } from '../../parts/records.ts';
import { namespaceIn, selectedBy } from '../service.ts';
import { declaration, type Reading } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import {
  type Gateway,
  type GatewayClass,
  proxyEvidenceOf,
  proxyOf,
  type Route,
  routeOf,
  type RouteRule,
  ROUTES,
} from '../gateway-routes.ts';
import { recentRequestsOf, resultOf } from '../../parts/requests.ts';
import {
  drawAsked,
  drawInlet,
  drawSource,
  PACKET_COLOUR,
  pile,
  repeated,
  sendStream,
} from '../../parts/traffic.ts';

const COLOUR = 'var(--w-http)';
const RULES_MAX = 3;
const BACKENDS_MAX = 2;
const CLASSES = 'gatewayclasses.gateway.networking.k8s.io';

const nameIn = (key: string): string => key.split('/').at(-1) ?? '';
const isAttached = (route: Route | undefined): boolean => route?.accepted?.status === 'True';

function gatewayPaper(reading: Reading, { metadata, spec }: Gateway, scale: Scale): Box {
  const { key, trace, sinceUs, t } = reading;
  const fromOf = (listeners: Gateway['spec']['listeners'] = []) =>
    listeners[0]?.allowedRoutes?.namespaces?.from ?? 'Same';
  const before = trace.objectAt(key, sinceUs)?.object as Gateway | undefined;
  const [from, was] = [fromOf(spec.listeners), fromOf(before?.spec.listeners)];
  const allowed = { ...plain('from', from), ...(from !== was && { look: 'stamp' as const }) };
  return paper(
    {
      key,
      evidence: reading.cluster.evidenceOf(key),
      kind: 'Gateway',
      name: metadata.name ?? '',
      colour: COLOUR,
    },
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
    moreLine(spec.listeners.length - 1, scale, t),
  );
}

const classPaper = (key: string, evidence: Evidence, controller: string, { scale, isNarrow }: Sketch): Box =>
  paper(
    { key, evidence, kind: 'GatewayClass', name: nameIn(key), colour: COLOUR },
    scale,
    !isNarrow &&
      column(
        {},
        word('controllerName', scale.label, 'var(--t2)'),
        ...controller.split(/(?<=\/)/, 2).map((part) => code(elide(part, 16), scale.label)),
      ),
  );

/** With their indexes. The matched rule always has a place. */
const shownRules = (rules: readonly RouteRule[]) =>
  [...rules.entries()]
    .toSorted(([, a], [, b]) => Number(b.isMatched) - Number(a.isMatched))
    .slice(0, RULES_MAX)
    .toSorted(([a], [b]) => a - b);

const ruleBox = (
  { path, conditions, otherMatchCount, isNew, isMatched, backends }: RouteRule,
  i: number,
  scale: Scale,
  t: Translate,
): Box =>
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
    moreLine(otherMatchCount, scale, t, 'form.gateway.moreMatches'),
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
    moreLine(backends.length - BACKENDS_MAX, scale, t),
  );

function routePaper(key: string, route: Route | undefined, scale: Scale, { cluster, t }: Reading): Box {
  const { accepted, rules = [] } = route ?? {};
  const record = paper(
    {
      key,
      evidence: cluster.evidenceOf(key),
      kind: 'HTTPRoute',
      name: nameIn(key),
      colour: COLOUR,
      isAbsent: route === undefined,
    },
    scale,
    ...shownRules(rules).map(([i, rule]) => ruleBox(rule, i, scale, t)),
    moreLine(rules.length - RULES_MAX, scale, t, 'form.routing.moreRules'),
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

/** Each Service once, with its Pods and its part of the matched rule's requests. That rule's Services come first. */
function servicesOf(reading: Reading, rules: readonly RouteRule[]) {
  const matched = rules.find(({ isMatched }) => isMatched)?.backends ?? [];
  const keys = [...new Set(rules.flatMap(({ backends }) => backends.map(({ key }) => key)))];
  const first = [...new Set([...matched.map(({ key }) => key), ...keys])].slice(0, BACKENDS_MAX);
  const most = Math.max(1, ...matched.map(({ weight }) => weight));
  const shown = keys
    .filter((key) => first.includes(key))
    .map((key) => {
      const service = reading.cluster.index.get<Service>(key);
      const { count = 0, weight = 0 } = matched.find((one) => one.key === key) ?? {};
      return {
        key,
        evidence: reading.cluster.evidenceOf(key),
        count,
        proxy: proxyEvidenceOf(reading),
        share: weight / most,
        isAbsent: service === undefined,
        colour: service ? reading.cluster.colourOf(service) : QUIET,
        pods: (service ? selectedBy(reading, service) : []).map((pod) => formPodOf(pod, reading)),
      };
    });
  return { shown, otherCount: keys.length - shown.length };
}

type Backend = ReturnType<typeof servicesOf>['shown'][number];

/** One block stands for all of the Service's Pods. It is failing if one of them is. */
function backendBox(
  { key, evidence, colour, count, proxy, pods, isAbsent }: Backend,
  hasCount: boolean,
  sketch: Sketch,
  t: Translate,
): Box {
  const { scale, isNarrow } = sketch;
  const [id, name] = [`pods:${key}`, t('form.gateway.pods', { n: pods.length })];
  const pod =
    pods.find(({ state }) => state === 'failing') ?? pods.find(({ state }) => state === 'ready') ?? pods[0];
  const target = { kind: 'group', id, label: name, keys: pods.map((one) => one.key) } as const;
  const note = hasCount ? t('form.routing.requests', { n: count }) : '';
  return column(
    { gap: scale.gap },
    flow(
      sketch,
      { gap: scale.subject * 0.7, align: 'centre' },
      pod
        ? podBlock({ ...pod, name, app: '', isSubject: false }, scale, note, {
            id,
            target,
            evidence: hasCount && proxy ? allOf(counted(pods), proxy) : counted(pods),
            padding: [2, scale.gap],
            width: scale.label * 7,
          })
        : emptyBlock(id, t('form.noPod'), scale),
      paper({ key, evidence, kind: 'Service', name: nameIn(key), colour, isAbsent }, scale),
    ),
    !isNarrow && pile(repeated(colour, count), 24, 5, scale.subject * 0.44),
  );
}

function linkOf(sketch: Sketch, route: string, gateway: string): readonly [Point, Point] {
  const [from, to] = [sketch.rectOf(recordId(route)), sketch.rectOf(recordId(gateway))];
  const { x, y } = centreOf(sketch.isNarrow ? from : to);
  return sketch.isNarrow
    ? [point(x, from.y), point(x, bottomOf(to))]
    : [point(rightOf(from), y), point(to.x, y)];
}

function drawAttachment(sketch: Sketch, route: Route, { key: gateway, cluster }: Reading): void {
  const { scale, isNarrow } = sketch;
  const evidence = allOf(route.evidence, cluster.evidenceOf(gateway));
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
      evidence,
      isHeadless: true,
      span: [0.3, 0.6],
    });
  else
    sketch.wire('parent', route.accepted && !isNarrow ? bounce : [start, end], {
      colour,
      width: 4,
      evidence,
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
    { ...bold('parentRefs', scale.label, 'var(--t2)'), evidence },
    isNarrow
      ? point(x - scale.subject, sketch.rectOf('team:application').y - scale.subject * 0.7)
      : point(middle.x, y - scale.subject * 0.7),
    isNarrow ? ANCHORS.right : ANCHORS.bottom,
  );
}

/** From each backend of a rule to its Service. */
function drawReferences(
  sketch: Sketch,
  { key: route, rules, evidence }: Route,
  services: readonly Backend[],
): void {
  const from = sketch.rectOf(recordId(route));
  for (const [i, { backends }] of shownRules(rules))
    for (const { key } of backends.slice(0, BACKENDS_MAX)) {
      const { y } = centreOf(sketch.rectOf(`backend:${i}:${key}`));
      const [to, look] = [sketch.rectOf(recordId(key)), { colour: QUIET, isDotted: true }];
      const [x, end] = [from.x - sketch.scale.subject * 0.7, point(rightOf(to), centreOf(to).y)];
      const service = services.find((one) => one.key === key);
      if (service)
        sketch.wire(`refers:${i}:${key}`, [point(from.x, y), point(x, y), point(x, end.y), end], {
          ...look,
          evidence: allOf(evidence, service.evidence),
          isHeadless: true,
        });
    }
}

const pitchOf = ({ scale, isNarrow }: Sketch): number => scale.subject * (isNarrow ? 0.5 : 0.8);

function drawRouteLinks(
  sketch: Sketch,
  reading: Reading,
  routeKey: string | undefined,
  route: Route | undefined,
  services: readonly Backend[],
): void {
  const { key } = reading;
  if (routeKey !== undefined && reading.has('with:attachment'))
    drawAsked(sketch, 'asked', linkOf(sketch, routeKey, key), COLOUR);
  if (route === undefined) return;
  drawAttachment(sketch, route, reading);
  drawReferences(sketch, route, services);
}

/** From the proxy around the API objects to the Pods. A pipe is as wide as its weight. */
function drawPipes(sketch: Sketch, proxy: Rect, services: readonly Backend[], inlet: readonly Point[]): void {
  const [{ isNarrow, area }, pitch] = [sketch, pitchOf(sketch)];
  // The farthest Pods have the outer pipe, so that none cross.
  for (const [i, { key, evidence, colour, share, pods, proxy: weights }] of (isNarrow
    ? services.toReversed()
    : services
  ).entries()) {
    if (pods.length === 0) continue;
    connect(sketch, recordId(key), `pods:${key}`, {
      id: `selects:${key}`,
      colour: tint(colour, 0.35),
      width: pitch,
      evidence: allOf(evidence, ...pods.map((pod) => pod.evidence)),
      isHeadless: true,
    });
    if (share === 0) continue;
    const to = sketch.rectOf(`pods:${key}`);
    const [x, y] = [area.x + pitch * (i + 0.4), centreOf(proxy).y + (i - 0.5) * (isNarrow ? pitch : -pitch)];
    const points = [point(proxy.x, y), point(x, y), point(x, centreOf(to).y), point(to.x, centreOf(to).y)];
    sketch.wire(`pipe:${key}`, points, {
      colour: tint(colour, 0.6),
      width: Math.max(3, pitch * 0.8 * share),
      evidence: weights,
      isHeadless: true,
    });
    sendStream(sketch, `packet:${key}`, [...inlet, ...points], colour, Math.ceil(3 * share));
  }
}

/** The Gateway names its class, whose controller configures the proxy. */
function drawClass(
  sketch: Sketch,
  reading: Reading,
  classKey: string,
  isShown: boolean,
  proxy: string,
): void {
  const { key: gateway, cluster } = reading;
  const named = allOf(cluster.evidenceOf(gateway), cluster.evidenceOf(classKey));
  const state = proxyEvidenceOf(reading);
  drawSource(
    sketch,
    recordId(gateway),
    proxy,
    COLOUR,
    state ? allOf(named, state) : inferred('reader', [named]),
  );
  if (!isShown) return;
  const [from, to] = [sketch.rectOf(recordId(gateway)), sketch.rectOf(recordId(classKey))];
  const [x, { y }] = [rightOf(from) - sketch.scale.subject * 1.2, centreOf(to)];
  sketch.wire('class', [point(x, from.y), point(x, y), point(to.x, y)], { colour: COLOUR, evidence: named });
}

type Places = Record<'platform' | 'proxy' | 'clients', Box> & Record<'application' | 'kind', Child>;

/** The pipes run in a gutter on the left. */
function arrangement(sketch: Sketch, { application, platform, kind, proxy, clients }: Places): Box {
  const { subject, gap, padding } = sketch.scale;
  const gutter = row({ width: pitchOf(sketch) * 2 });
  if (sketch.isNarrow)
    return row(
      { align: 'stretch' },
      gutter,
      column(
        { gap: subject * 1.4, grow: 1 },
        row({}, proxy, lane(subject * 1.4, 0), clients),
        row({ gap, align: 'stretch' }, kind && centred({}, kind), platform),
        application,
      ),
    );
  // The proxy reaches past the clients' middle, so that the wire between them is straight.
  const height = Math.max(proxy.height, clients.height / 2 + 19);
  return row(
    { align: 'stretch' },
    gutter,
    application && column({ grow: 1, gap: gap * 2 }, application, row({ height })),
    row({ width: padding }),
    column(
      { grow: 1, gap: gap * 2 },
      platform,
      row({ justify: 'end' }, { ...proxy, height, justify: 'centre' }),
    ),
    row({ width: subject * 1.8 }),
    column({}, kind, SPACER, clients),
  );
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
  const { shown: services, otherCount } = servicesOf(reading, route?.rules ?? []);
  const [part] = addonsAt(reading, 'ingress');
  const [latest] = recentRequestsOf(reading, 1);
  const { host = '', path = '', headers = [] } = proxyOf({ ...reading, has: () => false })?.latest ?? {};
  const lines = [
    host + path,
    ...headers.flatMap(([name, value]) => (/^x-/i.test(name) ? `${name}: ${value}` : [])),
  ];

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const floor = (team: 'platform' | 'application', owned: string, content: Child, note?: Child) =>
      column(
        { id: `team:${team}`, paint: FLOOR, padding: scale.padding, gap: scale.gap, grow: 1 },
        crossFlow(
          sketch,
          { gap: isNarrow ? scale.padding : 0, align: isNarrow ? 'centre' : 'start' },
          bold(t(`form.gateway.${team}`), scale.subject),
          floorTitle(namespaceIn(owned), scale, t),
        ),
        centred({ grow: 1, align: 'stretch' }, content),
        note,
      );
    const margin = row({ width: isNarrow ? 0 : scale.subject * 2.2 });
    const application =
      routeKey !== undefined &&
      floor(
        'application',
        routeKey,
        row(
          {},
          column(
            { gap: scale.gap, width: scale.subject * 7 },
            ...services.map((one) => backendBox(one, latest !== undefined, sketch, t)),
            moreLine(otherCount, scale, t),
          ),
          lane(scale.subject * (isNarrow ? 1 : 1.8)),
          routePaper(routeKey, route, scale, reading),
          margin,
        ),
      );
    const kind =
      controller !== undefined && classPaper(classKey, cluster.evidenceOf(classKey), controller, sketch);
    const platform = floor(
      'platform',
      key,
      row({ justify: isNarrow ? 'end' : 'centre' }, margin, gatewayPaper(reading, gateway, scale)),
      moreLine(route?.otherCount ?? 0, scale, t, 'form.gateway.moreRoutes'),
    );
    const proxy = addonPanel(
      {
        id: 'ingress',
        symbol: 'balancer',
        name: t('form.routing.proxy'),
        part,
        evidence: proxyEvidenceOf(reading),
      },
      scale,
      t,
    );
    const clients = clientsPanel(
      sketch,
      t,
      ...lines
        .filter(Boolean)
        .slice(0, isNarrow ? 2 : 3)
        .map((line) => code(elide(line, 16), scale.label)),
      latest && statusBox(resultOf(latest, t), scale),
    );
    sketch.fill(arrangement(sketch, { application, platform, kind, proxy, clients }));
    const entry = sketch.rectOf(proxy.id ?? '');
    drawPipes(sketch, entry, services, drawInlet(sketch, entry, latest));
    if (!isNarrow && cluster.get(classKey))
      drawClass(sketch, reading, classKey, kind !== false, proxy.id ?? '');
    drawRouteLinks(sketch, reading, routeKey, route, services);
  };
});
