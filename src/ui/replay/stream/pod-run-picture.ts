/**
 * A program in a Pod, on one picture: the terminal and the control plane that start it and carry its output, and below
 * its node the way of its request. It has no layout for phones.
 */
import type { Pod } from '../../../kube/types/pod.ts';
import { allOf, deleted, type Evidence, observed, observedAll, stored } from '../../../protocol/evidence.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { bottomOf, centreOf, type Point, point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { apiserverPanel, etcdPanel, nodePanel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { clipped, code, FLOOR, INK, inkOf, noteBox, type Scale, TONES, word } from '../../shapes/basics.ts';
import { ANCHORS, type Sketch } from '../../shapes/sketch.ts';
import { openPodShape } from '../../shapes/things/pod.ts';
import { recordName, recordShape } from '../../shapes/things/record.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { foldedBox } from '../parts/places.ts';
import { passedGates } from '../parts/trails.ts';
import { terminalBox } from './output.ts';
import { fittedName, nameSizeOf, SECONDARY, stationBox } from './pieces.ts';
import { HTTP_METHOD } from './network.ts';
import { kubeletOf } from './relay.ts';
import { codeLines, DNS_ID, dnsBox, RULE_ID, ruleBox, TARGET_ID, targetBox } from './pod-network.ts';
import type { Delivery, PodRequest } from './pod-request.ts';
import type { PodRun } from './pod-run.ts';

type Turn = 'request' | 'start' | 'lookup' | 'send' | 'reply' | 'output' | 'delete';

/** Half the distance between the two directions of a lane. */
const SPREAD = 9;
const [FLOOR_PADDING, RISE, OUTLET, RULE_GAP] = [6, 14, 26, 22];
/** Below this width, the trails that leave the Pod have no room beside the kubelet. */
const NODE_WIDTH_MIN = 270;
const TERMINAL_WIDTH_MIN = 220;

const joined = (...all: readonly (Evidence | undefined)[]): Evidence | undefined => {
  const [first, ...rest] = all.filter((one) => one !== undefined);
  return first && allOf(first, ...rest);
};

/** The turns that have a message, in their order. */
function turnsOf({ lifecycle, request, sections }: PodRun): ReadonlyMap<Turn, Evidence> {
  const { lookup, delivery } = request ?? {};
  const [server, kubelet, runtime] = sections;
  const turns: readonly (readonly [Turn, Evidence | undefined])[] = [
    ['request', lifecycle ? observedAll([lifecycle.create]) : joined(server?.request, kubelet?.request)],
    ['start', lifecycle ? observedAll([lifecycle.start]) : runtime?.request],
    ['lookup', observedAll([lookup?.query])],
    ['send', observedAll([delivery?.first])],
    ['reply', delivery?.outcome === 'answered' ? observedAll([delivery.answer]) : undefined],
    ['output', joined(runtime?.response, kubelet?.response, server?.response)],
    ['delete', observedAll([lifecycle?.delete])],
  ];
  return new Map(turns.flatMap(([turn, evidence]) => (evidence ? [[turn, evidence] as const] : [])));
}

const citeVersion = (key: string, pod: Pod, life: PodRun['life']): Evidence =>
  life === 'deleted' ? deleted(key, pod) : stored(key, pod);

function recordBox({ key, pod, colour, life, node, t }: PodRun, width: number, scale: Scale): Box {
  const [look, inner] = [
    { colour, state: life === 'deleted' ? 'gone' : 'stored' } as const,
    width - 2 * scale.gap,
  ];
  const state = life === 'existing' ? `nodeName ${node}` : (objectStatus(pod)?.word ?? '');
  return column(
    {
      ...recordShape(key, { ...look, evidence: citeVersion(key, pod, life) }),
      padding: scale.gap,
      grow: 1,
      justify: 'centre',
    },
    word('Pod', scale.label, SECONDARY),
    recordName({ ...look, name: fittedName(pod, inner, scale.label) }, scale.label),
    clipped(life === 'deleted' ? t('stage.gone') : state, scale.label, inner, INK, true),
  );
}

function podBox({ key, pod, colour, life, argv, exitCode, t }: PodRun, width: number, scale: Scale): Box {
  const inner = width - 2 * scale.padding;
  const size = nameSizeOf(pod, inner, scale);
  const exit = {
    text: t('stage.exit', { exitCode: exitCode ?? 0 }),
    tone: exitCode ? 'bad' : 'good',
  } as const;
  return column(
    {
      ...openPodShape({ key, evidence: citeVersion(key, pod, life) }, colour, life !== 'deleted'),
      gap: 3,
      padding: [scale.gap, scale.padding],
      justify: 'centre',
    },
    code(fittedName(pod, inner, size), size, inkOf(colour)),
    codeLines(
      argv.length > 0 ? `$ ${argv.join(' ').replaceAll(/\s+/g, ' ')}` : (pod.spec.containers[0]?.image ?? ''),
      scale.label,
      inner,
      4,
    ),
    exitCode !== undefined && row({}, noteBox(exit, scale.label)),
  );
}

/** Draws one numbered trail. Without a verb, it is a further part of that trail. */
function trailOf(sketch: Sketch, run: PodRun) {
  const turns = turnsOf(run);
  return (
    turn: Turn,
    points: readonly Point[],
    colour: string,
    label?: readonly [string, Point, (typeof ANCHORS)[keyof typeof ANCHORS]?],
  ) => {
    const evidence = turns.get(turn);
    if (evidence === undefined) return;
    const index = [...turns.keys()].indexOf(turn);
    const span = spanOf(index, turns.size);
    sketch.wire(`trail:${turn}${label ? '' : ':inner'}`, points, { colour, width: 3, evidence, span });
    if (label === undefined) return;
    const [verb, at, anchor] = label;
    sketch.label(
      `trail:${turn}`,
      { ...trailLabel(index, verb, colour, sketch.scale, evidence), cue: span[0] },
      at,
      anchor,
    );
  };
}

/** Between the terminal and the Pod. `y` is the lane's. */
function drawControl(sketch: Sketch, run: PodRun, pod: Rect, y: number): void {
  const [{ scale }, { colour, life, t }, trail] = [sketch, run, trailOf(sketch, run)];
  const [server, from] = [sketch.rectOf('apiserver'), rightOf(sketch.rectOf('client'))];
  const [inlet, there, back] = [(from + server.x - FLOOR_PADDING) / 2, y - SPREAD, y + SPREAD];
  const kubelet = stationBox(kubeletOf(run), scale);
  const [top, up] = [y - kubelet.height / 2, rightOf(server) - 14];
  const onward =
    life === 'existing'
      ? [point(pod.x, there)]
      : [point(up, there), point(up, bottomOf(sketch.rectOf('etcd')))];
  const verb = life === 'existing' ? 'exec' : 'create';
  trail('request', [point(from, there), ...onward], INK, [verb, point(inlet, there - 6), ANCHORS.bottom]);
  if (run.lifecycle?.watch)
    sketch.wire('watch', [point(up + 8, there), point(pod.x, there)], {
      colour: INK,
      width: 3,
      evidence: observed(run.lifecycle.watch),
      isDotted: true,
      span: spanOf(1, turnsOf(run).size),
    });
  const [out, start] = [pod.x + 14, pod.x + 32];
  const work = t(life === 'existing' ? 'replay.stream.run' : 'replay.outcome.start');
  trail('start', [point(start, top), point(start, bottomOf(pod))], INK, [
    work,
    point(start + 8, (top + bottomOf(pod)) / 2),
    ANCHORS.left,
  ]);
  trail('output', [point(out, bottomOf(pod)), point(out, top)], colour);
  trail('output', [point(pod.x, back), point(from, back)], colour, [
    t('replay.podRun.output'),
    point(inlet, back + 6),
    ANCHORS.top,
  ]);
  const last = bottomOf(server) - scale.label;
  trail('delete', [point(from, last), point(server.x, last)], INK, ['delete', point(inlet - 3, last)]);
  sketch.label('gates', passedGates(3, scale), point(server.x + scale.padding, there - 6), [0, 0.5]);
  sketch.label('kubelet', kubelet, point(pod.x, y), ANCHORS.left);
}

/** A client sends no HTTP request until its connection is open. */
function sentVerbOf({ first: { verb }, outcome, isTracked }: Delivery): string {
  const isOpen = isTracked || outcome === 'answered' || outcome === 'waiting';
  return !isOpen && HTTP_METHOD.test(verb) ? 'TCP' : verb;
}

/** From the Pod down to the network's boxes, which begin at `top`. */
function drawRequest(sketch: Sketch, run: PodRun, pod: Rect, top: number): void {
  const [{ scale }, { request, t }, trail] = [sketch, run, trailOf(sketch, run)];
  const { lookup, delivery } = request ?? {};
  const [from, y] = [bottomOf(pod), top - scale.label - 12];
  const [ask, send, reply] = [0.6, 0.72, 0.95].map((share) => pod.x + pod.width * share) as [
    number,
    number,
    number,
  ];
  if (lookup) {
    const dns = sketch.rectOf(DNS_ID);
    const x = Math.min(centreOf(dns).x, pod.x - scale.subject * 4);
    const points = [point(ask - 8, from), point(ask - 8, y - 18), point(x, y - 18), point(x, dns.y)];
    trail('lookup', points, lookup.isFound ? INK : TONES.bad, [
      t('replay.podRun.lookup'),
      point(x + scale.subject * 5, y - 18),
    ]);
  }
  if (delivery === undefined) return;
  const { service, answer, outcome, pod: server } = delivery;
  const target = sketch.rectOf(TARGET_ID);
  const ink = outcome === 'answered' || outcome === 'waiting' ? INK : TONES.bad;
  trail('send', [point(send, from), point(send, top)], ink, [sentVerbOf(delivery), point(send - 14, y)]);
  if (service) trail('send', [point(send, bottomOf(sketch.rectOf(RULE_ID))), point(send, target.y)], ink);
  const colour = server ? run.cluster.colourOf(server) : INK;
  const status = /^\d{3}$/.exec(answer?.verb ?? '')?.[0] ?? '';
  const at = point(rightOf(pod) + scale.padding - 3, sketch.rectOf('apiserver').y + scale.subject * 3.4);
  trail('reply', [point(reply, target.y), point(reply, from)], colour, [status, at, ANCHORS.right]);
}

function widthsOf({ area, scale: { subject } }: Sketch) {
  const [inlet, plane, node] = [subject * 3 + 72, subject * 6 + 92, Math.max(NODE_WIDTH_MIN, subject * 15.5)];
  return {
    inlet,
    plane,
    node,
    client: Math.max(TERMINAL_WIDTH_MIN, area.width - inlet - plane - OUTLET - node),
  };
}

/** CoreDNS under the control plane, and the request's way under the node. */
function networkOf(sketch: Sketch, request: PodRequest, t: Translate): Box {
  const [{ scale }, { inlet, plane, node }, { lookup, delivery }] = [sketch, widthsOf(sketch), request];
  const rule = delivery && ruleBox(delivery, node * 0.84, scale, t);
  return row(
    { id: 'network', gap: OUTLET, align: 'start' },
    lookup && dnsBox(lookup, request, inlet + plane - 14, scale, t),
    column(
      { width: node, align: 'start' },
      rule,
      rule && row({ height: RULE_GAP }),
      delivery && targetBox(delivery, request, node, scale, t),
    ),
  );
}

/** The lane is `head` below the top of kube-apiserver, and `foot` above the bottom of the control plane. */
function planeOf({ life, node, t }: PodRun, etcd: Box, head: number, scale: Scale) {
  const below = life === 'deleted' ? scale.label * 3 + 36 : scale.label * 2;
  const options = { id: 'scheduler', isBroken: false, height: 32 };
  const scheduler =
    life !== 'existing' && foldedBox('scheduler', t('replay.podRun.picks', { node }), options);
  const box = column(
    { id: 'plane', paint: FLOOR, padding: FLOOR_PADDING },
    { ...etcd, grow: 1 },
    row({ height: RISE }),
    apiserverPanel({ ...scale, subject: scale.label }, { height: head + below }),
    scheduler && column({}, row({ height: 6 }), scheduler),
  );
  return { box, foot: box.height - FLOOR_PADDING - etcd.height - RISE - head };
}

/** `footer` gets the bottom of the area. */
export function drawPodRun(sketch: Sketch, run: PodRun, footer?: Box): void {
  const [{ area, scale }, { request, node, t }, widths] = [sketch, run, widthsOf(sketch)];
  const { subject, label, padding, gap } = scale;
  const planeX = area.x + widths.client + widths.inlet;
  const [nodeX, podWidth] = [planeX + widths.plane + OUTLET, widths.node - 2 * padding];
  const record = recordBox(run, widths.plane - 2 * (FLOOR_PADDING + padding), scale);
  const [pod, title, drop] = [podBox(run, podWidth, scale), subject * 1.3 + padding + gap, label * 2 + 30];
  const plane = planeOf(
    run,
    etcdPanel({ ...scale, subject: label + 2 }, {}, record),
    title + label + 12,
    scale,
  );
  const network = request && networkOf(sketch, request, t);
  // These three are distances from the top.
  const lane = Math.max(plane.box.height - plane.foot, title + pod.height + drop);
  const networkY = lane + plane.foot + (network ? label * 2 + 34 : 0);
  const height = networkY + (network?.height ?? 0);
  const free = area.height - (footer ? footer.height + gap : 0);
  const y = area.y + Math.max(0, free - height) / 2;
  sketch.fill(plane.box, rect(planeX, y, widths.plane, lane + plane.foot));
  sketch.fill(nodePanel(node, scale, {}), rect(nodeX, y, widths.node, lane + plane.foot));
  const podAt = sketch.fill(pod, rect(nodeX + padding, y + title, podWidth, lane - title - drop));
  const server = sketch.rectOf('apiserver');
  const terminal = terminalBox(run.terminal, sketch, {
    client: widths.client,
    clientHeight: Math.min(free, Math.max(height, 420)),
  });
  const clientHeight = Math.max(terminal.height, server.height + 20);
  const clientY = Math.max(Math.min(y, area.y + free - clientHeight), bottomOf(server) + 10 - clientHeight);
  sketch.fill(terminal, rect(area.x, clientY, widths.client, clientHeight));
  if (network) sketch.fill(network, rect(nodeX + widths.node - network.width, y + networkY, 0, 0));
  drawControl(sketch, run, podAt, y + lane);
  drawRequest(sketch, run, podAt, y + networkY);
  if (footer) sketch.fill(footer, rect(area.x, Math.max(area.y + free, y + height) + gap, area.width, 0));
}
