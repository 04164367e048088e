/** The kubelet beside a gauge: it restarts a killed container after growing waits, or evicts a Pod. */
import { observedAll } from '../../../../protocol/evidence.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rightOf } from '../../../diagram/geometry.ts';
import type { Translate } from '../../../kit/i18n.ts';
import {
  bold,
  centred,
  GROUND,
  icon,
  INK,
  panelSurface,
  paragraph,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { ghostOf } from '../../parts/gauge.ts';
import type { Gauge, Wait } from './read-gauges.ts';

/** In the size of the subject's text. */
export const KUBELET_WIDTH = 14;
const WAITS_MAX = 3;

const secondsText = ({ seconds }: Wait, t: Translate): string => `${seconds} ${t('form.restart.seconds')}`;

/** Where the kubelet has no room: the restarts, and the last two waits if they fit the tank. */
export function restartsBox(
  { scale, isNarrow }: Sketch,
  { restarts = 0, waits = [], evidence }: Gauge,
  tank: Rect,
  t: Translate,
): Box {
  const count = row(
    { gap: 4 },
    !isNarrow && icon('controllers', scale.label, TONES.bad),
    bold(t('form.restarts', { count: restarts }), scale.label, TONES.bad),
  );
  const lengths = waits.filter(({ seconds }) => seconds > 0).map((wait) => secondsText(wait, t));
  const card = (hasWaits: boolean) =>
    centred(
      { evidence, padding: [4, 8], paint: surface(GROUND, { stroke: TONES.bad }) },
      hasWaits && word(t('form.memory.waits'), scale.label, INK),
      hasWaits && bold(lengths.slice(-2).join(' → '), scale.label),
      count,
    );
  const full = card(lengths.length > 0);
  return full.width <= tank.width && full.height <= tank.height - scale.subject * 1.5 ? full : card(false);
}

function waitRow({ scale }: Sketch, wait: Wait, length: number, isPending: boolean, t: Translate): Box {
  const { subject, label, gap } = scale;
  const paint = isPending ? ghostOf(TONES.bad) : surface(tint(TONES.plain, 0.45), { radius: 4 });
  const text =
    wait.seconds > 0 ? t('form.memory.wait', { time: secondsText(wait, t) }) : t('form.memory.atOnce');
  return column(
    { gap: 3, align: 'start' },
    row(
      { gap },
      bold(t(isPending ? 'form.memory.nextRestart' : 'form.memory.restart', { n: wait.restart }), label),
      word(text, label, INK),
    ),
    row(
      { gap: 4 },
      length > 0 &&
        centred(
          { width: length, height: subject * 1.3, paint },
          isPending && bold('CrashLoopBackOff', label, TONES.bad),
        ),
      icon('controllers', subject * 1.1, isPending ? TONES.plain : INK),
    ),
  );
}

/** `pod` is the block of the container's Pod, to the left of `room` and below it. */
export function drawKubelet(sketch: Sketch, gauge: Gauge, room: Rect, pod: Rect, t: Translate): void {
  const [{ id, end, restarts = 0, waits = [] }, { subject, label, gap, padding }] = [gauge, sketch.scale];
  const isEvicted = end === 'Evicted';
  const shown = isEvicted ? [] : waits.slice(-WAITS_MAX);
  const unit =
    (room.width - padding * 2 - subject * 1.4) / Math.max(1, ...shown.map(({ seconds }) => seconds));
  const card = column(
    {
      id: `kubelet:${id}`,
      evidence: gauge.evidence,
      padding,
      gap: gap * 2,
      paint: panelSurface(true),
      width: room.width,
    },
    row({ gap }, icon('kubelet', subject, INK), bold('kubelet', subject)),
    isEvicted &&
      gauge.compares === 'excess' &&
      paragraph(t('form.memory.picks'), label, room.width - padding * 2, INK),
    ...shown.map((wait) => waitRow(sketch, wait, wait.seconds * unit, wait.restart > restarts, t)),
  );
  const at = sketch.fill(card, {
    ...room,
    y: bottomOf(room) - subject * 1.5 - card.height,
    height: card.height,
  });
  const [x, { y }] = [rightOf(at) - subject * 0.8, centreOf(pod)];
  const evidence = observedAll([gauge.call]) ?? gauge.evidence;
  sketch.wire(`restart:${id}`, [point(x, bottomOf(at)), point(x, y), point(rightOf(pod) + 2, y)], {
    colour: INK,
    width: 3.5,
    evidence,
    span: [0.7, 1],
  });
  const middle = (x + rightOf(pod)) / 2;
  sketch.label(
    `restart:${id}`,
    { ...bold(t(isEvicted ? 'form.memory.evictsPod' : 'form.restart.restarts'), label * 1.15), evidence },
    point(middle, y - 5),
    ANCHORS.bottom,
  );
  const count = word(
    isEvicted ? t('form.memory.noRestart') : t('form.memory.samePod', { count: restarts }),
    label,
    INK,
  );
  sketch.label(`outcome:${id}`, count, point(middle, y + 5), ANCHORS.top);
}
