/** A gauge for each container on a node, against its request and limit, and one for the node. */
import { allOf, stateOf } from '../../../../protocol/evidence.ts';
import type { KubeletDetail } from '../../../../protocol/view-state.ts';
import { type Box, type Child, row, SPACER } from '../../../diagram/box.ts';
import {
  bottomOf,
  centreOf,
  overlaps,
  point,
  type Rect,
  rect,
  rightOf,
  rowOf,
} from '../../../diagram/geometry.ts';
import { elide, wrapText } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { bold, centred, icon, INK, GROUND, LINE, surface, TONES, word } from '../../../shapes/basics.ts';
import { fittedCode } from '../../../shapes/fitted-code.ts';
import { nodeShape, nodeTitle } from '../../../shapes/things/node.ts';
import { closedPod, podInk, podTarget } from '../../../shapes/things/pod.ts';
import { defineForm } from '../../declare.ts';
import { keep } from '../../parts/fold.ts';
import { outcomeMark, statusBox } from '../../parts/marks.ts';
import { panel, standsFor } from '../../parts/panels.ts';
import { morePods, podBlock } from '../../parts/pods.ts';
import { declaration } from './declaration.ts';
import { drawGrowth, drawLevel, drawTank, drawThreshold, ghostOf } from '../../parts/gauge.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { drawExcess, drawUnmetNeed } from './comparisons.ts';
import { drawNode, ENLARGED_WIDTH, isShort } from './node-gauge.ts';
import { amountText, type Gauge, gaugesOf, MIB, PLANNED, plannedOf } from './read-gauges.ts';
import { drawKubelet, KUBELET_WIDTH, restartsBox } from './kubelet.ts';

const GAUGES_MAX = 4;
const LABEL_HEIGHT = 20;

function drawKill(sketch: Sketch, gauge: Gauge, tank: Rect, t: Translate): void {
  const { id, exit, restarts = 0 } = gauge;
  const { scale, isNarrow } = sketch;
  const card = gauge.hasKubelet
    ? centred(
        { padding: [2, 8], paint: surface(GROUND) },
        bold(t('form.memory.grows'), scale.label, TONES.bad),
      )
    : restartsBox(sketch, gauge, tank, t);
  const { x } = centreOf(tank);
  // A low tank, or a label in it, leaves no room for the arrow.
  const y = bottomOf(tank) - Math.max(scale.subject * 2, card.height + 10);
  const tip = Math.min(y, tank.y + scale.subject * 0.7);
  drawLevel(sketch, id, tank, TONES.bad, true);
  const way = rect(x - 2, tip, 4, y - tip);
  if (tip + scale.label < y && sketch.labels.every((label) => !overlaps(label.rect, way)))
    sketch.wire(`rise:${id}`, [point(x, y), point(x, tip)], {
      colour: TONES.bad,
      width: 4,
      evidence: gauge.evidence,
      span: [0.3, 0.7],
    });
  sketch.label(
    `kill:${id}`,
    centred(
      { gap: 2, cue: 0.7 },
      bold('OOMKilled', scale.subject, TONES.bad),
      !isNarrow && bold(t('form.memory.byKernel'), scale.label, TONES.bad),
      exit && bold(t('stage.time.exit', { code: exit.code }), scale.label, TONES.bad),
      outcomeMark(false, scale.subject * 1.3),
    ),
    point(x, tip),
    ANCHORS.bottom,
  );
  if (restarts > 0) sketch.label(`restarts:${id}`, card, point(x, bottomOf(tank) - 4), ANCHORS.bottom);
}

/** A tank that leaves the scale has a gap in it. */
function drawBreak(sketch: Sketch, id: string, slot: Rect): void {
  const { subject } = sketch.scale;
  const points = Array.from({ length: 9 }, (_, i) =>
    point(slot.x - 2 + ((slot.width + 4) * i) / 8, slot.y + subject * (i % 2 === 0 ? 1.1 : 1.6)),
  );
  sketch.wire(`break:${id}`, points, { colour: GROUND, width: subject * 0.5 });
  for (const side of [-1, 1])
    sketch.wire(
      `break:${id}:${side}`,
      points.map(({ x, y }) => point(x, y + side * subject * 0.25)),
      { colour: LINE, width: 1.5 },
    );
}

const endBox = (end: string, hasKubelet: boolean, { scale, isNarrow }: Sketch, t: Translate): Box =>
  centred(
    {},
    icon('eviction', scale.subject * 1.8, TONES.bad),
    bold(end, scale.subject, TONES.bad),
    end === 'Evicted' && !isNarrow && !hasKubelet && bold(t('form.memory.byKubelet'), scale.label, TONES.bad),
  );

function tankOf({ limit }: Gauge, slot: Rect, top: number): Rect {
  const height = slot.height * Math.min(1, (limit || top) / top);
  return { ...slot, y: bottomOf(slot) - height, height };
}

function verbOf({ end, used, compares }: Gauge, t: Translate): string | undefined {
  if (end) return t('form.memory.used');
  if (used === 0) return t('form.memory.willNeed');
  // Below an excess, a bare amount could be read as the rest.
  return compares === 'excess' ? t('form.memory.uses') : undefined;
}

function drawLevels(sketch: Sketch, gauge: Gauge, slot: Rect, top: number, t: Translate): void {
  const { id, pod, used, demand, limit, end } = gauge;
  const { scale } = sketch;
  const yOf = (bytes: number) => bottomOf(slot) - slot.height * Math.min(1, bytes / top);
  const upTo = (bytes: number) => rect(slot.x, yOf(bytes), slot.width, bottomOf(slot) - yOf(bytes));
  const { x } = centreOf(slot);
  if (end === 'OOMKilled' && limit > 0) return drawKill(sketch, gauge, upTo(limit), t);
  const isGhost = end !== undefined || used === 0;
  const bytes = isGhost ? demand : used;
  if (!isGhost) drawLevel(sketch, id, upTo(used), pod.colour);
  else if (bytes > 0) sketch.paint(`demand:${id}`, ghostOf(pod.colour), upTo(bytes));
  if (limit === 0 || bytes > top) drawBreak(sketch, id, slot);
  // The edge of a low level would run through the amount.
  const isLow = !isGhost && upTo(used).height < scale.subject * 1.7;
  const verb = verbOf(gauge, t);
  sketch.place(
    `used:${id}`,
    centred(
      { cue: 0.3 },
      end && endBox(end, gauge.hasKubelet === true, sketch, t),
      bytes > 0 && verb !== undefined && word(verb, scale.label, INK),
      bytes > 0 && bold(amountText(bytes), scale.subject),
    ),
    point(x, isLow ? yOf(used) - 2 : bottomOf(slot) - 8),
    ANCHORS.bottom,
  );
}

/** How far the container could grow: to its limit, or off the scale. */
function drawWorstCase(
  sketch: Sketch,
  { id, used, limit }: Gauge,
  slot: Rect,
  top: number,
  t: Translate,
): void {
  const { subject, label } = sketch.scale;
  const yOf = (bytes: number) => bottomOf(slot) - slot.height * Math.min(1, bytes / top);
  const [y, { x }] = [yOf(limit || top), centreOf(slot)];
  const area = { ...slot, y, height: Math.max(subject * 3, yOf(used) - y) };
  const hasNote = limit === 0 && !sketch.isNarrow;
  drawGrowth(sketch, area, '', 'growth', [
    limit === 0 ? subject * 2.2 + (hasNote ? label * 3 : 0) : 0,
    subject * 1.4,
  ]);
  if (hasNote) {
    const note = centred(
      {},
      word(t('form.memory.noLimit'), label, INK),
      bold(t('form.memory.couldFill'), label),
    );
    sketch.label(`worst:${id}`, note, point(x, y + subject * 2.4), ANCHORS.top);
  }
  if (limit === 0) return;
  const verdict = !sketch.isNarrow && bold(t('form.memory.wouldKill'), label, TONES.bad);
  sketch.label(
    `worst:${id}`,
    centred({ gap: 2 }, verdict, outcomeMark(false, subject)),
    point(x, y + 4),
    ANCHORS.bottom,
  );
}

const hasUnmetNeed = ({ compares, demand, limit }: Gauge): boolean =>
  compares === 'need' && limit > 0 && demand > limit;

function drawGauge(sketch: Sketch, gauge: Gauge, slot: Rect, top: number, t: Translate): void {
  const { id, pod, note } = gauge;
  const { scale, isNarrow } = sketch;
  drawTank(sketch, id, tankOf(gauge, slot, top), gauge.evidence);
  if (gauge.isSupposed) drawWorstCase(sketch, gauge, slot, top, t);
  const upTo = (bytes: number) => tankOf({ ...gauge, limit: bytes }, slot, top);
  if (hasUnmetNeed(gauge)) drawUnmetNeed(sketch, gauge, upTo, t);
  else drawLevels(sketch, gauge, slot, top, t);
  if (gauge.compares === 'excess') drawExcess(sketch, gauge, upTo, t);
  else if (gauge.request + gauge.limit === 0 && !isNarrow && !gauge.isSupposed)
    sketch.place(
      `unset:${id}`,
      centred(
        {},
        // Any other class comes from CPU settings, which are not shown.
        gauge.qosClass === 'BestEffort' &&
          row({ gap: 5 }, word('QoS', scale.label, INK), bold(gauge.qosClass, scale.label)),
        ...wrapText(
          t('form.memory.unset'),
          { size: scale.label },
          Math.min(slot.width, scale.label * 11.5),
          2,
        ).map((line) => word(line, scale.label, INK)),
      ),
      point(centreOf(slot).x, slot.y + scale.subject * 2.4),
      ANCHORS.top,
    );
  const letters = Math.floor(slot.width / (scale.label * 0.6));
  // A random suffix alone does not say which app a Pod belongs to.
  const whole = pod.name.startsWith(pod.app) ? pod.name : `${pod.app}…${pod.name}`;
  const fits = whole.length <= Math.min(scale.lettersMax / 2, (slot.width - 4) / (scale.subject * 0.6));
  const [name, second] = fits ? [whole, note] : [pod.name, (note === 'Running' && pod.app) || note];
  sketch.fill(
    podBlock({ ...pod, name }, scale, elide(second, letters), {
      id: `pod:${id}`,
      padding: [2, 2],
      ...(id === PLANNED && { target: standsFor(pod.name) }),
    }),
    rect(slot.x, bottomOf(slot) + scale.gap, slot.width, scale.subject * 2.8),
  );
}

/** A line near the bottom has no room below it, so its label goes to the top of the column. */
const labelPlaceOf = (kind: 'request' | 'limit', slot: Rect, share: number): { readonly labelY?: number } =>
  slot.height * share < LABEL_HEIGHT ? { labelY: slot.y + (kind === 'request' ? LABEL_HEIGHT : 0) } : {};

/** Neighbours with the same amount share a line, and its label is left of the first one. */
function drawLines(
  sketch: Sketch,
  gauges: readonly Gauge[],
  slots: readonly Rect[],
  top: number,
  t: Translate,
): void {
  for (const kind of ['request', 'limit'] as const)
    for (const [i, gauge] of gauges.entries()) {
      const amountOf = (one?: Gauge) => (kind === 'request' && one?.request === one?.limit ? 0 : one?.[kind]);
      const bytes = amountOf(gauge);
      if (!bytes || amountOf(gauges[i - 1]) === bytes) continue;
      const end = gauges.findIndex((other, j) => j > i && amountOf(other) !== bytes);
      const [first, last] = [slots[i], slots[(end < 0 ? gauges.length : end) - 1]] as [Rect, Rect];
      const room = (first.height * Math.abs(gauge.limit - bytes)) / top;
      const isCrowded = kind === 'request' && gauge.limit > 0 && room < sketch.scale.label * 2.8;
      drawThreshold(sketch, `${kind}:${gauge.id}`, {
        from: first.x - 8,
        to: rightOf(last) + 8,
        y: bottomOf(first) - (first.height * bytes) / top,
        isEnforced: kind === 'limit',
        name: t(`form.memory.${kind}`),
        value: amountText(bytes),
        side: i === 0 && !isCrowded ? 'left' : 'above',
        ...labelPlaceOf(kind, first, bytes / top),
      });
    }
}

/** Crash loops that the step is not about have a small block and no gauge. The first one is at `first`. */
function drawCrashes(sketch: Sketch, crashes: readonly Gauge[], first: Rect, t: Translate): void {
  const size = Math.max(13, sketch.scale.label - 3);
  for (const [i, { id, pod }] of crashes.entries())
    sketch.fill(
      closedPod(
        pod.key,
        pod,
        { id: `pod:${id}`, padding: 0, target: podTarget(pod.key) },
        fittedCode(pod.name, size, first.width - 4, podInk(pod)),
        sketch.isNarrow ? icon('cross', size, TONES.bad) : word(t('form.memory.crashing'), size, podInk(pod)),
      ),
      { ...first, y: first.y - i * (first.height + 4) },
    );
}

/** The kubelet keeps the condition for a while, so that it does not flap. */
const isRelieved = (gauges: readonly Gauge[], { memoryCapacityInBytes }: KubeletDetail): boolean =>
  gauges.reduce((sum, { used }) => sum + used, 0) < memoryCapacityInBytes / 2;

function pressureBoxes(
  { scale, isNarrow }: Sketch,
  gauges: readonly Gauge[],
  kubelet: KubeletDetail,
  t: Translate,
): readonly Child[] {
  if (!kubelet.hasMemoryPressure) return [];
  return [
    statusBox({ text: 'MemoryPressure', tone: 'bad' }, scale),
    !isNarrow && isRelieved(gauges, kubelet) && word(t('form.memory.lingers'), scale.label, 'var(--t2)'),
  ];
}

/** The kubelet is drawn to the right of the gauges, so it can only point at the last one. */
function kubeletTargetOf(
  gauges: readonly Gauge[],
  { scale, isNarrow }: Sketch,
  plot: Rect,
): Gauge | undefined {
  const last = gauges.at(-1);
  const hasRoom =
    !isNarrow &&
    plot.width >= scale.subject * (KUBELET_WIDTH + gauges.length * 8.5) &&
    plot.height >= scale.subject * 14;
  if (!hasRoom || last === undefined || hasUnmetNeed(last)) return undefined;
  return last.end === 'Evicted' || (last.end === 'OOMKilled' && last.restarts) ? last : undefined;
}

export const memoryForm = defineForm(declaration, (reading) => {
  const { key, trace, us, t } = reading;
  const node = key.slice('nodes/'.length);
  const kubelet = viewStateDetailOf(trace.viewStateAt(`kubelet/${node}`, us), 'kubelet');
  if (kubelet === undefined) return undefined;
  const all = gaugesOf(reading, node);
  const planned = plannedOf(reading).filter(({ pod }) => !all.some((one) => one.pod.name === pod.name));
  // Only the first gauge has room for its labels beside it, and a kill's marks would cover them elsewhere.
  const rankOf = ({ id, limit, end }: Gauge) =>
    limit > 0
      ? 1 + Number(end === 'OOMKilled' && all.every((one) => one.id === id || one.limit !== limit))
      : 0;
  const crashes = all.filter(({ end }) => end === 'OOMKilled' && reading.has('with:folded-crashes'));
  const open = all.filter((one) => !crashes.includes(one));
  const gauges = keep(
    [...open, ...planned].toReversed(),
    GAUGES_MAX,
    ({ id, pod }) => id === PLANNED || pod.isSubject,
    ({ end }) => end !== undefined,
    ({ limit }) => limit > 0,
  )
    .toReversed()
    .toSorted((a, b) => rankOf(b) - rankOf(a));
  const folded = open.filter((one) => !gauges.includes(one)).map(({ pod }) => pod);
  const marks = gauges.flatMap((one) => [one.limit, one.request, hasUnmetNeed(one) ? one.demand * 0.8 : 0]);
  const top = 1.35 * (Math.max(0, ...marks) || Math.max(64 * MIB, ...gauges.map(({ used }) => used)));

  return (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const title = row(
      { gap: scale.gap },
      nodeTitle(node, scale.subject),
      word(t('form.memory'), scale.label),
      ...pressureBoxes(sketch, all, kubelet, t),
      SPACER,
      morePods(folded, scale, t),
    );
    const vacancy = gauges.length === 0 && centred({ grow: 1 }, word(t('form.node.noPods'), scale.label));
    sketch.fill(panel(nodeShape(node), scale, title, vacancy));
    const [labels, nodeWidth] = isNarrow ? [68, 0] : [scale.subject * 5.6, scale.subject * 8.5];
    const y = area.y + title.height + scale.padding * 2 + scale.label * 0.6;
    const height = bottomOf(area) - y - scale.subject * 2.8 - scale.gap - scale.padding;
    const beside = nodeWidth + (!isNarrow && isShort(all, kubelet) ? scale.subject * ENLARGED_WIDTH : 0);
    const plot = rect(area.x + labels, y, area.width - labels - beside - scale.padding * 2, height);
    const target = kubeletTargetOf(gauges, sketch, plot);
    const aside = target ? scale.subject * KUBELET_WIDTH : 0;
    const width = Math.min(plot.width - aside, gauges.length * scale.subject * 12);
    const left = plot.x + (plot.width - aside - width) / 2;
    const slots = rowOf({ ...plot, x: left, width }, gauges.length, isNarrow ? 6 : scale.subject * 1.4);
    const corner = rect(
      area.x + scale.gap,
      bottomOf(plot) + scale.gap,
      labels - scale.gap * (isNarrow ? 1.5 : 3.5),
      scale.subject * 2.8,
    );
    drawCrashes(sketch, crashes, corner, t);
    drawLines(sketch, gauges, slots, top, t);
    for (const [i, gauge] of gauges.entries())
      drawGauge(sketch, { ...gauge, hasKubelet: gauge === target }, slots[i] as Rect, top, t);
    if (target) {
      const room = rect(left + width + scale.subject * 1.6, y, aside - scale.subject * 1.2, height);
      drawKubelet(sketch, target, room, sketch.rectOf(`pod:${target.id}`), t);
    }
    if (reading.has('with:growth') && slots[0] && gauges[0])
      drawGrowth(
        sketch,
        { ...slots[0], y: y + height * 0.08, height: height * Math.max(0.2, 0.91 - gauges[0].demand / top) },
        t('form.memory.growth'),
      );
    if (!isNarrow)
      drawNode(
        sketch,
        [...all, ...planned],
        kubelet,
        rect(rightOf(area) - nodeWidth * 0.76, y, nodeWidth * 0.44, height),
        allOf(stateOf(`kubelet/${node}`), ...all.map(({ evidence }) => evidence)),
        t,
      );
  };
});
