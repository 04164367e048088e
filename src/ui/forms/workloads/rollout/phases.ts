/** The phases of a Recreate update from left to right, above the time in which no Pod serves. */
import { type Box, column, firstFitting, row } from '../../../diagram/box.ts';
import type { Size } from '../../../diagram/geometry.ts';
import { wrapText } from '../../../diagram/measure-text.ts';
import { bold, centred, code, INK, inkOf, type Scale, surface, tint, TONES } from '../../../shapes/basics.ts';
import { blockLook } from '../../../shapes/things/pod.ts';
import { EMPTY, outcomeMark } from '../../parts/marks.ts';
import { type Column, isReady, outageOf } from './columns.ts';
import type { Reading } from './declaration.ts';

export const PHASES_MAX = 5;

function phaseOf({ pods }: Column, time: number) {
  if (pods.length === 0) return 'none';
  if (time === 0) return 'before';
  if (pods.some(({ isOutdated }) => isOutdated)) return 'stop';
  return pods.every(isReady) ? 'after' : 'start';
}

export function phasesBox(
  reading: Reading,
  columns: readonly Column[],
  colour: string,
  { label, gap }: Scale,
  room: Size,
): Box {
  const { t, sinceUs } = reading;
  const pitch = (room.width + gap) / columns.length - 0.01;
  const width = pitch - gap;
  const lines = (text: string, own: number, ink: string) =>
    wrapText(text, { size: label, isBold: true }, own - 4, 3).map((line) => bold(line.trim(), label, ink));
  const cueOf = (time: number) =>
    (columns[time]?.atUs ?? 0) > sinceUs && time > 0 && { cue: 0.2 + (0.65 * time) / columns.length };
  const captions = row(
    { gap, align: 'stretch' },
    ...columns.map((one, time) =>
      centred(
        { id: `phase:${time}`, width, ...cueOf(time) },
        ...lines(`${time + 1}. ${t(`form.rollout.phase.${phaseOf(one, time)}`)}`, width, INK),
      ),
    ),
  );
  const ups = columns.map(({ pods }) => pods.some(isReady));
  const outage = outageOf(reading, columns);
  const bands = ups.flatMap((isUp, time) => {
    if (ups[time - 1] === isUp) return [];
    const own = [...ups.slice(time), !isUp].indexOf(!isUp) * pitch - gap;
    const tone = TONES[isUp ? 'good' : 'bad'];
    const paint = surface(tint(tone, 0.16), { stroke: tone });
    return centred(
      { id: `limits:outage:${time}`, width: own, padding: [gap, 0], paint, ...cueOf(time) },
      outcomeMark(isUp, label * 1.3),
      ...lines(t(isUp ? 'form.rollout.serving' : 'form.rollout.downtime'), own, inkOf(tone)),
      ...(isUp || ups.includes(false, time + Math.round((own + gap) / pitch)) ? [] : lines(outage, own, INK)),
    );
  });
  const service = row({ gap, align: 'stretch' }, ...(reading.has('hide:limits') ? [] : bands));
  const height = Math.max(label * 6, room.height - captions.height - service.height - 2 * gap - 1);
  const unit = height / Math.max(3, ...columns.map(({ pods }) => pods.length));
  const inset = Math.min(gap, unit / 6);
  const stack = ({ pods, image }: Column, time: number) => {
    const cells = pods.map((pod, i) => {
      const { paint, ink } = blockLook(pod, colour);
      const names = pod.state === 'failing' ? [pod.label, '!'] : [image, image.split(':').at(-1) ?? ''];
      return centred(
        {
          id: `limits:${time === columns.length - 1 ? 'now' : time}:${i}`,
          evidence: pod.evidence,
          height: unit - inset,
          paint,
        },
        firstFitting([...names, ''], { width: width - 4, height: unit - inset }, (name) =>
          name === '' ? row({}) : code(name, label, ink),
        ),
      );
    });
    const place = pods.length === 0 && { id: `limits:none:${time}`, paint: EMPTY };
    return column(
      { width, height, gap: inset, justify: 'end', ...place, ...cueOf(time) },
      ...cells.toReversed(),
    );
  };
  return column({ gap }, captions, row({ gap }, ...columns.map(stack)), service);
}
