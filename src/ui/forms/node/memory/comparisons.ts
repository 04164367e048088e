/** What a step can compare on a container's gauge: its need with its limit, and its usage with its request. */
import { bottomOf, centreOf, point, type Rect } from '../../../diagram/geometry.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { bold, centred, GROUND, INK, surface, TONES, word } from '../../../shapes/basics.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { drawLevel, ghostOf } from '../../parts/gauge.ts';
import { outcomeMark } from '../../parts/marks.ts';
import { amountText, type Gauge } from './read-gauges.ts';

/** The part of a gauge that an amount fills. */
type UpTo = (bytes: number) => Rect;

/** The container is killed at its limit, or will be once it has started. */
export function drawUnmetNeed(sketch: Sketch, gauge: Gauge, upTo: UpTo, t: Translate): void {
  const [{ id, pod, demand, limit, end }, { subject, label }] = [gauge, sketch.scale];
  const [need, tank] = [upTo(demand), upTo(limit)];
  const [{ x }, size] = [centreOf(tank), sketch.isNarrow ? label : subject];
  sketch.paint(`demand:${id}`, ghostOf(pod.colour), end ? { ...need, height: tank.y - need.y } : need);
  if (end) drawLevel(sketch, id, tank, TONES.bad, true);
  const amount = bold(t('form.memory.need', { amount: amountText(demand) }), size);
  sketch.label(`need:${id}`, amount, point(x, Math.min(need.y, tank.y - subject * 0.6) - 2), ANCHORS.bottom);
  sketch.label(`kill:${id}`, outcomeMark(false, subject * 1.1), point(x, tank.y));
  const verdict =
    end || sketch.isNarrow
      ? bold('OOMKilled', size, TONES.bad)
      : bold(t('form.memory.soon'), label, TONES.bad);
  sketch.label(
    `verdict:${id}`,
    centred({ padding: [0, 6], paint: surface(GROUND) }, verdict),
    point(x, tank.y + subject * 0.7),
    ANCHORS.top,
  );
}

/** A bracket from the request up to the usage. An evicted Pod has what it used at most. */
export function drawExcess(sketch: Sketch, gauge: Gauge, upTo: UpTo, t: Translate): void {
  const [{ id, request, end }, { subject, label }] = [gauge, sketch.scale];
  const used = end === 'Evicted' ? gauge.demand : gauge.used;
  if (used <= request || end === 'OOMKilled') return;
  const level = upTo(used);
  const [top, bottom] = [level.y + 3, (request > 0 ? upTo(request).y : bottomOf(level)) - 4];
  const [x, tick] = [level.x + subject * 0.5, subject * 0.6];
  sketch.wire(
    `excess:${id}`,
    [point(x + tick, top), point(x, top), point(x, bottom), point(x + tick, bottom)],
    { colour: INK, width: 3.5 },
  );
  const hasWords = !sketch.isNarrow;
  sketch.label(
    `excess:${id}`,
    centred(
      { cue: 0.4 },
      bold(`+${amountText(used - request)}`, hasWords ? subject * 1.2 : label),
      hasWords && bold(t('form.memory.excess'), label),
      hasWords && request === 0 && word(t('form.memory.zero'), label, INK),
    ),
    point(centreOf(level).x, top + Math.min((bottom - top) / 2, subject * 5)),
  );
}
