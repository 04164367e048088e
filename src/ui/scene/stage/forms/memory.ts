/** A gauge for each container on a node, against its request and limit, and one for the node. */
import { keyOf } from '../../../../kube/json/value.ts';
import { valueOf } from '../../../../kube/notation/quantity.ts';
import { EVICTION_MEMORY_IN_BYTES } from '../../../../kube/pods/node-resources.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { Container, Pod } from '../../../../kube/types/pod.ts';
import type { KubeletDetail } from '../../../../protocol/view-state.ts';
import { bottomOf, centreOf, point, type Rect, rect, rightOf, rowOf } from '../../../diagram/geometry.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { viewStateDetailOf } from '../../cluster/model/view-state-detail.ts';
import { bold, centred, icon, INK, inkOf, tint, TONES, word } from '../shapes/basics.ts';
import { nodeId } from '../shapes/node.ts';
import { statusField } from '../views/fields.ts';
import type { Form, FormReading } from './form.ts';
import { drawLevel, drawTank, drawThreshold } from './gauge.ts';
import { type FormPod, formPodOf, outcomeMark, panel, podBlock, statusBox, titleRow } from './parts.ts';
import { ANCHORS, type Sketch } from './sketch.ts';

const GAUGES_MAX = 4;
const MIB = 2 ** 20;

/** Amounts are in bytes, and 0 if they are not set. */
interface Gauge {
  readonly id: string;
  readonly pod: FormPod;
  readonly status: string;
  readonly used: number;
  readonly request: number;
  readonly limit: number;
  readonly restarts: number;
  readonly exit: { readonly code: number } | undefined;
  readonly qosClass: string;
  readonly end: 'OOMKilled' | 'Evicted' | undefined;
}

const amountText = (bytes: number): string =>
  bytes >= 1024 * MIB ? `${Math.round(bytes / MIB / 102.4) / 10} GiB` : `${Math.round(bytes / MIB)} MiB`;

const wasKilled = (
  state: string | undefined,
  exit: { readonly reason: string } | null | undefined,
): boolean => state !== 'Running' && exit?.reason === 'OOMKilled';

const qosClassOf = (pod: Pod): string => pod.status?.qosClass ?? '';
const statusOf = (pod: Pod): string => statusField(pod)?.value ?? '';

function gaugesOf(reading: FormReading, node: string, kubelet: KubeletDetail): readonly Gauge[] {
  const { trace, us, cluster, topology } = reading;
  const runtime = topology.machines.find(({ name }) => name === node)?.runtime ?? '';
  const running = viewStateDetailOf(trace.viewStateAt(runtime, us), 'runtime')?.containers ?? [];
  const containerOf = (pod: Pod, name: string) =>
    kubelet.pods.find(({ uid }) => uid === pod.metadata.uid)?.containers.find((one) => one.name === name);
  const gaugeOf = (pod: Pod, { name, resources }: Container): Gauge => {
    const { state, exit, restarts = 0 } = containerOf(pod, name) ?? {};
    const [request = 0, limit = 0] = [resources?.requests, resources?.limits].map((own) =>
      valueOf(own?.['memory']),
    );
    const isEvicted = pod.status?.reason === 'Evicted';
    const wanted = Math.max(
      0,
      ...running.filter((one) => one.pod === keyOf(pod) && one.name === name).map((one) => one.memoryInBytes),
    );
    const isKilled = wasKilled(state, exit) || (limit > 0 && wanted > limit);
    return {
      id: `${keyOf(pod)}/${name}`,
      pod: { ...formPodOf(pod, reading), ...(isKilled && { state: 'failing' }) },
      status: isEvicted ? 'Failed' : statusOf(pod),
      used: Math.min(wanted, limit || wanted),
      request,
      limit,
      restarts,
      exit,
      qosClass: qosClassOf(pod),
      end: isEvicted ? 'Evicted' : isKilled ? 'OOMKilled' : undefined,
    };
  };
  return cluster.index
    .list<Pod>('pods')
    .map(({ object }) => object)
    .filter((pod) => pod.spec.nodeName === node && !isSystemObject(pod))
    .toSorted((a, b) =>
      (a.metadata.creationTimestamp ?? '').localeCompare(b.metadata.creationTimestamp ?? ''),
    )
    .flatMap((pod) => pod.spec.containers.map((container) => gaugeOf(pod, container)));
}

function drawGauge(sketch: Sketch, gauge: Gauge, slot: Rect, top: number, t: Translate): void {
  const { id, pod, used, limit, end, restarts } = gauge;
  const { scale } = sketch;
  const yOf = (bytes: number) => bottomOf(slot) - slot.height * Math.min(1, bytes / top);
  const upTo = (bytes: number) => rect(slot.x, yOf(bytes), slot.width, bottomOf(slot) - yOf(bytes));
  const { x } = centreOf(slot);
  drawTank(sketch, id, limit > 0 ? upTo(limit) : slot);
  if (end === 'OOMKilled' && limit > 0) {
    drawLevel(sketch, id, upTo(limit), TONES.bad, true);
    sketch.wire(`rise:${id}`, [point(x, bottomOf(slot) - 10), point(x, yOf(limit) + scale.subject * 0.7)], {
      colour: TONES.bad,
      width: 4,
      hasArrow: true,
      span: [0.3, 0.7],
    });
    sketch.label(
      `kill:${id}`,
      centred(
        { gap: 2, cue: 0.7 },
        bold(end, scale.subject, TONES.bad),
        gauge.exit && bold(t('stage.time.exit', { code: gauge.exit.code }), scale.label, TONES.bad),
        outcomeMark(false, scale.subject * 1.3),
      ),
      point(x, yOf(limit) + scale.subject * 0.65),
      ANCHORS.bottom,
    );
  } else if (end)
    sketch.place(
      `end:${id}`,
      centred(
        { gap: 4 },
        icon('eviction', scale.subject * 1.8, TONES.bad),
        bold(end, scale.subject, TONES.bad),
      ),
      point(x, slot.y + slot.height * 0.68),
    );
  else {
    drawLevel(sketch, id, upTo(used), pod.colour);
    if (used > 0)
      sketch.place(
        `used:${id}`,
        { ...bold(amountText(used), scale.subject), cue: 0.3 },
        point(x, bottomOf(slot) - 8),
        ANCHORS.bottom,
      );
    if (used > top)
      sketch.place(
        `more:${id}`,
        icon('overflow', scale.subject * 1.8, inkOf(pod.colour)),
        point(x, slot.y + 4),
        ANCHORS.top,
      );
  }
  if (gauge.request === 0 && limit === 0 && !sketch.isNarrow)
    sketch.place(
      `unset:${id}`,
      centred({}, bold(gauge.qosClass, scale.label), word(t('form.memory.unset'), scale.label, INK)),
      point(x, slot.y + scale.subject * 2.4),
      ANCHORS.top,
    );
  const note = restarts > 0 ? t('form.restarts', { count: restarts }) : gauge.status;
  sketch.fill(
    podBlock(pod, scale, note, { id: `pod:${id}`, padding: [2, 2] }),
    rect(slot.x, bottomOf(slot) + scale.gap, slot.width, scale.subject * 2.8),
  );
}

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
      const bytes = gauge[kind];
      if (bytes === 0 || gauges[i - 1]?.[kind] === bytes || (kind === 'request' && bytes === gauge.limit))
        continue;
      const end = gauges.findIndex((other, j) => j > i && other[kind] !== bytes);
      const [first, last] = [slots[i], slots[(end < 0 ? gauges.length : end) - 1]] as [Rect, Rect];
      drawThreshold(sketch, `${kind}:${gauge.id}`, {
        from: first.x - 8,
        to: rightOf(last) + 8,
        y: bottomOf(first) - (first.height * bytes) / top,
        isEnforced: kind === 'limit',
        name: t(`form.memory.${kind}`),
        value: amountText(bytes),
        side: i === 0 ? 'left' : 'above',
      });
    }
}

function drawNode(
  sketch: Sketch,
  gauges: readonly Gauge[],
  kubelet: KubeletDetail,
  tank: Rect,
  t: Translate,
): void {
  const { scale } = sketch;
  const capacity = kubelet.memoryCapacityInBytes;
  drawTank(sketch, 'node', tank);
  let y = bottomOf(tank);
  for (const { id, pod, used, end } of gauges) {
    const height = end ? 0 : Math.min(y - tank.y, (tank.height * used) / capacity);
    y -= height;
    sketch.paint(
      `share:${id}`,
      { kind: 'rect', fill: tint(pod.colour, 0.55), radius: 2 },
      rect(tank.x + 3, y, tank.width - 6, height),
    );
  }
  const thresholdY = tank.y + (tank.height * EVICTION_MEMORY_IN_BYTES) / capacity;
  const { x } = centreOf(tank);
  sketch.wire('eviction', [point(tank.x - 8, thresholdY), point(rightOf(tank) + 8, thresholdY)], {
    colour: TONES.bad,
    width: 3,
  });
  sketch.place(
    'eviction',
    bold(t('form.memory.eviction'), scale.label, TONES.bad),
    point(x, thresholdY - 5),
    ANCHORS.bottom,
  );
  const used = gauges.reduce((sum, one) => sum + (one.end ? 0 : one.used), 0);
  sketch.place(
    'capacity',
    centred(
      {},
      bold(t('form.memory.node'), scale.label, INK),
      word(
        t('form.memory.of', { used: amountText(used), capacity: amountText(capacity) }),
        Math.max(13, scale.label - 2),
        'var(--t2)',
      ),
    ),
    point(x, bottomOf(tank) + scale.gap),
    ANCHORS.top,
  );
}

export const memoryForm: Form = (reading) => {
  const { key, trace, us, t } = reading;
  const node = key.slice('nodes/'.length);
  const kubelet = viewStateDetailOf(trace.viewStateAt(`kubelet/${node}`, us), 'kubelet');
  if (kubelet === undefined) return undefined;
  const all = gaugesOf(reading, node, kubelet);
  const gauges = all.slice(-GAUGES_MAX);
  const marks = gauges.flatMap(({ limit, request }) => [limit, request]);
  const top = 1.35 * (Math.max(0, ...marks) || Math.max(64 * MIB, ...gauges.map(({ used }) => used)));

  return (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const pressure = kubelet.hasMemoryPressure && statusBox({ text: 'MemoryPressure', tone: 'bad' }, scale);
    const title = titleRow('node', node, scale, word(t('form.memory'), scale.label), pressure);
    sketch.fill(panel({ id: nodeId(node) }, scale, title));
    const [labels, nodeWidth] = isNarrow ? [62, 0] : [scale.subject * 5.6, scale.subject * 8.5];
    const y = area.y + title.height + scale.padding * 2 + scale.label * 0.6;
    const height = bottomOf(area) - y - scale.subject * 2.8 - scale.gap - scale.padding;
    const plot = rect(area.x + labels, y, area.width - labels - nodeWidth - scale.padding * 2, height);
    const width = Math.min(plot.width, gauges.length * scale.subject * 12);
    const slots = rowOf(
      { ...plot, x: plot.x + (plot.width - width) / 2, width },
      gauges.length,
      isNarrow ? 6 : scale.subject * 1.4,
    );
    for (const [i, gauge] of gauges.entries()) drawGauge(sketch, gauge, slots[i] as Rect, top, t);
    drawLines(sketch, gauges, slots, top, t);
    if (!isNarrow)
      drawNode(sketch, all, kubelet, rect(rightOf(area) - nodeWidth * 0.72, y, nodeWidth * 0.44, height), t);
  };
};
