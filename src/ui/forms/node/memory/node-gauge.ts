/** The gauge of the whole node, with its requests and its eviction threshold. */
import { EVICTION_MEMORY_IN_BYTES } from '../../../../kube/pods/node-resources.ts';
import type { KubeletDetail } from '../../../../protocol/view-state.ts';
import { bottomOf, centreOf, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { bold, centred, INK, QUIET, surface, tint, TONES, word } from '../../../shapes/basics.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { drawGrowth, drawLevel, drawTank, ghostOf } from '../../parts/gauge.ts';
import { amountText, type Gauge, PLANNED } from './read-gauges.ts';

/** In the size of the subject's text. */
export const ENLARGED_WIDTH = 10;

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
  t: Translate,
): void {
  const { subject, label } = sketch.scale;
  const tank = rect(node.x - subject * (ENLARGED_WIDTH + 0.8), node.y, subject * 8.4, node.height * 0.8);
  const [{ x, y }, free] = [centreOf(tank), Math.max(0, capacity - usedOf(gauges))];
  const gap = (tank.height * free) / (2 * EVICTION_MEMORY_IN_BYTES);
  const largest = gauges.toSorted((a, b) => b.used - a.used)[0];
  drawTank(sketch, 'enlarged', tank);
  drawLevel(
    sketch,
    'enlarged',
    { ...tank, y: tank.y + gap, height: tank.height - gap },
    largest?.pod.colour ?? QUIET,
  );
  drawLine(sketch, 'enlarged:eviction', tank, y);
  const end = node.y + (node.height * 2 * EVICTION_MEMORY_IN_BYTES) / capacity;
  const look = { colour: QUIET, isDotted: true };
  sketch.wire('enlarged:top', [point(rightOf(tank), tank.y), point(node.x, node.y)], look);
  sketch.wire('enlarged:bottom', [point(rightOf(tank), bottomOf(tank)), point(node.x, end)], look);
  const left = bold(t('form.memory.free', { amount: amountText(free) }), label * 1.1, TONES.bad);
  sketch.label('enlarged:free', left, point(x, tank.y + Math.max(gap / 2, label * 0.7)));
  const threshold = centred(
    {},
    word(t('form.memory.eviction'), label, INK),
    bold(t('form.memory.margin', { amount: amountText(EVICTION_MEMORY_IN_BYTES) }), subject),
  );
  sketch.label('enlarged:eviction', threshold, point(x, y + 6), ANCHORS.top);
  const title = word(t('form.memory.enlarged'), Math.max(13, label - 2), 'var(--t2)');
  sketch.label('enlarged:title', title, point(x, bottomOf(tank) + 6), ANCHORS.top);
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
  t: Translate,
): void {
  const [{ label, gap }, { x }] = [sketch.scale, centreOf(tank)];
  const [capacity, small] = [kubelet.memoryCapacityInBytes, Math.max(13, label - 2)];
  const yOf = (bytes: number) => bottomOf(tank) - tank.height * Math.min(1, bytes / capacity);
  drawTank(sketch, 'node', tank);
  const y = drawShares(sketch, gauges, kubelet, tank, t);
  const couldFill = gauges.some(({ isSupposed, limit }) => isSupposed && limit === 0);
  if (couldFill)
    drawGrowth(sketch, rect(tank.x + 3, tank.y + 4, tank.width - 6, y - tank.y - 4), '', 'growth:node');
  const threshold = capacity - EVICTION_MEMORY_IN_BYTES;
  // The threshold matters only if the limits let the containers reach it.
  if (sumOf(gauges, ({ limit }) => limit || capacity) > threshold) {
    drawLine(sketch, 'eviction', tank, yOf(threshold));
    const name = bold(t('form.memory.eviction'), small, TONES.bad);
    if (isShort(gauges, kubelet)) drawEnlarged(sketch, gauges, capacity, tank, t);
    else sketch.place('eviction', name, point(x, tank.y - 2), ANCHORS.bottom);
  }
  const requested = sumOf(gauges, ({ id, end, request }) =>
    id === PLANNED || end === 'Evicted' ? 0 : request,
  );
  const [line, amount] = [yOf(requested), amountText(requested)];
  const isMarked =
    requested > 0 &&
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
