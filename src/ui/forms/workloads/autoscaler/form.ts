/** The utilization that an autoscaler has measured, against its target, and the replica count that follows. */
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import type { HorizontalPodAutoscaler } from '../../../../kube/types/autoscaling.ts';
import { keyOf } from '../../../../kube/json/value.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { CONTROLLERS } from '../../../cluster-model/components/topology.ts';
import { isWrite } from '../../../trace/hop-search.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { latestHop, together } from '../../parts/sources.ts';
import {
  allOf,
  inferred,
  observedAll,
  stateOf,
  stored,
  type Cited,
  type Evidence,
} from '../../../../protocol/evidence.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rect, rightOf, rowOf } from '../../../diagram/geometry.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { podOfProcess } from '../../../trace/dynamic-components.ts';
import { clientsAt } from '../../../trace/traffic/responses.ts';
import type { Field, Note } from '../../../shapes/poses/pose.ts';
import {
  bold,
  centred,
  GROUND,
  icon,
  INK,
  inkOf,
  paragraph,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { smallPod } from '../../../shapes/pods/pod.ts';
import { cpuTargetOf } from '../../../cluster-model/objects/cpu-target.ts';
import { podId, podTarget } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { plain, specOf } from '../../../story/poses/fields.ts';
import { heldMilliCpuOf } from '../../../story/poses/node-usage.ts';
import { defineForm } from '../../declare.ts';
import { connect } from '../../parts/connect.ts';
import { statusBox } from '../../parts/marks.ts';
import { addonsAt, panel, titleRow } from '../../parts/panels.ts';
import { foldPods, type FormPod, formPodOf, morePods, podBlock, podKeyOf } from '../../parts/pods.ts';
import { fieldRow, paper } from '../../parts/records.ts';
import { earlierOf, recordOf } from '../history.ts';
import { declaration, type Reading } from './declaration.ts';
import { recommendationOf, toleratedRangeOf, type Usage, utilizationOf } from './recommendation.ts';
import { drawGrowth, drawLevel, drawTank, drawThreshold } from '../../parts/gauge.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

const PODS_MAX = 20;
const POD_PITCH_MIN = 16;
/** The scale covers this many, so that it rests while the load falls. */
const MEASUREMENTS_MAX = 20;

interface Status {
  readonly currentReplicas?: number;
  readonly desiredReplicas?: number;
  readonly conditions?: readonly { readonly type: string; readonly status: string }[];
}

/** What the autoscaler had from metrics-server when it wrote its status. */
interface Measurement extends Usage, Cited {
  /** In percent of each Pod's request, by the Pod's key. A new Pod has none yet. */
  readonly percents: ReadonlyMap<string, number>;
  readonly desired: number;
}

function measurementsOf({ trace, key, us }: Reading, pods: readonly Pod[]): readonly Measurement[] {
  const recent = trace.objectHistory(key).filter(({ atUs }) => atUs <= us);
  return recent.slice(-MEASUREMENTS_MAX).map(({ atUs, object }) => {
    const {
      conditions = [],
      currentReplicas: replicas = 0,
      desiredReplicas: desired = 0,
    } = (object as { status?: Status } | null)?.status ?? {};
    const isActive = conditions.some((one) => one.type === 'ScalingActive' && one.status === 'True');
    const server = trace.dynamicComponents.presentAt(atUs).find(({ kind }) => kind === 'metrics-server');
    const usage =
      viewStateDetailOf(trace.viewStateAt(server?.id ?? '', atUs), 'metrics-server')?.milliCpu ?? {};
    const samples = pods.flatMap((pod) => {
      const [used, requested] = [usage[keyOf(pod)], heldMilliCpuOf(pod)];
      return isActive && used !== undefined && requested > 0 ? [{ key: podKeyOf(pod), used, requested }] : [];
    });
    const percents = new Map(samples.map((sample) => [sample.key, utilizationOf([sample])]));
    const evidence = together(
      evidenceAt(trace, key, atUs),
      samples.length > 0 && server ? stateOf(server.id, atUs) : undefined,
    );
    return {
      evidence,
      percents,
      desired,
      replicas,
      measured: samples.length,
      average: utilizationOf(samples),
    };
  });
}

const peakOf = ({ percents }: Measurement): number => Math.max(0, ...percents.values());

/** Its evidence is that of the latest measurement. */
interface Load extends Cited {
  readonly pods: readonly FormPod[];
  readonly colour: string;
  readonly target: number;
  readonly top: number;
  readonly now: Measurement | undefined;
  readonly spec: HorizontalPodAutoscaler['spec'];
  /** How many Pods a later scale-up will add. */
  readonly missing: number;
  readonly isSliced: boolean;
  readonly isGrowing: boolean;
  /** The first Pod's highest recent load, if other Pods have taken some of it since. */
  readonly before: (Cited & { readonly percent: number }) | undefined;
}

function drawSpread(
  sketch: Sketch,
  { before, colour, now, pods, evidence }: Load,
  slots: readonly Rect[],
  yOf: (percent: number) => number,
  t: Translate,
): void {
  const [first] = slots;
  const levels = pods
    .map(({ key }) => now?.percents.get(key))
    .filter((percent) => percent !== undefined)
    .map(yOf);
  if (before === undefined || first === undefined || levels.length < pods.length) return;
  const [top, highest] = [yOf(before.percent), Math.min(...levels)];
  sketch.paint(
    'before',
    surface('none', { stroke: colour, strokeWidth: 1.6, isDashed: true, radius: 7 }),
    rect(first.x + 3, top, first.width - 6, (levels[0] as number) - top),
  );
  for (const [i, level] of levels.slice(1).entries()) {
    const y = highest - 14 - ((highest - 14 - top) * (i + 0.5)) / (levels.length - 1);
    const { x } = centreOf(slots[i + 1] as Rect);
    sketch.wire(`spread:${i}`, [point(rightOf(first) - 3, y), point(x, y), point(x, level - 3)], {
      colour: tint(colour, 0.7),
      width: 4,
      evidence: allOf(before.evidence, evidence),
      span: [0.3, 0.8],
    });
  }
  sketch.place(
    'was',
    centred(
      { evidence: before.evidence },
      bold(`${before.percent}%`, sketch.scale.subject, TONES.bad),
      word(t('form.autoscaler.before'), sketch.scale.label),
    ),
    point(first.x - 6, top),
    [1, 0],
  );
}

/** A load of several targets is cut into the shares that one Pod should have. */
function drawSlices(
  sketch: Sketch,
  slot: Rect,
  percent: number,
  target: number,
  yOf: (percent: number) => number,
): void {
  const count = Math.ceil(percent / target);
  const { label } = sketch.scale;
  if (count < 3 || yOf(0) - yOf(target) < label * 1.6) return;
  for (let i = 0; i < count; i++) {
    const [id, cue] = [`slice:${slot.x}:${i}`, 0.3 + (0.4 * i) / count];
    const middle = (yOf(i * target) + yOf(Math.min(percent, (i + 1) * target))) / 2;
    if (i > 0)
      sketch.paint(id, surface(GROUND, { radius: 0 }), rect(slot.x, yOf(i * target) - 2, slot.width, 4), cue);
    if (percent - i * target > target / 2)
      sketch.place(`${id}:n`, { ...bold(`Pod ${i + 1}`, label), cue }, point(centreOf(slot).x, middle));
  }
}

/** The Pods that the formula asks for, beyond what one scale-up may add. */
function drawMissing(sketch: Sketch, { missing: count, evidence }: Load, tank: Rect, t: Translate): void {
  const { gap, label, subject } = sketch.scale;
  const paint = surface('none', { stroke: QUIET, strokeWidth: 2, isDashed: true, radius: 9 });
  const words = [t('form.autoscaler.later', { count }), `+${count}`]
    .map((one) => bold(one, label))
    .find(({ width }) => width < tank.width);
  sketch.paint('missing:tank', paint, tank);
  sketch.fill(
    centred({ id: 'missing', paint, evidence: inferred('next-step', [evidence]) }, words),
    rect(tank.x, bottomOf(tank) + gap, tank.width, subject * 1.9),
  );
}

function drawUsage(
  sketch: Sketch,
  load: Load,
  pod: FormPod,
  slot: Rect,
  yOf: (percent: number) => number,
): void {
  const [{ colour, target, now }, { scale }] = [load, sketch];
  const percent = now?.percents.get(pod.key);
  const upTo = (value: number) => rect(slot.x, yOf(value), slot.width, bottomOf(slot) - yOf(value));
  drawTank(sketch, pod.key, upTo(100), load.evidence);
  drawLevel(sketch, pod.key, upTo(percent ?? 0), colour);
  const isOverflowing = (percent ?? 0) > Math.max(100, target * 2);
  if (load.isSliced && isOverflowing) drawSlices(sketch, slot, percent ?? 0, target, yOf);
  const text = bold(
    percent === undefined ? '?' : `${percent}%`,
    slot.width > scale.subject * 3.2 ? scale.subject : SMALL.label,
    percent === undefined ? QUIET : percent > target * 1.5 ? TONES.bad : INK,
  );
  if (text.width < slot.width)
    sketch.place(
      `percent:${pod.key}`,
      text,
      point(centreOf(slot).x, yOf(isOverflowing ? (percent ?? 0) : 0) - 3),
      ANCHORS.bottom,
    );
}

/** The band around the target in which the average changes nothing. */
function drawTolerance(
  sketch: Sketch,
  { target, spec }: Load,
  plot: Rect,
  yOf: (percent: number) => number,
  t: Translate,
): void {
  const [[low, high], { label, subject }] = [toleratedRangeOf(target, spec.behavior), sketch.scale];
  const [top, ink] = [Math.max(plot.y, yOf(high)), inkOf(TONES.good)];
  sketch.paint(
    'tolerance',
    surface(tint(TONES.good, 0.22), { radius: 0 }),
    rect(plot.x - 8, top, plot.width + 16, yOf(low) - top),
  );
  const size = Math.max(13, label - 3);
  sketch.place(
    'tolerance:name',
    column(
      {},
      !sketch.isNarrow && word(t('form.autoscaler.tolerance'), size, ink),
      bold(`${Math.round(low)}–${Math.round(high)}%`, size, ink),
    ),
    point(rightOf(plot) + (sketch.isNarrow ? 8 : 14), yOf(target) + subject * 1.3),
    [0, 0],
  );
}

function drawLoad(sketch: Sketch, load: Load, plot: Rect, t: Translate): void {
  const { pods, target, top, missing } = load;
  const { scale } = sketch;
  const yOf = (percent: number) => bottomOf(plot) - (plot.height * percent) / top;
  const slots = rowOf(
    plot,
    Math.max(4, pods.length + Number(missing > 0)),
    pods.length > 6 ? 4 : scale.gap * 1.5,
  );
  if (load.isSliced && load.now?.measured) drawTolerance(sketch, load, plot, yOf, t);
  for (const [i, pod] of pods.entries()) {
    const slot = slots[i] as Rect;
    drawUsage(sketch, load, pod, slot, yOf);
    const own = slot.width > scale.subject * 3.4 ? scale : SMALL;
    const block = podBlock({ ...pod, app: '' }, own, '', { padding: 2, height: 0 });
    sketch.fill(
      block.width <= slot.width
        ? block
        : smallPod({ ...pod, role: 'subject', status: '' }, false, {
            id: podId(pod.key),
            evidence: pod.evidence,
            target: podTarget(pod.key),
          }),
      rect(slot.x, bottomOf(plot) + scale.gap, slot.width, scale.subject * 1.9),
    );
  }
  drawSpread(sketch, load, slots, yOf, t);
  if (missing > 0)
    drawMissing(sketch, load, { ...(slots[pods.length] as Rect), y: yOf(100), height: yOf(0) - yOf(100) }, t);
  if (load.isGrowing)
    drawGrowth(
      sketch,
      { ...(slots[0] as Rect), y: yOf(top * 0.85), height: yOf(target * 0.7) - yOf(top * 0.85) },
      t('form.autoscaler.growth'),
    );
  sketch.wire('request:tick', [point(plot.x - 4, yOf(100)), point(plot.x + 10, yOf(100))], { colour: INK });
  drawThreshold(sketch, 'target', {
    from: plot.x - 8,
    to: rightOf(plot) + 8,
    y: yOf(target),
    isEnforced: false,
    name: t('form.autoscaler.target'),
    value: `${target}%`,
    side: 'right',
  });
  sketch.place(
    'request',
    column(
      { align: 'end' },
      bold('100%', scale.label, 'var(--t2)'),
      word(t('form.autoscaler.ofRequest'), Math.max(13, scale.label - 3)),
    ),
    point(plot.x - 6, yOf(100)),
    ANCHORS.right,
  );
}

const termBox = (value: string, name: string, scale: Scale, ink = INK): Box =>
  centred({}, bold(value, scale.subject * 1.1, ink), word(name, Math.max(13, scale.label - 2), 'var(--t2)'));

function comparisonOf({ now, target }: Load, scale: Scale, t: Translate): Box {
  const average = now?.average ?? 0;
  return row(
    { gap: scale.padding, align: 'start' },
    termBox(`${average}%`, t('form.autoscaler.average'), scale, average > target ? TONES.bad : INK),
    termBox(average > target ? '>' : '≤', '', scale),
    termBox(`${target}%`, t('form.autoscaler.target'), scale),
  );
}

/** The count may differ from the formula's: within the tolerance, during a fast scale-up, or before a scale-down. */
function formulaOf({ now, target, colour, spec }: Load, scale: Scale, t: Translate): Box {
  if (!now?.percents.size)
    return row(
      { gap: 6 },
      icon('warning', scale.subject, TONES.warning),
      bold(t('form.autoscaler.unknown'), scale.subject, inkOf(TONES.warning)),
    );
  const { exact, rounded, isTolerated, wanted } = recommendationOf(now, target, spec.behavior);
  const { minReplicas = 1, maxReplicas, metrics = [] } = spec;
  const count = now.desired;
  const delay =
    count < wanted ? (count === maxReplicas ? 'atMax' : 'first') : count === minReplicas ? 'atMin' : 'held';
  const notes = [
    isTolerated && t('form.autoscaler.tolerated', { count: wanted }),
    count !== wanted && t(`form.autoscaler.${delay}`, { count }),
    metrics.length > 1 && t('form.autoscaler.others', { count: metrics.length - 1 }),
  ];
  const term = (value: string, name: string, ink = INK) => termBox(value, name, scale, ink);
  return column(
    { gap: 2 },
    row(
      { gap: scale.gap, align: 'start' },
      term(String(now.measured), t('form.autoscaler.pods', { count: now.measured })),
      term('×', ''),
      term(`${now.average}%`, t('form.autoscaler.average')),
      term('÷', ''),
      term(`${target}%`, t('form.autoscaler.target')),
    ),
    row(
      { gap: scale.gap },
      bold(`= ${exact}`, scale.subject * 1.1),
      exact !== rounded && word(t('form.autoscaler.roundedUp'), Math.max(13, scale.label - 2), 'var(--t2)'),
      exact !== rounded &&
        bold(String(rounded), scale.subject * 1.1, wanted === rounded ? inkOf(colour) : QUIET),
    ),
    ...notes.map((note) => note !== false && paragraph(note, scale.label, scale.subject * 11, 'var(--t2)')),
  );
}

function metricsNoteOf(reading: Reading): Note {
  const { cluster, t } = reading;
  // The program outlives its Pod's deletion for a while.
  const isUp = addonsAt(reading, 'metrics-server')
    .flatMap((part) => cluster.index.get<Pod>(podOfProcess(part)) ?? [])
    .some(isPodActive);
  return isUp
    ? { text: t('form.autoscaler.measures'), tone: 'good' }
    : { text: t('canvas.fault.stop'), tone: 'bad', icon: 'fault' };
}

const rateBox = (rate: string, { scale, isNarrow }: Sketch): Box =>
  row(
    { gap: scale.gap },
    icon('users', scale.subject, REQUEST_COLOUR),
    bold(rate, isNarrow ? scale.label : scale.subject, REQUEST_COLOUR),
  );

/** It is as open as the count, so that a question hints at neither. */
const requestField = (pod: Pod | undefined, count: Field, t: Translate): Field =>
  plain(t('form.autoscaler.request'), pod && count.value !== '?' ? `${heldMilliCpuOf(pod)}m` : '?');

function loadOf(
  reading: Reading,
  { spec }: HorizontalPodAutoscaler,
  pods: readonly Pod[],
  target: number,
  colour: string,
): Load {
  const all = measurementsOf(reading, pods);
  const now = all.at(-1);
  const [peak] = all
    .map(({ percents, evidence }) => ({
      evidence,
      percent: (pods[0] && percents.get(podKeyOf(pods[0]))) ?? 0,
    }))
    .toSorted((a, b) => b.percent - a.percent);
  // A question shows the measurement without the Pods that it leads to.
  const isUndecided = reading.has('hide:formula');
  const shown = isUndecided ? pods.filter((pod) => now?.percents.has(podKeyOf(pod))) : pods;
  const wanted =
    now && !isUndecided
      ? Math.min(spec.maxReplicas ?? Infinity, recommendationOf(now, target, spec.behavior).wanted)
      : 0;
  return {
    evidence: now?.evidence ?? reading.cluster.evidenceOf(reading.key),
    colour,
    target,
    now,
    spec,
    missing: now?.percents.size && wanted > now.desired ? wanted - pods.length : 0,
    isSliced: !isUndecided,
    isGrowing: reading.has('with:growth'),
    top: Math.max(250, target * 1.2, ...all.map(peakOf)) * 1.1,
    before:
      now && !reading.has('hide:before') && pods.length > 1 && peak && peak.percent > peakOf(now) + 50
        ? peak
        : undefined,
    pods: shown.map((pod) => formPodOf(pod, reading)),
  };
}

export const autoscalerForm = defineForm(declaration, (reading) => {
  const { key, cluster, t, trace, us } = reading;
  const autoscaler = cluster.index.get<HorizontalPodAutoscaler>(key);
  const target = autoscaler && cpuTargetOf(autoscaler);
  const { scaleTargetRef } = autoscaler?.spec ?? {};
  const workload = cluster.index.all.find(
    ({ object: { kind, metadata } }) =>
      kind === scaleTargetRef?.kind &&
      metadata.name === scaleTargetRef?.name &&
      metadata.namespace === autoscaler?.metadata.namespace,
  );
  if (autoscaler === undefined || target === undefined || workload === undefined) return undefined;
  const pods = cluster
    .podsOf(workload.object)
    .filter(isPodActive)
    .toSorted((a, b) =>
      (a.metadata.creationTimestamp ?? '').localeCompare(b.metadata.creationTimestamp ?? ''),
    );
  const colour = cluster.colourOf(workload.object);
  const load = loadOf(reading, autoscaler, pods, target, colour);
  const { now, isSliced } = load;
  const replicas = specOf(workload.object).replicas ?? 1;
  const was = specOf(earlierOf(reading, workload.key)).replicas ?? replicas;
  const count: Field =
    was === replicas
      ? plain('replicas', replicas)
      : isSliced
        ? { ...plain('replicas', replicas), look: 'stamp', was: String(was) }
        : plain('replicas', '?');
  const [metrics, perSecond] = [metricsNoteOf(reading), clientsAt(trace, us)?.perSecond ?? 0];
  const usagePath = `/apis/metrics.k8s.io/v1beta1/namespaces/${autoscaler.metadata.namespace}/pods`;
  const response = latestHop(
    reading,
    ({ to, role, label }) => role === 'answer' && to.startsWith(CONTROLLERS) && label.startsWith(usagePath),
  );
  const scaled =
    was === replicas
      ? undefined
      : latestHop(
          reading,
          (hop) =>
            hop.subject === workload.key &&
            hop.from.startsWith(CONTROLLERS) &&
            isWrite(hop) &&
            hop.label.endsWith('/scale'),
        );
  // Without a write in this step, the arrow is the autoscaler's scaleTargetRef.
  const scaling =
    observedAll([scaled]) ?? allOf(stored(key, autoscaler), stored(workload.key, workload.object));

  return (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const decision = panel(
      { id: 'controllers', evidence: load.evidence, grow: 1, justify: 'centre' },
      scale,
      titleRow('controllers', t('stage.controller', { kind: 'HPA' }), scale),
      (isSliced ? formulaOf : comparisonOf)(load, scale, t),
    );
    const record = paper(
      recordOf(workload.key, workload.object, colour),
      scale,
      fieldRow(count, colour, scale),
      !isNarrow && fieldRow(requestField(pods[0], count, t), colour, scale),
    );
    const source = panel(
      { id: 'metrics', isBroken: metrics.tone === 'bad' },
      scale,
      titleRow('gauge', 'metrics-server', scale),
      statusBox(metrics, scale),
    );
    const side = isNarrow
      ? column(
          { gap: scale.gap },
          row({ gap: scale.gap, align: 'stretch' }, { ...source, grow: 1 }, record),
          decision,
        )
      : column({ gap: scale.subject * 1.1, width: scale.subject * 12.6 }, source, decision, record);
    sketch.fill(side, isNarrow ? { ...area, height: 0 } : { ...area, width: 0 });
    const link = (from: string, to: string, isLive: boolean, evidence: Evidence) =>
      connect(sketch, from, to, {
        id: `to:${to}`,
        width: 3,
        ...(isLive && now?.percents.size
          ? { colour: INK, evidence }
          : { evidence: undefined, isDotted: true }),
      });
    if (!isNarrow) {
      link('metrics', 'controllers', metrics.tone !== 'bad', observedAll([response]) ?? load.evidence);
      link('controllers', recordId(workload.key), true, scaling);
    }
    const [x, y] = isNarrow ? [0, side.height + scale.gap] : [side.width + scale.padding * 1.5, 0];
    const room = rect(area.x + x, area.y + y, area.width - x, area.height - y);
    const title = row(
      { gap: scale.gap },
      bold(t('form.autoscaler.usage'), scale.subject),
      row({ grow: 1 }),
      (perSecond > 0 || load.isGrowing) && rateBox(t('form.perSecond', { count: perSecond }), sketch),
    );
    const [left, right] = [scale.label * 5.8, scale.subject * 4.2];
    const width = room.width - left - right;
    const [shown, folded] = foldPods(load.pods, Math.min(PODS_MAX, Math.floor(width / POD_PITCH_MIN) - 1));
    const heading = column({}, title, row({}, morePods(folded, scale, t)));
    sketch.fill(panel({ id: 'load' }, scale, heading), room);
    const top = heading.height + scale.padding * 2;
    const height = room.height - top - scale.subject * 1.9 - scale.gap - scale.padding;
    drawLoad(sketch, { ...load, pods: shown }, rect(room.x + left, room.y + top, width, height), t);
  };
});
