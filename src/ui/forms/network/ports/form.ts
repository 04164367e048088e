/** A Service's rule as a slot for one protocol and port, with a cable to a socket of each Pod. */
import { allOf, inferred, observed, stored } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, row } from '../../../diagram/box.ts';
import { elbowBetween } from '../../../diagram/elbow.ts';
import type { Surface } from '../../../diagram/frame.ts';
import { bottomOf, centreOf, type Point, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  INK,
  inkOf,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { nameOf } from '../../../story/poses/names.ts';
import { defineForm } from '../../declare.ts';
import { connect } from '../../parts/connect.ts';
import { moreLine } from '../../parts/fold.ts';
import { crossFlow, flow, lane } from '../../parts/layout.ts';
import { envelope, HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { kernelPanel } from '../../parts/panels.ts';
import { emptyBlock, morePods, podBlock } from '../../parts/pods.ts';
import { fieldRow, paper, servicePaper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { type Attempt, type PortMapping, portMappingOf, type Server } from './port-mapping.ts';
import { requestEvidence, resultOf } from '../../parts/requests.ts';
import { slicesOf } from '../service.ts';
import { drawCross, drawSource, PACKET_COLOUR, slicePaper } from '../../parts/traffic.ts';

const SENT = [0.3, 0.5] as const;
const FORWARDED = [0.55, 0.75] as const;

const outline = (stroke: string, more: Partial<Surface> = {}): Surface =>
  surface(GROUND, { stroke, strokeWidth: 3, radius: 10, ...more });

const colourOf = ({ outcome }: Attempt): string => (outcome === 'answered' ? PACKET_COLOUR : TONES.bad);

const socketId = (pod: string, port: number | undefined): string => `socket:${pod}:${port}`;

const socketBox = (
  id: string,
  name: string,
  value: string,
  paint: Surface,
  { subject, label, gap }: Scale,
): Box =>
  centred(
    { id, paint, padding: [2, gap], width: subject * 5.2, height: subject * 3.9 },
    word(name, label, 'var(--t2)'),
    code(
      elide(value, 10),
      subject * (value.length > 4 ? 1.25 : 1.8),
      paint.stroke === TONES.bad ? TONES.bad : INK,
    ),
  );

function serverBox(server: Server, height: number, sketch: Sketch, t: Translate): Box {
  const { scale, isNarrow } = sketch;
  const sockets = server.sockets.map(({ port, isOpen, evidence }) => ({
    evidence,
    ...socketBox(
      socketId(server.key, port),
      t(isOpen ? 'form.ports.listening' : 'form.ports.closed'),
      String(port),
      isOpen ? outline(server.colour) : outline(TONES.bad, { isDashed: true }),
      scale,
    ),
  }));
  return flow(
    sketch,
    {},
    crossFlow(
      sketch,
      { gap: scale.subject, justify: 'centre' },
      ...sockets,
      moreLine(server.otherSocketCount, scale, t),
    ),
    podBlock({ ...server, isSubject: false }, scale, server.address, {
      height: isNarrow ? 0 : height,
      width: scale.subject * 6.5,
    }),
  );
}

/** Without endpoints, the rule rejects what it matches. */
function ruleBox(
  reading: Reading,
  { port, targets, isTargetChanged, rules }: PortMapping,
  colour: string,
  scale: Scale,
): Box {
  const { t } = reading;
  const { protocol = 'TCP' } = port;
  const isPlain = reading.has('hide:targetPort');
  // A rule holds numbers, even if the Service names the port.
  const numbers = reading.has('hide:rules') ? '?' : targets.join();
  const [name, value] = isPlain ? [t('form.ports.rewrite'), 'DNAT'] : ['targetPort', numbers];
  const paint = outline(colour, isTargetChanged && numbers !== '?' ? { fill: HIGHLIGHT.fill } : {});
  const target = numbers
    ? socketBox('target', name, value, paint, scale)
    : socketBox('target', t('form.endpoints.none'), 'REJECT', outline(TONES.bad), scale);
  return row(
    {
      id: 'rule',
      evidence: rules,
      padding: [scale.subject * 1.3, scale.gap],
      paint: surface(tint(colour, 0.12), { radius: 12 }),
    },
    socketBox(
      'slot',
      isPlain ? t('form.ports.matches') : 'port',
      isPlain ? `${protocol} ${port.port}` : String(port.port),
      outline(colour),
      scale,
    ),
    lane(scale.subject * 1.6),
    { ...target, cue: 0.35 },
  );
}

const packetCard = (title: string, address: string, colour: string, scale: Scale, result?: Box): Box =>
  column(
    { padding: [3, scale.gap], paint: outline(colour, { strokeWidth: 2, radius: 6 }) },
    row(
      { gap: scale.gap },
      envelope(`icon:${title}:${address}`, colour, scale.label * 0.9),
      bold(title, scale.label, inkOf(colour)),
    ),
    code(address, scale.label),
    result && { ...result, cue: 0.8 },
  );

function sentCard(attempt: Attempt, scale: Scale, t: Translate): Box {
  const { protocol, destination } = attempt;
  const title = t('form.ports.to', { protocol: protocol === 'ICMP' ? 'ping (ICMP)' : protocol });
  return {
    ...packetCard(title, destination, colourOf(attempt), scale, statusBox(resultOf(attempt, t), scale)),
    cue: SENT[0],
    evidence: observed(attempt.first, attempt.answer),
  };
}

/** What a Pod declares, and the EndpointSlice if the step names it. */
function recordsOf(
  reading: Reading,
  { service, port, servers: [server] }: PortMapping,
  colour: string,
  scale: Scale,
): readonly Child[] {
  const slice = slicesOf(reading, service).find(({ key }) => reading.subjects.includes(key));
  const declared = server?.declared;
  const isNamed = declared?.name === port.targetPort;
  const field = (name: string, value: string | number, isMarked: boolean) => ({
    ...row({ padding: [0, 4] }, { ...fieldRow(plain(name, value), colour, scale), grow: 1 }),
    ...(isMarked && { paint: HIGHLIGHT }),
  });
  return [
    slice &&
      (reading.has('hide:endpoints')
        ? paper(
            {
              key: slice.key,
              evidence: stored(slice.key, slice.object),
              kind: 'EndpointSlice',
              name: nameOf(slice.object),
              colour,
            },
            scale,
            field(reading.t('form.ports.ready'), '?', true),
          )
        : slicePaper(slice, colour, scale, reading.t, true)),
    declared &&
      paper(
        { key: server.key, evidence: server.evidence, kind: 'Pod', name: server.name, colour },
        scale,
        field('containerPort', declared.containerPort, isNamed || reading.has('with:containerPort')),
        declared.name !== undefined && field(reading.t('form.ports.name'), declared.name, isNamed),
      ),
  ];
}

const remark = (text: string, { label }: Scale): Box =>
  row({ padding: [1, 6], paint: HIGHLIGHT, cue: 0.5 }, bold(text, label));

/** Straight down from one box to the middle of another. */
function dropOf(sketch: Sketch, upper: string, lower: string): readonly Point[] {
  const [from, to] = [sketch.rectOf(upper), sketch.rectOf(lower)];
  return [point(centreOf(to).x, bottomOf(from)), point(centreOf(to).x, to.y)];
}

function cableOf(sketch: Sketch, { key, target }: Server): readonly Point[] {
  const [from, to] = [sketch.rectOf('target'), sketch.rectOf(socketId(key, target))];
  const [start, end] = [centreOf(from), centreOf(to)];
  const [x, y] = [to.x - sketch.scale.subject * 1.4, to.y - sketch.scale.subject * 1.4];
  return sketch.isNarrow
    ? [point(start.x, bottomOf(from)), point(start.x, y), point(end.x, y), point(end.x, to.y)]
    : [point(rightOf(from), start.y), point(x, start.y), point(x, end.y), point(to.x, end.y)];
}

/** From the client to where the packet meets the rule, misses it, or reaches a Pod's own address. */
function wayOf(sketch: Sketch, { path, client, server }: Attempt): readonly Point[] {
  const [from, kernel, slot] = [sketch.rectOf(podId(client)), sketch.rectOf('kernel'), sketch.rectOf('slot')];
  const [{ x }, pod] = [centreOf(from), sketch.rectOf(podId(server))];
  const eth0 = point(centreOf(pod).x, bottomOf(pod) + sketch.scale.label * 1.6);
  if (sketch.isNarrow) {
    const edge = sketch.area.x + 2;
    return path === 'direct'
      ? [
          point(from.x, centreOf(from).y),
          point(edge, centreOf(from).y),
          point(edge, bottomOf(pod) + 16),
          point(centreOf(pod).x, bottomOf(pod) + 16),
          point(centreOf(pod).x, bottomOf(pod)),
        ]
      : [point(x, bottomOf(from)), point(x, kernel.y)];
  }
  const { y } = centreOf(sketch.rectOf(`lane:${path}`));
  if (path === 'rule') return [point(rightOf(from), y), point(slot.x, y)];
  const start = [point(x, bottomOf(from)), point(x, y)];
  return path === 'miss' ? [...start, point(centreOf(slot).x, y)] : [...start, point(eth0.x, y), eth0];
}

function drawAttempt(sketch: Sketch, attempt: Attempt, { servers }: PortMapping, t: Translate): void {
  const { scale, isNarrow } = sketch;
  const { path, first, outcome, protocol, newDestination } = attempt;
  const [id, way] = [`sent:${first.id}`, wayOf(sketch, attempt)];
  const look = { colour: colourOf(attempt), width: 4 };
  sketch.wire(id, way, { ...look, evidence: observed(first), span: SENT });
  sketch.label(id, sentCard(attempt, scale, t), centreOf(sketch.rectOf(`lane:${path}`)));
  const server = path === 'rule' ? servers.find(({ key }) => key === attempt.server) : undefined;
  const cable = server ? cableOf(sketch, server) : [];
  sketch.send(
    envelope(`packet:${first.id}`, PACKET_COLOUR, scale.label),
    [...way, ...cable],
    [SENT[0], FORWARDED[1]],
  );
  const rule = sketch.rectOf('rule');
  const isRejected = outcome === 'rejected' && path === 'rule' && !isNarrow;
  const end = isRejected
    ? point(rightOf(rule) + scale.subject, centreOf(rule).y)
    : ([...way, ...cable].at(-1) as Point);
  if (server) {
    // A closed port answers from the kernel, so no message names the Pod.
    const evidence = allOf(requestEvidence(attempt), server.evidence);
    const card = {
      ...packetCard(t('form.ports.rewritten'), newDestination, look.colour, scale),
      cue: FORWARDED[0],
      evidence,
    };
    sketch.wire(`forwarded:${first.id}`, cable, { ...look, evidence, span: FORWARDED });
    sketch.label(`forwarded:${first.id}`, card, centreOf(sketch.rectOf('lane:forwarded')));
  }
  if (path === 'direct' && !isNarrow) sketch.label('eth0', remark('eth0', scale), end, ANCHORS.bottom);
  const back = scale.subject * 0.6;
  if (outcome !== 'answered')
    drawCross(
      sketch,
      `failed:${first.id}`,
      isNarrow ? point(end.x, end.y - back) : point(end.x - back, end.y),
    );
  if (path === 'miss' && !isNarrow)
    sketch.label(
      'no-rule',
      {
        ...bold(
          t('form.ports.noRule', {
            what: protocol === 'ICMP' ? protocol : `TCP ${newDestination.split(':')[1]}`,
          }),
          scale.subject,
          TONES.bad,
        ),
        cue: 0.7,
      },
      point(end.x + scale.gap, end.y),
      ANCHORS.left,
    );
}

/** The ping that a question asks about. */
function drawNextPing(sketch: Sketch, client: string, address: string, t: Translate): void {
  const { scale } = sketch;
  const title = t('form.ports.to', { protocol: 'ping' });
  const way = elbowBetween(sketch.rectOf(podId(client)), sketch.rectOf('kernel'));
  const evidence = inferred('supposed');
  sketch.wire('next', way, { colour: INK, width: 3, evidence });
  sketch.label(
    'next',
    { ...packetCard(title, address, INK, scale, remark(t('form.ports.anyReply'), scale)), evidence },
    centreOf(sketch.rectOf('lane:rule')),
  );
}

function arrangement(sketch: Sketch, reading: Reading, mapping: PortMapping, colour: string): Box {
  const { scale, isNarrow } = sketch;
  const { subject, label, gap } = scale;
  const { key, t } = reading;
  const { service, client, node, servers, attempts } = mapping;
  const address = servicePaper(
    { key, evidence: stored(key, service) },
    colour,
    scale,
    row(
      { gap, padding: [0, gap] },
      word('ClusterIP', label, 'var(--t2)'),
      code(service.spec.clusterIP ?? '', label),
    ),
    moreLine((service.spec.ports?.length ?? 1) - 1, scale, t, 'form.ports.morePorts'),
  );
  const [rule, records] = [
    ruleBox(reading, mapping, colour, scale),
    recordsOf(reading, mapping, colour, scale),
  ];
  const sender =
    client && podBlock(client, scale, '', { width: subject * 5.4, height: subject * (isNarrow ? 3 : 6.5) });
  const pods = servers.map((server) =>
    serverBox(server, subject * (servers.length > 1 ? 3.9 : 11), sketch, t),
  );
  const folded = morePods(mapping.folded, scale, t);
  // Above the sockets, it would seem to count ports.
  const more = folded && row({ justify: 'end' }, folded);
  if (isNarrow)
    return column(
      { padding: [0, 12], gap },
      row(
        {},
        row({ width: 12 }),
        sender,
        row({ id: `lane:${attempts[0]?.path ?? 'rule'}`, grow: 1, height: subject * 5.4 }),
      ),
      row({ justify: 'end' }, address),
      row({ height: 8 }),
      kernelPanel(node, {}, scale, t, rule),
      row(
        { grow: 1, height: subject * 5, align: 'start' },
        row({ id: 'lane:forwarded', width: subject * 12, height: subject * 3.4 }),
      ),
      row({ id: 'servers', gap, justify: 'centre', align: 'end' }, more, ...pods),
      attempts[0]?.path === 'direct' && row({ height: 18 }),
      row({ gap, justify: 'centre', height: 14, align: 'start' }, ...records),
    );
  const below = attempts.filter(({ path }) => path !== 'rule');
  const kernel = kernelPanel(node, {}, scale, t);
  const title = row({ padding: [gap, 0] }, ...kernel.children);
  const topHeight = Math.max(address.height + subject * 1.5, row({}, ...records).height + subject * 0.5);
  const middleHeight = Math.max(
    rule.height + title.height * 2,
    column({ gap: subject * 0.3 }, more, ...pods).height,
  );
  // Every column has the same bands, so that the wires between them are straight.
  const bands = (head: Child, middle: Child, id = '') => [
    centred({ height: topHeight, justify: 'start' }, head),
    centred({ grow: 1, height: middleHeight, align: 'stretch' }, middle),
    ...below.map(({ path }) => row({ height: label * 5.2, ...(id !== '' && { id: `${id}:${path}` }) })),
  ];
  const [top, ...lower] = bands(
    address,
    column({ grow: 1 }, title, centred({ grow: 1, align: 'stretch' }, rule), row({ height: title.height })),
  );
  return row(
    { align: 'stretch' },
    column({}, ...bands(undefined, sender)),
    column({ grow: 1, width: label * 13.6 }, ...bands(undefined, row({ id: 'lane:rule' }), 'lane')),
    column(
      {},
      top,
      column({ ...kernel, padding: [0, scale.padding], gap: 0, grow: 1, width: subject * 14.2 }, ...lower),
    ),
    column(
      { grow: 1, width: label * 12.6 },
      ...bands(records[0], row({}, row({ id: 'lane:forwarded', grow: 1 }), row({ width: subject * 1.6 }))),
    ),
    column(
      { width: subject * 11.7 },
      ...bands(
        records[1],
        column(
          { id: 'servers', gap: subject * 0.3 },
          more && row({}, more),
          ...pods,
          pods.length === 0 && emptyBlock('no-pod', t('form.noPod'), scale, { height: subject * 7 }),
        ),
      ),
    ),
    row({ width: subject * 0.5 }),
  );
}

/** Where the rule and its port come from. */
function drawSources(sketch: Sketch, reading: Reading, mapping: PortMapping, colour: string): void {
  const { scale } = sketch;
  const { key, subjects, t } = reading;
  const {
    service,
    port,
    servers: [first],
  } = mapping;
  const [target, look] = [sketch.rectOf('target'), { colour, isDashed: true }];
  const beside = (id: string, box: Box, [from, to]: readonly Point[]) => {
    if (from && to) sketch.label(id, box, point(from.x - 8, (from.y + to.y) / 2), ANCHORS.right);
  };
  beside(
    'everywhere',
    word(t('form.ports.everyNode'), scale.label, 'var(--t2)'),
    dropOf(sketch, recordId(key), 'kernel'),
  );
  if (reading.has('with:default'))
    sketch.label(
      'default',
      remark(t('form.ports.default'), scale),
      point(rightOf(target), bottomOf(target) + 4),
      [1, 0],
    );
  if (first?.declared === undefined) return;
  const declares = dropOf(sketch, recordId(first.key), podId(first.key));
  sketch.wire('declares', declares, { ...look, evidence: first.evidence, isHeadless: true });
  if (reading.has('with:containerPort')) {
    const socket = sketch.rectOf(socketId(first.key, first.sockets[0]?.port));
    beside('declared', remark(t('form.ports.declares'), scale), declares);
    sketch.label(
      'opened',
      remark(t('form.ports.opened'), scale),
      point(rightOf(socket) - 6, bottomOf(socket) + 6),
      [1, 0],
    );
  }
  const slice = slicesOf(reading, service).find((one) => subjects.includes(one.key));
  if (slice === undefined || reading.has('hide:endpoints')) return;
  const [record, pod] = [sketch.rectOf(recordId(slice.key)), sketch.rectOf(recordId(first.key))];
  const [{ x, y }, turn] = [centreOf(record), target.y - scale.subject * 1.2];
  const written = [
    point(x, bottomOf(record)),
    point(x, turn),
    point(centreOf(target).x, turn),
    point(centreOf(target).x, target.y),
  ];
  // Only a named port is looked up in the Pod.
  if (typeof port.targetPort === 'string')
    sketch.wire('listed', [point(pod.x, y), point(rightOf(record), y)], {
      colour,
      evidence: allOf(first.evidence, stored(slice.key, slice.object)),
    });
  sketch.wire('written', written, { colour, evidence: mapping.rules });
  if (typeof port.targetPort === 'string' && first.target !== undefined)
    sketch.label(
      'written',
      remark(`targetPort ${port.targetPort} → ${first.target}`, scale),
      point(x, (bottomOf(record) + turn) / 2),
    );
}

export const portsForm = defineForm(declaration, (reading) => {
  const { key, cluster, t } = reading;
  const all = portMappingOf(reading);
  if (all === undefined) return undefined;
  const colour = cluster.colourOf(all.service);

  return (sketch) => {
    const latest = all.attempts.toSorted((a, b) => b.first.id - a.first.id).slice(0, 1);
    const mapping = sketch.isNarrow ? { ...all, attempts: latest } : all;
    sketch.fill(arrangement(sketch, reading, mapping, colour));
    drawSource(sketch, recordId(key), 'kernel', colour, all.rules);
    connect(sketch, 'slot', 'target', { id: 'maps', evidence: all.rules, colour, width: 4 });
    for (const server of mapping.servers.filter(({ target }) => target !== undefined))
      sketch.wire(`cable:${server.key}`, cableOf(sketch, server), {
        colour: tint(colour, 0.45),
        width: 9,
        evidence: allOf(all.rules, server.evidence),
        isHeadless: true,
      });
    if (mapping.client && reading.has('with:ping'))
      drawNextPing(sketch, mapping.client.key, all.service.spec.clusterIP ?? '', t);
    else if (mapping.client && !sketch.isNarrow && mapping.attempts[0]?.path !== 'rule')
      sketch.wire('idle', elbowBetween(sketch.rectOf(podId(mapping.client.key)), sketch.rectOf('slot')), {
        colour: QUIET,
        isDotted: true,
      });
    if (!sketch.isNarrow) drawSources(sketch, reading, mapping, colour);
    for (const attempt of mapping.attempts) drawAttempt(sketch, attempt, mapping, t);
  };
});
