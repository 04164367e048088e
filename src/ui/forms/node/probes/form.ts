/** Each Pod's recent probe results on one time axis, and the requests that its Service sends it. */
import { isPodActive, isPodReady } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Service } from '../../../../kube/types/service.ts';
import { requestsUpTo } from '../../../trace/traffic/connection.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import {
  allOf,
  counted,
  inferred,
  observedAll,
  stateOf,
  stored,
  type Evidence,
} from '../../../../protocol/evidence.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { type Box, type Child, column, row, SPACER } from '../../../diagram/box.ts';
import { bottomOf, centreOf, clamp, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { podHistories, pickPod } from '../../../trace/kubelet/pod-history.ts';
import { type ProbeTick, probeTicks } from '../../../trace/kubelet/probe-ticks.ts';
import { clientsAt, isSending, responsesOfPod } from '../../../trace/traffic/responses.ts';
import { endpointsAt, serviceView } from '../../../trace/traffic/services.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import { podId, podInk } from '../../../shapes/things/pod.ts';
import { recordId, recordPaint } from '../../../shapes/things/record.ts';
import { defineForm } from '../../declare.ts';
import { selectedBy } from '../../network/service.ts';
import { connect } from '../../parts/connect.ts';
import { moreLine } from '../../parts/fold.ts';
import { lane } from '../../parts/layout.ts';
import { envelope, HIGHLIGHT, outcomeMark, statusBox } from '../../parts/marks.ts';
import { clientsPanel, panel, titleRow } from '../../parts/panels.ts';
import { foldPods, type FormPod, formPodOf, morePods, podBlock, podKeyOf } from '../../parts/pods.ts';
import { servicePaper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import { drawAsked, drawSource, kernelRule } from '../../parts/traffic.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

const ROWS_MAX = 3;
const KINDS = ['startup', 'readiness', 'liveness'] as const;
/** The axis has room for this many runs of the slowest probe. */
const RUNS = 7;
/** In marks. A restart takes no time on the axis' scale, so the axis opens there to show what came before and after. */
const RESTART_GAP = 2.4;
const TRAFFIC_SPAN_IN_SECONDS = 3;

interface Lane {
  readonly kind: (typeof KINDS)[number];
  readonly periodInUs: number;
  readonly ticks: readonly ProbeTick[];
}

interface Row {
  readonly pod: FormPod;
  readonly node: string;
  readonly isReady: boolean;
  /** Names the container whose probes are drawn, if the Pod has several. */
  readonly container: string;
  readonly isRunning: boolean;
  readonly ip: string;
  /** What its probes do, if they all do the same. */
  readonly check: string;
  /** The HTTP status of the latest failed probe, or empty. */
  readonly failure: string;
  /** Its lanes make way for those of a failing Pod. */
  readonly isFolded?: boolean;
  readonly hasAddress?: boolean;
  /** The number of failures after which its first probe counts as failed. */
  readonly threshold: number;
  readonly unreadyAtUs: number | undefined;
  readonly isEndpoint: boolean;
  readonly lanes: readonly Lane[];
  readonly restartsAtUs: readonly number[];
  readonly note: string;
  readonly ok: number;
  readonly failed: number;
  /** The programs that have counted these responses. */
  readonly programs: readonly Evidence[];
}

/** The first container that has a probe. */
const probedOf = ({ spec: { containers } }: Pod) =>
  containers.find((one) => KINDS.some((kind) => one[`${kind}Probe`])) ?? containers[0];

const probesOf = (pod: Pod) =>
  KINDS.flatMap((kind) => {
    const probe = probedOf(pod)?.[`${kind}Probe`];
    return probe ? { kind, probe, periodInUs: (probe.periodSeconds ?? 10) * SECOND_IN_US } : [];
  });

function checkOf(pod: Pod, t: Translate): string {
  const [action = '', ...others] = probesOf(pod).map(({ probe: { httpGet, exec } }) =>
    httpGet ? `GET ${httpGet.path ?? '/'}` : (exec?.command?.join(' ') ?? ''),
  );
  return action && others.every((one) => one === action)
    ? t('form.probes.runs', { action: elide(action, 24) })
    : '';
}

function failureOf({ trace, us }: Reading, key: string, container: string, fromUs: number): string {
  const latest = trace
    .eventsBetween(fromUs, us)
    .flatMap(({ reasons = [] }) => reasons)
    .findLast(
      ({ reason }) =>
        reason.rule === 'probe' && reason.subject === key && reason.params?.['container'] === container,
    );
  return String(latest?.reason.params?.['statusCode'] ?? '');
}

const isFailing = ({ lanes }: Row): boolean => lanes.some(({ ticks }) => ticks.some(({ isOk }) => !isOk));
const hasProbeRun = ({ lanes }: Row): boolean => lanes.some(({ ticks }) => ticks.length > 0);

/** A Pod that the learner is about to create, with a liveness probe that has not run yet. */
function drawPlanned(sketch: Sketch, name: string, path: string, t: Translate): void {
  const { scale, area, isNarrow } = sketch;
  const pod: FormPod = {
    key: 'planned',
    evidence: inferred('supposed'),
    name,
    app: '',
    colour: INK,
    state: 'off',
    isOutdated: false,
    isSubject: false,
  };
  const probe = centred(
    { id: 'probe', padding: scale.padding, gap: scale.gap, paint: HIGHLIGHT },
    bold('livenessProbe', scale.label),
    code(`GET ${elide(path, 16)}`, scale.subject),
  );
  sketch.place(
    'planned',
    panel(
      {},
      scale,
      titleRow('kubelet', 'kubelet', scale),
      row(
        { height: scale.subject * 7, gap: scale.subject * (isNarrow ? 3.5 : 14) },
        probe,
        podBlock(pod, scale, t('form.gateway.absent'), { height: scale.subject * 4 }),
      ),
    ),
    centreOf(area),
  );
  const [from, to] = [sketch.rectOf('probe'), sketch.rectOf(podId(pod.key))];
  const { y } = centreOf(from);
  drawAsked(sketch, 'asked', [point(rightOf(from), y), point(to.x, y)], INK);
}

function responsesOf({ trace, us }: Reading, key: string): Pick<Row, 'ok' | 'failed' | 'programs'> {
  const sinceUs = us - TRAFFIC_SPAN_IN_SECONDS * SECOND_IN_US;
  const programs = trace.dynamicComponents.staysInPod(key, us).flatMap(({ entry, leftAtUs }) => {
    const atUs = Math.min(us, leftAtUs - 1);
    const isServer = leftAtUs > sinceUs && viewStateDetailOf(trace.viewStateAt(entry.id, atUs), 'process');
    return isServer ? stateOf(entry.id, atUs) : [];
  });
  return { ...responsesOfPod(trace, key, sinceUs, us), programs };
}

function isContainerRunning(pod: Pod, name: string): boolean {
  return pod.status?.containerStatuses?.find((one) => one.name === name)?.state?.running !== undefined;
}

function rowOf(reading: Reading, pod: Pod, fromUs: number, endpoints: readonly string[]): Row {
  const { trace, us, t } = reading;
  const [key, { nodeName: node = '', containers }] = [podKeyOf(pod), pod.spec];
  const { name = '', readinessProbe, livenessProbe } = probedOf(pod) ?? {};
  const samples = (pickPod(podHistories(trace, `kubelet/${node}`, us), [key], us) ?? []).filter(
    ({ atUs }) => atUs <= us,
  );
  const threshold = (readinessProbe ?? livenessProbe)?.failureThreshold ?? 3;
  const restartsOf = (i: number) =>
    samples[i]?.row.containers.find((one) => one.name === name)?.restarts ?? 0;
  return {
    pod: { ...formPodOf(pod, reading), ...(!reading.key.startsWith('services/') && { isSubject: false }) },
    node,
    isReady: isPodReady(pod),
    container:
      containers.length > 1
        ? t('form.probes.container', { name: elide(name, 12), n: containers.length })
        : '',
    isRunning: isContainerRunning(pod, name),
    ip: pod.status?.podIP ?? '',
    check: checkOf(pod, t),
    failure: failureOf(reading, key, name, fromUs),
    threshold,
    unreadyAtUs: probeTicks(samples, name, 'readiness', { fromUs, toUs: us }).findLast(
      ({ isOk, streak }, i) => !isOk && (streak === threshold || (i === 0 && streak > threshold)),
    )?.atUs,
    isEndpoint: endpoints.includes(key),
    lanes: probesOf(pod).map(({ kind, periodInUs }) => ({
      kind,
      periodInUs,
      ticks: probeTicks(samples, name, kind, { fromUs, toUs: us }),
    })),
    note: reading.has('hide:restarts') ? '' : t('form.restarts', { count: restartsOf(samples.length - 1) }),
    restartsAtUs: (reading.has('hide:restarts') ? [] : samples).flatMap(({ atUs }, i) =>
      i > 0 && restartsOf(i) > restartsOf(i - 1) ? atUs : [],
    ),
    ...responsesOf(reading, key),
  };
}

interface Axis {
  readonly fromUs: number;
  readonly toUs: number;
  /** Later results appear one by one. */
  readonly newFromUs: number;
  readonly pitchInUs: number;
}

const cueOn = ({ newFromUs, toUs }: Axis, us: number): { readonly cue?: number } =>
  us > newFromUs ? { cue: 0.28 + (0.55 * (us - newFromUs)) / (toUs - newFromUs) } : {};

interface Marks {
  readonly left: number;
  readonly size: number;
  readonly restartX: number | undefined;
  readonly xOf: (us: number) => number;
  readonly cueAt: (us: number) => { readonly cue?: number };
}

/** The stretch in which the Pod gets no traffic. */
function drawUnready(
  sketch: Sketch,
  { pod, lanes, unreadyAtUs }: Row,
  at: Rect,
  { left, size, restartX, xOf, cueAt }: Marks,
  t: Translate,
): void {
  const hasRoom = lanes.length === 1 || at.height / lanes.length > sketch.scale.subject * 3.2;
  if (unreadyAtUs === undefined || !hasRoom) return;
  const { scale } = sketch;
  const index = lanes.findIndex(({ kind }) => kind === 'readiness');
  const [from, y] = [
    Math.max(left, xOf(unreadyAtUs)) - size * 0.7,
    at.y + (at.height * (index + 0.5)) / lanes.length,
  ];
  const readyUs = lanes[index]?.ticks.find(({ atUs, isOk }) => isOk && atUs > unreadyAtUs)?.atUs;
  const to = readyUs === undefined ? rightOf(at) - 4 : xOf(readyUs) - size * 0.8;
  if (to <= from) return;
  const labelEnd = restartX !== undefined && restartX > from ? Math.min(to, restartX) : to;
  const band = surface(tint(TONES.bad, 0.14), { isGrowing: true });
  const label = bold(t('form.probes.noTraffic'), scale.label, inkOf(TONES.bad));
  sketch.paint(
    `unready:${pod.key}:band`,
    band,
    rect(from, y - size * 0.7, to - from, size * 1.4),
    cueAt(unreadyAtUs).cue,
  );
  sketch.place(
    `unready:${pod.key}`,
    { ...label, ...cueAt(unreadyAtUs) },
    point(Math.min(from, labelEnd - 6 - label.width), y + size * 0.7),
    [0, 0],
  );
}

function drawTicks(
  sketch: Sketch,
  { pod, lanes, threshold }: Row,
  at: Rect,
  { left, size, xOf, cueAt }: Marks,
  t: Translate,
): void {
  const { scale } = sketch;
  for (const [i, { kind, ticks, periodInUs }] of lanes.entries()) {
    const [id, y] = [`${kind}:${pod.key}`, at.y + (at.height * (i + 0.5)) / lanes.length];
    const hasPeriod = !sketch.isNarrow && at.height / lanes.length > scale.label * 2.5;
    const name = column(
      {},
      bold(t(`form.probes.${kind}`), scale.label),
      hasPeriod &&
        word(
          t('form.probes.period', { n: periodInUs / SECOND_IN_US }),
          Math.max(13, scale.label - 3),
          'var(--t2)',
        ),
    );
    sketch.place(id, name, point(at.x, y), ANCHORS.left);
    sketch.paint(`${id}:line`, surface(LINE), rect(left - size / 2, y - 1, rightOf(at) - left + size / 2, 2));
    for (const [n, { atUs, isOk, streak }] of ticks.entries()) {
      if (xOf(atUs) < left) continue;
      // A probe also runs out of turn after a restart.
      if (
        size >= 17 &&
        xOf(ticks[n + 1]?.atUs ?? Number.POSITIVE_INFINITY) - xOf(atUs) < size * 0.9 &&
        (isOk || streak > threshold)
      )
        continue;
      const mark = outcomeMark(isOk, size, isOk || size < 17 || streak > threshold ? '' : String(streak));
      sketch.place(`${id}:${atUs}`, { ...mark, ...cueAt(atUs) }, point(xOf(atUs), y));
    }
  }
}

function drawLanes(sketch: Sketch, own: Row, at: Rect, axis: Axis, t: Translate): void {
  const { pod, lanes, restartsAtUs } = own;
  const { scale } = sketch;
  const names =
    Math.max(...KINDS.map((kind) => bold(t(`form.probes.${kind}`), scale.label).width)) + scale.subject;
  const [left, width] = [at.x + names, at.width - names - scale.subject * 1.3];
  const usPerPixel = (axis.toUs - axis.fromUs) / width;
  const size = clamp(axis.pitchInUs / usPerPixel - 2, 6, scale.subject * 1.25);
  const gapInUs = size * RESTART_GAP * usPerPixel;
  const cueAt = (us: number) => cueOn(axis, us);
  const restartUs = restartsAtUs.findLast((us) => us > axis.fromUs);
  // The oldest results make way for the gap.
  const fromUs = Math.min(axis.fromUs + gapInUs, restartUs ?? axis.fromUs);
  const xOf = (us: number) => left + (us - (us < (restartUs ?? 0) ? fromUs : axis.fromUs)) / usPerPixel;
  const restartX = Math.max(left - size * 0.6, xOf(restartUs ?? 0) - size * (RESTART_GAP - 0.75));
  const marks = { left, size, xOf, cueAt, restartX: restartUs === undefined ? undefined : restartX };
  if (size >= 17) drawUnready(sketch, own, at, marks, t);
  if (restartUs !== undefined)
    sketch.paint(
      `restarted:${pod.key}`,
      surface(INK),
      rect(restartX - 1.5, at.y - 4, 3, at.height + 4),
      cueAt(restartUs).cue,
    );
  drawTicks(sketch, own, at, marks, t);
  if (!sketch.isNarrow && lanes.length === 1 && at.height > scale.subject * 6.5) {
    const ago = t('form.probes.ago', { n: Math.round((axis.toUs - fromUs) / SECOND_IN_US) });
    sketch.place(`from:${pod.key}`, word(ago, scale.label), point(left, bottomOf(at)), ANCHORS.bottom);
    sketch.place(
      `to:${pod.key}`,
      word(t('form.probes.now'), scale.label),
      point(left + width, bottomOf(at)),
      [0, 1],
    );
  }
  if (lanes.length === 0)
    sketch.place(`none:${pod.key}`, word(t('form.probes.none'), scale.label), centreOf(at));
  if (restartUs === undefined) return;
  sketch.label(
    `restart:${pod.key}`,
    row(
      { gap: 4, padding: [0, 6], paint: surface(INK), ...cueAt(restartUs) },
      icon('controllers', scale.label, GROUND),
      bold(t('form.probes.restart'), scale.label, GROUND),
    ),
    point(Math.min(restartX, rightOf(at) - scale.subject * 2.4), at.y - 2),
    ANCHORS.bottom,
  );
}

function blockOf(own: Row, { scale }: Sketch): Box {
  const look: FormPod = { ...own.pod, ...(own.isRunning && { state: 'ready' }) };
  // The address links the Pod to its row in the EndpointSlice.
  const address = own.hasAddress === true && own.ip !== '' && code(own.ip, scale.label, podInk(look));
  const note = address && own.isFolded ? '' : own.note;
  const named = podBlock(address ? { ...look, app: '' } : look, scale, note, { padding: [0, scale.gap] });
  const [name, ...rest] = named.children;
  return centred(
    { ...named, width: scale.subject * 5.6, height: scale.subject * (address && note ? 3.6 : 2.6) },
    name,
    address,
    ...rest,
  );
}

function drawRow(sketch: Sketch, own: Row, at: Rect, axis: Axis, t: Translate): void {
  const { scale, isNarrow } = sketch;
  const { pod, node, isReady } = own;
  const block = blockOf(own, sketch);
  // The restart's label needs the room.
  const hasCheck = !isNarrow && own.check !== '' && (own.lanes.length === 1 || own.restartsAtUs.length === 0);
  const title = row(
    { gap: scale.gap },
    icon('kubelet', scale.label, 'var(--t2)'),
    bold('kubelet', scale.label),
    !isNarrow && word(node, scale.label),
    own.container !== '' && word(own.container, scale.label, INK),
    hasCheck && word(own.check, scale.label, INK),
    hasCheck &&
      own.failure !== '' &&
      isFailing(own) &&
      bold(`→ ${own.failure}`, scale.label, inkOf(TONES.bad)),
  );
  const status = statusBox(
    isReady
      ? { text: t('form.probes.ready'), tone: 'good' }
      : { text: t('form.probes.notReady'), tone: 'bad' },
    scale,
  );
  // The Pod changes when the probe result that causes it has appeared.
  const changedUs = Math.max(own.unreadyAtUs ?? 0, ...own.restartsAtUs);
  const cue = cueOn(axis, changedUs);
  const id = sketch.items.some((item) => item.id === nodeId(node)) ? `row:${pod.key}` : nodeId(node);
  const drawn = sketch.fill(
    panel(
      { id, padding: scale.gap, evidence: allOf(pod.evidence, stateOf(`kubelet/${node}`)) },
      scale,
      row(
        { grow: 1, align: 'stretch' },
        column(
          { padding: [0, 4], gap: scale.gap },
          title,
          own.isFolded && hasProbeRun(own) && statusBox({ text: t('form.probes.pass'), tone: 'good' }, scale),
        ),
        SPACER,
        column({ gap: 3, justify: 'centre', ...cue }, block, row({ justify: 'centre' }, status)),
      ),
    ),
    at,
  );
  if (own.isFolded) return;
  const y = drawn.y + scale.gap + title.height + 2;
  drawLanes(
    sketch,
    own,
    rect(
      drawn.x + scale.gap + 4,
      y,
      sketch.rectOf(podId(pod.key)).x - drawn.x - scale.gap - 4,
      bottomOf(drawn) - y - scale.gap,
    ),
    axis,
    t,
  );
}

const tally = (count: number, isOk: boolean, size: number) =>
  count > 0 &&
  row({ gap: 4 }, outcomeMark(isOk, size), bold(String(count), size, inkOf(TONES[isOk ? 'good' : 'bad'])));

function drawStream(sketch: Sketch, { pod, isEndpoint, ok, failed, programs }: Row, t: Translate): void {
  const evidence = allOf(pod.evidence, ...programs);
  const [{ scale }, rule] = [sketch, sketch.rectOf('rule')];
  const block = sketch.rectOf(podId(pod.key));
  const [end, bendX] = [point(rightOf(block) + 2, centreOf(block).y), rule.x - scale.subject];
  const points = [point(rule.x, centreOf(rule).y), point(bendX, centreOf(rule).y), point(bendX, end.y), end];
  const [id, colour] = [`stream:${pod.key}`, failed > ok && isEndpoint ? TONES.bad : pod.colour];
  const middle = point((end.x + bendX) / 2 + 8, end.y);
  // Without requests, the path is open but nothing flows.
  const open = ok + failed > 0 ? { colour, width: 5, evidence } : { colour, width: 2 };
  sketch.wire(id, points, isEndpoint ? open : { colour: QUIET, width: 3, isDotted: true });
  if (!isEndpoint)
    sketch.label(
      `${id}:closed`,
      centred(
        { paint: surface('var(--bg)', { radius: 20 }), cue: 0.8 },
        icon('barrier', scale.subject * 1.3, TONES.bad),
      ),
      middle,
    );
  const counts =
    ok + failed > 0
      ? row(
          { gap: scale.padding, cue: 0.7, evidence },
          tally(ok, true, scale.subject),
          tally(failed, false, scale.subject),
        )
      : bold(t('form.probes.noRequests'), scale.label, 'var(--t2)');
  if (ok + failed > 0)
    sketch.place(
      `${id}:unit`,
      word(t('form.probes.requests'), scale.label, 'var(--t2)'),
      point(middle.x, middle.y + (isEndpoint ? 6 : scale.subject * 0.75)),
      ANCHORS.top,
    );
  if (ok + failed > 0 || !isEndpoint)
    sketch.place(
      `${id}:count`,
      counts,
      point(middle.x, middle.y - (isEndpoint ? 8 : scale.subject * 0.75)),
      ANCHORS.bottom,
    );
  for (const i of isEndpoint && ok + failed > 0 ? [0, 1, 2] : [])
    sketch.send(envelope(`${id}:${i}`, colour, scale.label), points, [0.2 + i * 0.2, 0.5 + i * 0.2]);
}

/** Those that get a row, and the others. One that is not ready gets a row first. */
function podsOf(reading: Reading, service: Service | undefined) {
  const { key, cluster, subjects } = reading;
  const named = cluster.index
    .list<Pod>('pods')
    .flatMap((one) => (one.key === key || subjects.includes(one.key) ? one.object : []));
  const all = (service ? selectedBy(reading, service) : named.filter(isPodActive))
    .toSorted((a, b) => (a.spec.nodeName ?? '').localeCompare(b.spec.nodeName ?? ''))
    .map((pod) => ({
      ...formPodOf(pod, reading),
      pod,
      isSubject: podKeyOf(pod) === key || !isPodReady(pod),
    }));
  const [shown] = foldPods(
    all.filter(({ pod }) => pod.spec.nodeName),
    ROWS_MAX,
  );
  return [shown.map(({ pod }) => pod), all.filter((one) => !shown.includes(one))] as const;
}

interface Side {
  readonly service: Service;
  readonly rows: readonly Row[];
  readonly endpoints: readonly { readonly isReady: boolean }[];
  readonly clients: Child;
}

/** The Service and its EndpointSlice configure the kernel's rule, which the requests pass. */
function drawSide(sketch: Sketch, { service, rows, endpoints, clients }: Side, reading: Reading): void {
  const { key, t, cluster, trace, us } = reading;
  const slices = cluster.index
    .list('endpointslices.discovery.k8s.io', service.metadata.namespace)
    .filter(({ object }) => object.metadata.labels?.['kubernetes.io/service-name'] === service.metadata.name)
    .map((one) => stored(one.key, one.object));
  const evidence = allOf(stored(key, service), ...slices);
  const request = requestsUpTo(trace, us).find(({ from }) => from === CLIENTS);
  const { scale, area } = sketch;
  const [colour, count] = [rows[0]?.pod.colour ?? INK, endpoints.filter(({ isReady }) => isReady).length];
  const listed = rows.filter(({ ip }) => ip !== '');
  const slice = column(
    {
      id: 'slice',
      evidence: slices[0] ? allOf(slices[0], ...slices.slice(1)) : counted([]),
      gap: 2,
      padding: scale.gap,
      paint: recordPaint({ colour }),
    },
    word('EndpointSlice', scale.label, 'var(--t2)'),
    ...listed.map(({ ip, isEndpoint }) =>
      row(
        { gap: 5, cue: 0.75 },
        outcomeMark(isEndpoint, scale.label),
        code(ip, scale.label, isEndpoint ? INK : TONES.bad),
      ),
    ),
    moreLine(endpoints.length - listed.length, scale, t),
  );
  const side = column(
    { width: scale.subject * 8, justify: 'centre' },
    servicePaper({ key, evidence: stored(key, service) }, colour, { ...scale, lettersMax: 16 }),
    row({ height: scale.subject * 0.6 }),
    slice,
    row({ height: scale.subject * 1.3 }),
    { ...kernelRule({ service, count, colour, isAlone: true }, scale, t), evidence },
    clients && lane(0, scale.subject * 1.5),
    clients,
  );
  sketch.fill(side, rect(rightOf(area) - side.width, area.y, 0, area.height));
  for (const own of rows) drawStream(sketch, own, t);
  connect(sketch, 'slice', recordId(key), {
    id: 'slice',
    colour: LINE,
    width: 2,
    evidence,
    isHeadless: true,
  });
  drawSource(sketch, 'slice', 'rule', colour, evidence);
  if (clients)
    connect(sketch, 'users', 'rule', { id: 'requests', colour, width: 5, evidence: observedAll([request]) });
}

export const probesForm = defineForm(declaration, (reading) => {
  const { key, cluster, t, trace, us, sinceUs } = reading;
  const [planned, path] = [reading.setting('with:pod'), reading.setting('with:path')];
  if (planned && path) return (sketch) => drawPlanned(sketch, planned, path, t);
  const service = key.startsWith('services/') ? cluster.index.get<Service>(key) : undefined;
  const [pods, others] = podsOf(reading, service);
  if (pods.length === 0) return undefined;
  const periods = pods.flatMap(probesOf).map(({ periodInUs }) => periodInUs);
  const fromUs = us - RUNS * Math.max(SECOND_IN_US, ...periods) * (new Set(periods).size > 1 ? 0.8 : 1);
  const axis: Axis = {
    fromUs,
    toUs: us,
    newFromUs: Math.max(fromUs, sinceUs),
    pitchInUs: Math.min(...periods),
  };
  const endpoints = service ? endpointsAt(trace, us, serviceView(key, service)) : [];
  const ready = endpoints.flatMap(({ pod, isReady }) => (isReady ? pod : []));
  const rows = pods.map((pod) => rowOf(reading, pod, fromUs, ready));
  const responses = [...rows, ...others.map((one) => responsesOf(reading, one.key))];
  const total = (kind: 'ok' | 'failed') => responses.reduce((sum, one) => sum + one[kind], 0);
  const [program, ...programs] = responses.flatMap((one) => one.programs);
  const failing = reading.has('hide:healthy') ? rows.filter(isFailing) : [];
  const hasClients = isSending(clientsAt(trace, us)) || total('ok') + total('failed') > 0;

  return (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const hasSide = service !== undefined && !isNarrow;
    const clients = clientsPanel(
      sketch,
      t,
      row(
        {
          gap: scale.padding,
          height: scale.subject * 1.3,
          cue: 0.7,
          evidence: program && allOf(program, ...programs),
        },
        tally(total('ok'), true, scale.subject),
        tally(total('failed'), false, scale.subject),
        total('ok') + total('failed') === 0 && word(t('form.probes.noRequests'), scale.label),
      ),
      word(t('form.probes.span', { seconds: TRAFFIC_SPAN_IN_SECONDS }), scale.label, 'var(--t2)'),
    );
    const width = area.width - (hasSide ? scale.subject * 17.5 : 0);
    const footer = column({ gap: scale.gap }, morePods(others, scale, t), isNarrow && hasClients && clients);
    const bottom = footer.height && footer.height + scale.gap;
    const height = Math.min(
      scale.subject * (rows.length < 3 ? 10 : 8),
      (area.height - bottom + scale.gap) / rows.length,
    );
    const top = area.y + (area.height - bottom + scale.gap - height * rows.length) / 2;
    const open = hasSide && failing.length > 0 ? failing : rows;
    const folded = scale.subject * 5.1;
    let next = top;
    for (const own of rows) {
      const isFolded = !open.includes(own);
      const share = isFolded ? folded : folded + ((height - folded) * rows.length) / open.length;
      drawRow(
        sketch,
        { ...own, isFolded, hasAddress: hasSide },
        rect(area.x, next, width, share - scale.gap),
        axis,
        t,
      );
      next += share;
    }
    if (bottom > 0) sketch.fill(footer, rect(area.x, bottomOf(area) - footer.height, width, 0));
    if (hasSide) drawSide(sketch, { service, rows, endpoints, clients: hasClients && clients }, reading);
  };
});
