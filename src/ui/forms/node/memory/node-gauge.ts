/** The gauge of the whole node, with its requests and its eviction threshold. */
import { EVICTION_MEMORY_IN_BYTES } from '../../../../kube/pods/node-resources.ts';
import type { Evidence } from '../../../../protocol/evidence.ts';
import type { KubeletDetail } from '../../../../protocol/view-state.ts';
import { column } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { bold, centred, GROUND, INK, QUIET, surface, tint, TONES, word } from '../../../shapes/basics.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { drawGrowth, drawLevel, drawTank, ghostOf } from '../../parts/gauge.ts';
import { amountText, type Gauge, PLANNED } from './read-gauges.ts';

/** In the size of the subject's text. */
export const ENLARGED_WIDTH = 13;

const sumOf = (gauges: readonly Gauge[], of: (one: Gauge) => number): number =>
  gauges.reduce((total, one) => total + of(one), 0);

const usedOf = (gauges: readonly Gauge[]): number => sumOf(gauges, ({ end, used }) => (end ? 0 : used));

export const isShort = (gauges: readonly Gauge[], { memoryCapacityInBytes }: KubeletDetail): boolean =>
  memoryCapacityInBytes - usedOf(gauges) < EVICTION_MEMORY_IN_BYTES;

const drawLine = (sketch: Sketch, id: string, tank: Rect, y: number): void =>
  sketch.wire(id, [point(tank.x - 8, y), point(rightOf(tank) + 8, y)], { colour: TONES.bad, width: 3 });

/** At the node's scale, the threshold is a few pixels from the top. */
function drawEnlarged(
  sketch: Sketch,
  gauges: readonly Gauge[],
  capacity: number,
  node: Rect,
  evidence: Evidence,
  t: Translate,
): void {
  const { subject, label, padding } = sketch.scale;
  const lens = rect(
    node.x - subject * (ENLARGED_WIDTH + 2),
    node.y,
    subject * (ENLARGED_WIDTH + 0.4),
    node.height * 0.8,
  );
  const tank = rect(
    rightOf(lens) - subject * 3.4,
    lens.y + subject * 2.4,
    subject * 2.6,
    lens.height - subject * 3,
  );
  const [span, free] = [1.4 * EVICTION_MEMORY_IN_BYTES, Math.max(0, capacity - usedOf(gauges))];
  const [level, line] = [free, EVICTION_MEMORY_IN_BYTES].map(
    (bytes) => tank.y + (tank.height * bytes) / span,
  ) as [number, number];
  const largest = gauges.toSorted((a, b) => b.used - a.used)[0];
  sketch.paint('enlarged', surface(GROUND, { stroke: QUIET, strokeWidth: 1.5, radius: 14 }), lens);
  const title = bold(t('form.memory.enlarged'), label, INK);
  sketch.label('enlarged:title', title, point(centreOf(lens).x, lens.y + padding), ANCHORS.top);
  drawTank(sketch, 'enlarged', tank, evidence);
  drawLevel(
    sketch,
    'enlarged',
    { ...tank, y: level, height: bottomOf(tank) - level },
    largest?.pod.colour ?? QUIET,
  );
  const inUse = word(t('form.memory.inUse'), label, INK);
  sketch.label(
    'enlarged:used',
    inUse,
    point(centreOf(tank).x, line - level > label * 2 ? (level + line) / 2 : (line + bottomOf(tank)) / 2),
  );
  const look = { colour: QUIET, isDotted: true };
  const end = node.y + (node.height * span) / capacity;
  sketch.wire('enlarged:top', [point(rightOf(lens) - 8, lens.y), point(node.x, node.y)], look);
  sketch.wire('enlarged:bottom', [point(rightOf(lens), bottomOf(lens) - 8), point(node.x, end)], look);
  const [x, tick] = [tank.x - subject * 0.6, tank.x - 3];
  sketch.wire('enlarged:free', [point(tick, tank.y), point(x, tank.y), point(x, level), point(tick, level)], {
    colour: INK,
    width: 3,
  });
  const left = bold(t('form.memory.free', { amount: amountText(free) }), label * 1.15);
  sketch.label('enlarged:free', left, point(x - 8, (tank.y + level) / 2), ANCHORS.right);
  drawLine(sketch, 'enlarged:eviction', tank, line);
  const threshold = column(
    { align: 'end' },
    bold(t('form.memory.eviction'), label, TONES.bad),
    word(t('form.memory.evicts'), label, TONES.bad),
    word(t('form.memory.margin', { amount: amountText(EVICTION_MEMORY_IN_BYTES) }), label, TONES.bad),
  );
  sketch.label('enlarged:eviction', threshold, point(x - 2, line - label * 0.65), [1, 0]);
}

/** Returns the top of the stack. */
function drawShares(
  sketch: Sketch,
  gauges: readonly Gauge[],
  kubelet: KubeletDetail,
  tank: Rect,
  t: Translate,
): number {
  const { label } = sketch.scale;
  let y = bottomOf(tank);
  for (const { id, pod, used, demand, end } of gauges) {
    const isGhost = id === PLANNED || (end === 'Evicted' && kubelet.hasMemoryPressure);
    const bytes = isGhost ? demand : end ? 0 : used;
    const height = Math.min(y - tank.y, (tank.height * bytes) / kubelet.memoryCapacityInBytes);
    y -= height;
    sketch.paint(
      `share:${id}`,
      isGhost ? ghostOf(pod.colour) : surface(tint(pod.colour, 0.55), { radius: 2 }),
      rect(tank.x + 3, y, tank.width - 6, height),
    );
    if (isGhost && end && height > label * 2)
      sketch.label(
        `freed:${id}`,
        word(t('form.memory.freed'), label, INK),
        point(centreOf(tank).x, y + height / 2),
      );
  }
  return y;
}

export function drawNode(
  sketch: Sketch,
  gauges: readonly Gauge[],
  kubelet: KubeletDetail,
  tank: Rect,
  evidence: Evidence,
  t: Translate,
): void {
  const [{ label, gap }, { x }] = [sketch.scale, centreOf(tank)];
  const [capacity, small] = [kubelet.memoryCapacityInBytes, Math.max(13, label - 2)];
  const yOf = (bytes: number) => bottomOf(tank) - tank.height * Math.min(1, bytes / capacity);
  drawTank(sketch, 'node', tank, evidence);
  const y = drawShares(sketch, gauges, kubelet, tank, t);
  const couldFill = gauges.some(({ isSupposed, limit }) => isSupposed && limit === 0);
  if (couldFill)
    drawGrowth(sketch, rect(tank.x + 3, tank.y + 4, tank.width - 6, y - tank.y - 4), '', 'growth:node');
  const threshold = capacity - EVICTION_MEMORY_IN_BYTES;
  // The threshold matters only if the limits let the containers reach it.
  if (sumOf(gauges, ({ limit }) => limit || capacity) > threshold) {
    drawLine(sketch, 'eviction', tank, yOf(threshold));
    const name = bold(t('form.memory.eviction'), small, TONES.bad);
    if (isShort(gauges, kubelet)) drawEnlarged(sketch, gauges, capacity, tank, evidence, t);
    else sketch.place('eviction', name, point(x, tank.y - 2), ANCHORS.bottom);
  }
  const requested = sumOf(gauges, ({ id, end, request }) =>
    id === PLANNED || end === 'Evicted' ? 0 : request,
  );
  const [line, amount] = [yOf(requested), amountText(requested)];
  const isMarked =
    bottomOf(tank) - line > label * 2 &&
    !couldFill &&
    gauges.every(({ id }) => id !== PLANNED) &&
    Math.min(y, line) > centreOf(tank).y;
  if (isMarked) {
    sketch.wire('requested', [point(tank.x - 8, line), point(rightOf(tank) + 8, line)], {
      colour: INK,
      width: 2.5,
      isDashed: true,
    });
    const mark = centred({}, word(t('form.memory.requests'), small, INK), bold(amount, small));
    sketch.label('requested', mark, point(x, Math.min(y, line) - 4), ANCHORS.bottom);
  }
  if (!couldFill && !isMarked && y > centreOf(tank).y) {
    const free = centred(
      {},
      bold(amountText(capacity - usedOf(gauges), 2), label),
      word(t('form.memory.unused'), label, INK),
    );
    sketch.label('node:free', free, point(x, (tank.y + y) / 2));
  }
  const usage = t('form.memory.of', { used: amountText(usedOf(gauges), 2), capacity: amountText(capacity) });
  sketch.place(
    'capacity',
    centred(
      {},
      bold(t('form.memory.node'), label, INK),
      word(usage, small, 'var(--t2)'),
      !isMarked && word(t('form.memory.requested', { amount }), small, 'var(--t2)'),
    ),
    point(x, bottomOf(tank) + gap),
    ANCHORS.top,
  );
}
