/** How requests reach a Service's Pods: through its ClusterIP, a node port or a load balancer. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import { allOf, type Evidence, inferred } from '../../../../protocol/evidence.ts';
import { bottomOf, centreOf, lerpPoint, type Point, point, rightOf } from '../../../diagram/geometry.ts';
import { balancerTargetsAt } from '../../../cluster-model/traffic/cloud-balancer.ts';
import { spanOf } from '../../../shapes/timing.ts';
import { bold, centred, failureMark, GROUND, INK, QUIET, surface, TONES } from '../../../shapes/basics.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { specOf } from '../../../story/poses/fields.ts';
import { defineForm } from '../../declare.ts';
import { connect } from '../../parts/connect.ts';
import { envelope, ON_AMBER, statusBox } from '../../parts/marks.ts';
import { PACKET_COLOUR } from '../../parts/traffic.ts';
import { declaration } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import type { Picture } from './boxes.ts';
import { readyEndpointsOf } from './entrance.ts';
import { isStacked, placeBoxes } from './layout.ts';
import type { Stop, TracedRequest } from '../outcomes.ts';
import { type Path, Paths } from './paths.ts';
import { planOf } from './plan.ts';
import { replacementOf } from './replacement.ts';
import { GONE_ID, rowsOf, withReplaced } from './rows.ts';
import { drawWaysIn, nodePortEvidenceOf } from './ways-in.ts';

const PACKETS_MAX = 14;

interface Stage {
  readonly sketch: Sketch;
  readonly picture: Picture;
  readonly paths: Paths;
}

type Trail = readonly [id: string, path: Path, evidence: Evidence, verb: string, at?: Point];

/** The middle of its longest horizontal part. */
function middleOf(path: Path): Point {
  const parts = path.slice(1).map((to, i) => [path[i] ?? to, to] as const);
  const [[from, to]] = parts.toSorted(([a, b], [c, d]) => Math.abs(c.x - d.x) - Math.abs(a.x - b.x)) as [
    [Point, Point],
  ];
  return lerpPoint(from, to, 0.5);
}

function drawTrails({ sketch }: Stage, trails: readonly Trail[]): void {
  for (const [index, [id, path, evidence, verb, at = middleOf(path)]] of trails.entries())
    sketch.trail(id, path, {
      index,
      count: trails.length,
      colour: PACKET_COLOUR,
      at,
      evidence,
      verb: isStacked(sketch) ? '' : verb,
    });
}

function callTrail({ picture, paths }: Stage, id: string, { entry: caller, evidence }: TracedRequest): Trail {
  const path = paths.call(caller);
  const at = point((paths.podOf(caller).x + paths.laneX) / 2, path[2]?.y ?? 0);
  return [id, path, evidence, picture.reading.t('entrance.call'), at];
}

/** The arrow is short, so a label with a verb goes above it. */
function balancerTrail({ sketch, picture, paths }: Stage, id: string, evidence: Evidence): Trail {
  const path = paths.toBalancer();
  const { x, y } = middleOf(path);
  return [
    id,
    path,
    evidence,
    picture.reading.t('entrance.call'),
    point(x, y - (isStacked(sketch) ? 0 : sketch.scale.subject * 1.2)),
  ];
}

function drawCross({ sketch }: Stage, id: string, { x, y }: Point, cue = 0.4): void {
  if (sketch.labels.every((label) => label.id !== id))
    sketch.label(id, { ...failureMark(sketch.scale.subject * 1.2), cue }, point(x + 2, y), ANCHORS.left);
}

function drawFailure(stage: Stage, request: TracedRequest): void {
  const { failedAt, end } = request;
  if (failedAt === undefined) return;
  const at =
    failedAt === end && stage.paths.isForwarded(request)
      ? stage.paths.podOf(end)
      : stage.paths.portOf(failedAt.node);
  drawCross(stage, `failure:${Math.round(at.x)}:${Math.round(at.y)}`, at, 0.6);
}

function drawQuestion({ sketch }: Stage, path: Path, id = 'question', at = middleOf(path)): void {
  const size = sketch.scale.subject * 1.7;
  const paint = surface(GROUND, { stroke: INK, strokeWidth: 2, radius: size });
  sketch.wire(id, path, {
    colour: 'var(--t2)',
    width: 3,
    evidence: inferred('supposed'),
    span: spanOf(0, 1),
  });
  sketch.label(id, centred({ width: size, height: size, paint, cue: 0.5 }, bold('?', size * 0.65)), at);
}

/** The first Pod that could call the Service, because it is not behind it. */
function callerOf(
  { rows, endpoints }: Picture,
  isWanted: (key: string) => boolean = () => true,
): Stop | undefined {
  return rows
    .flatMap(({ name, slots }) =>
      slots.flatMap(({ pod, isGone }) => (pod && !isGone ? { node: name, pod: pod.key } : [])),
    )
    .find(({ pod }) => isWanted(pod) && endpoints.every((one) => one.pod !== pod));
}

/** What is there without any request. */
function drawFixedWires(stage: Stage): void {
  const { sketch, picture, paths } = stage;
  const { rows, service, nodePort, externalIp, colour, reading } = picture;
  const { cluster } = reading;
  const targets = externalIp === '' ? [] : balancerTargetsAt(reading.trace, reading.us);
  const healthy = picture.hasAddresses ? { colour: PACKET_COLOUR, width: 3 } : { colour, isHeadless: true };
  for (const { name, nodes, isOff, proxyFault, write } of rows) {
    const [node = ''] = nodes;
    const own = targets.filter((target) => nodes.includes(target.node));
    const isDown = own.every(({ isHealthy }) => !isHealthy);
    const evidence =
      service &&
      allOf(cluster.evidenceOf(service.key), ...own.map((one) => cluster.evidenceOf(`nodes/${one.node}`)));
    if (service && nodePort > 0)
      sketch.wire(`opens:${name}`, paths.portToRules(node), {
        colour: isOff ? QUIET : colour,
        width: 3,
        span: [0.4, 0.5],
      });
    if (own.length > 0)
      sketch.wire(
        `balances:${name}`,
        paths.fromBalancer(node),
        isDown
          ? { colour: TONES.bad, isDotted: true, width: 3 }
          : { ...healthy, evidence, span: [0.4, 0.55] },
      );
    if (own.length > 0 && isDown) drawCross(stage, `unhealthy:${name}`, paths.portOf(node));
    if (service && proxyFault === '')
      connect(sketch, `proxy:${name}`, `rules:${name}`, { id: `writes:${name}`, evidence: write, width: 2 });
  }
}

/** Without a Service, the clients would have to know each Pod's address. */
function drawPodCalls(stage: Stage): void {
  const { rows, reading } = stage.picture;
  for (const { pod, isGone } of rows.flatMap(({ slots }) => slots)) {
    if (!pod || isGone || !reading.subjects.includes(pod.key)) continue;
    const end = stage.paths.podOf({ node: '', pod: pod.key });
    const at = point(
      end.x + stage.sketch.scale.subject * (stage.picture.replacement && !isStacked(stage.sketch) ? 8 : 4),
      end.y,
    );
    drawQuestion(stage, stage.paths.direct(end), `asks:${pod.key}`, at);
  }
}

/** The Pod's address has changed, and the Service's has not. */
function drawReplacement({ sketch, picture, paths }: Stage): void {
  const {
    replacement,
    service,
    rows,
    reading: { t, cluster },
  } = picture;
  const [old, next] = [GONE_ID, podId(replacement?.by ?? '')].map(
    (id) => sketch.items.find((item) => item.id === id)?.rect,
  );
  if (!replacement || !old || !next || isStacked(sketch)) return;
  const { label, subject } = sketch.scale;
  const tag = (content: string) =>
    centred(
      { padding: [1, 7], cue: 0.6, paint: surface('var(--barrier)', { radius: label }) },
      bold(content, label, ON_AMBER),
    );
  const [from, to] = [centreOf(old).y, centreOf(next).y];
  const deleted = statusBox({ text: t('entrance.deleted'), tone: 'bad' }, sketch.scale);
  sketch.label('replaced:old', deleted, point(rightOf(old) + (service ? 4 : subject), from), ANCHORS.left);
  sketch.label('replaced:new', tag(t('entrance.newIp')), point(rightOf(next) + subject, to + 6), [0, 0]);
  if (service) {
    const node = rows.find(({ slots }) => slots.some(({ pod }) => pod?.key === replacement?.by))?.name ?? '';
    const rules = sketch.rectOf(`rules:${paths.rowOf(node)}`);
    const balancer = sketch.items.find(({ id }) => id === 'balancer')?.rect;
    if (balancer) {
      const at = point(centreOf(balancer).x, bottomOf(balancer) + 4);
      sketch.label('replaced:external', tag(t('entrance.sameIp')), at, ANCHORS.top);
    }
    return sketch.label(
      'replaced:same',
      tag(t('entrance.sameIp')),
      point(centreOf(rules).x, bottomOf(rules)),
    );
  }
  const x = Math.min(old.x, next.x) - subject * 1.4;
  const way = [point(old.x, from), point(x, from), point(x, to), point(next.x, to)];
  const evidence = allOf(replacement.evidence, cluster.evidenceOf(replacement.by));
  sketch.wire('replaced', way, { colour: INK, width: 2.5, evidence });
  sketch.label(
    'replaced',
    { ...bold(t('entrance.replaced'), subject), evidence },
    point(x - 8, (from + to) / 2),
    ANCHORS.right,
  );
}

/** Without a node port, the clients outside get nowhere. */
function drawDeadEnd(stage: Stage): void {
  const { sketch, picture, paths } = stage;
  // A step about the addresses shows only the paths that exist.
  if (picture.reading.keys.includes('addresses')) return;
  const { rows, reading } = picture;
  const [node = ''] = rows[isStacked(sketch) ? 0 : Math.floor((rows.length - 1) / 2)]?.nodes ?? [];
  const path = paths.direct(paths.portOf(node));
  sketch.wire('no-route', path, { colour: QUIET, width: 3, isDotted: true });
  drawCross(stage, 'no-route:end', paths.portOf(node));
  const { x, y } = middleOf(path);
  const text = bold(reading.t('entrance.noRoute'), sketch.scale.subject, 'var(--t2)');
  sketch.label('no-route:text', text, point(x, y + 8), ANCHORS.top);
}

/** From each node's rules to each ready Pod. */
function drawAddresses(stage: Stage): void {
  const { sketch, picture, paths } = stage;
  const { rows, service, rules, nodePort, externalIp, colour, reading } = picture;
  const nodes = rows.flatMap((one) => (one.isOff ? [] : one.nodes.slice(0, 1)));
  if (!service?.clusterIP || !rules || nodes[0] === undefined) return;
  const isLocal = specOf(reading.cluster.get(service.key)).externalTrafficPolicy === 'Local';
  for (const node of nodes) {
    const ends = readyEndpointsOf(picture).filter(
      (end) => !isLocal || paths.rowOf(end.node) === paths.rowOf(node),
    );
    for (const [y, same] of groupBy(ends, (one) => paths.podOf(one).y))
      sketch.wire(`way:${node}:${y}`, paths.forward(node, same[0] as Stop), {
        width: 3,
        evidence: allOf(rules, ...same.map(({ pod }) => reading.cluster.evidenceOf(pod))),
        colour: externalIp === '' ? colour : PACKET_COLOUR,
        span: spanOf(1, 2),
      });
  }
  if (externalIp !== '')
    return drawWaysIn(sketch, picture, paths, callerOf(picture) ?? { node: nodes[0], pod: '' }, nodes[0]);
  if (nodePort === 0) return;
  for (const node of nodes)
    sketch.wire(`way:${node}`, paths.direct(paths.portOf(node)), {
      width: 3,
      evidence: nodePortEvidenceOf(picture, node),
      colour: PACKET_COLOUR,
      span: spanOf(0, 2),
    });
}

function drawReply({ sketch, picture }: Stage, { entry, outcome, failedAt }: TracedRequest): void {
  if (failedAt || isStacked(sketch)) return;
  const text =
    outcome === '200' ? '200 OK' : /^\d+$/.test(outcome) ? outcome : picture.reading.t('entrance.connected');
  const reply = { ...statusBox({ text, tone: 'good' }, sketch.scale), cue: 0.85 };
  const caller = sketch.items.find(({ id }) => id === (entry.pod === '' ? 'users' : podId(entry.pod)))?.rect;
  if (caller === undefined) return;
  if (entry.pod === '')
    sketch.label('reply', reply, point(centreOf(caller).x, bottomOf(caller) + 6), ANCHORS.top);
  else sketch.label('reply', reply, point(caller.x - 6, caller.y), [1, 0]);
}

/** A request that fails may not reach a process, so no message names the Pod that it was sent to. */
const forwardingOf = ({ reading }: Picture, { way, end, failedAt }: TracedRequest): Evidence =>
  failedAt && end.pod !== '' ? allOf(way, reading.cluster.evidenceOf(end.pod)) : way;

function drawFollowed(stage: Stage, request: TracedRequest): void {
  const { sketch, picture, paths } = stage;
  const { entry, end, evidence } = request;
  const { t } = picture.reading;
  const [from, to] = [paths.nodeOf(entry.node), paths.podOf(end)];
  const edge =
    to.y < from.y
      ? from.y - sketch.scale.gap * (entry.pod === '' ? 1 : 5)
      : bottomOf(from) + sketch.scale.gap;
  const inbound = paths.inbound(entry.node);
  // A long verb stays clear of the ClusterIP's outline.
  const overhang = bold(t('entrance.forward'), sketch.scale.subject).width / 2 - sketch.scale.subject * 0.8;
  const trails: Trail[] = [];
  if (entry.pod !== '') trails.push(callTrail(stage, 'request:call', request));
  else if (picture.balancer === '')
    trails.push(['request:connect', inbound, evidence, t('entrance.connect', { address: picture.address })]);
  else
    trails.push(balancerTrail(stage, 'request:connect', evidence), [
      'request:balance',
      inbound,
      evidence,
      '',
      inbound[2] as Point,
    ]);
  if (paths.isForwarded(request))
    trails.push([
      'request:forward',
      paths.onward(request),
      forwardingOf(picture, request),
      t('entrance.forward'),
      point(paths.laneX - (isStacked(sketch) ? 0 : Math.max(0, overhang)), edge),
    ]);
  drawTrails(stage, trails);
  sketch.send(
    envelope('request:packet', PACKET_COLOUR, sketch.scale.subject),
    paths.whole(request),
    spanOf(0, 1),
  );
  drawFailure(stage, request);
  drawReply(stage, request);
}

/** A path is as wide as its share of the requests. */
function drawStream(stage: Stage): void {
  const { sketch, picture, paths } = stage;
  const { flows, stream, balancer } = picture;
  const total = flows.reduce((sum, { requests }) => sum + requests.length, 0);
  const legs = flows.flatMap(({ requests, ...request }) => {
    const sent = requests.map(({ evidence }) => evidence);
    const { entry, end } = request;
    const name = paths.rowOf(entry.node);
    return [
      ...(balancer === '' ? [] : [{ id: 'balancer', path: paths.toBalancer(), sources: sent }]),
      { id: name, path: paths.inbound(entry.node), sources: sent },
      ...(paths.isForwarded(request)
        ? [
            {
              id: `${name}:${paths.podOf(end).y}`,
              path: paths.forward(entry.node, end),
              sources: requests.map((one) => forwardingOf(picture, one)),
            },
          ]
        : []),
    ];
  });
  for (const [id, same] of groupBy(legs, (leg) => leg.id)) {
    const [first, ...others] = same.flatMap(({ sources }) => sources);
    const width = 2.5 + (4 * (others.length + 1)) / total;
    sketch.wire(`stream:${id}`, same[0]?.path ?? [], {
      colour: PACKET_COLOUR,
      width,
      evidence: first && allOf(first, ...others),
    });
  }
  const last = flows.length === 0 ? stream.at(-1) : undefined;
  if (last)
    sketch.wire('stream', paths.inbound(last.entry.node), { colour: QUIET, width: 3, isDotted: true });
  for (const flow of flows) drawFailure(stage, flow);
  const stride = Math.ceil(stream.length / PACKETS_MAX);
  for (const [i, request] of stream.entries()) {
    if (i % stride !== 0) continue;
    const start = 0.28 + (0.36 * i) / stream.length;
    const packet = envelope(`packet:${i}`, request.failedAt ? TONES.bad : PACKET_COLOUR, sketch.scale.label);
    sketch.send(packet, paths.whole(request), [start, start + 0.3]);
  }
}

/** A question asks about a call from the Pod among its subjects, or else to the node among them. */
function drawAskedCall(stage: Stage): void {
  const { picture, paths } = stage;
  const { subjects } = picture.reading;
  const caller = picture.service && callerOf(picture, (key) => subjects.includes(key));
  const node = picture.rows.find(({ name }) => subjects.includes(`nodes/${name}`))?.name;
  if (caller) drawQuestion(stage, paths.call(caller));
  else if (node !== undefined) drawQuestion(stage, paths.direct(paths.portOf(node)));
}

export const entranceForm = defineForm(declaration, (reading) => {
  const plan = planOf(reading);
  const { service, endpoints, hasTypes, hasAddresses, followed } = plan;
  const present = rowsOf(reading, plan);
  const replacement = replacementOf(
    reading,
    present.flatMap(({ slots }) => slots.flatMap(({ pod }) => pod?.key ?? [])),
  );
  const rows = replacement ? withReplaced(reading, present, replacement) : present;
  if (rows.length === 0) return undefined;
  const coloured =
    reading.cluster.get(endpoints[0]?.pod ?? plan.stream[0]?.end.pod ?? '') ??
    reading.cluster.get(service?.key ?? '');
  const picture: Picture = {
    ...plan,
    reading,
    rows,
    replacement,
    colour: coloured ? reading.cluster.colourOf(coloured) : QUIET,
    externalIp: plan.balancer || ((hasTypes || hasAddresses ? service?.balancers[0] : '') ?? ''),
  };
  return (sketch) => {
    placeBoxes(sketch, picture);
    const stage = { sketch, picture, paths: new Paths(sketch, picture) };
    drawFixedWires(stage);
    if (plan.nodePort === 0 && picture.externalIp === '') (service ? drawDeadEnd : drawPodCalls)(stage);
    if (service && reading.has('hide:outcome')) drawAskedCall(stage);
    else if (hasAddresses) drawAddresses(stage);
    else if (followed) drawFollowed(stage, followed);
    else drawStream(stage);
    drawReplacement(stage);
  };
});
