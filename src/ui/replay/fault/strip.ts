/** The strip below a fault's picture: the time since the fault, or how much slower things are. Both are to scale. */
import { type Box, type Child, column, row } from '../../diagram/box.ts';
import { bottomOf, clamp, point, rightOf } from '../../diagram/geometry.ts';
import {
  bold,
  centred,
  clipped,
  GROUND,
  INK,
  LINE,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { Context } from './cards.ts';
import { clocksBox } from './mechanisms.ts';
import { machineOf } from './roles.ts';
import type { Meter, Timeline } from './view.ts';

const LABEL_GAP = 14;

interface Label {
  readonly afterInUs: number;
  readonly box: Box;
}

/** The latest ones, as many as fit, and before them the first. */
function labelsOf({ sketch: { area, scale }, t }: Context, { milestones }: Timeline): readonly Label[] {
  const all = milestones.map(({ afterInUs, text }, i) => {
    const time = i === 0 ? t('stage.seconds', { seconds: 0 }) : t('replay.fault.after', { after: afterInUs });
    const name = clipped(`· ${text}`, scale.label, area.width / 2 - scale.label * 6, 'var(--t2)');
    return { afterInUs, box: row({ id: `milestone:${i}`, gap: 4 }, bold(time, scale.label), name) };
  });
  const widthOf = (labels: readonly Label[]) =>
    labels.reduce((sum, { box }) => sum + box.width + LABEL_GAP, 0);
  return all.filter((_, i) => i === 0 || widthOf([...all.slice(0, 1), ...all.slice(i)]) <= area.width);
}

const offsetOf = ({ sketch }: Context, { totalInUs }: Timeline, afterInUs: number): number =>
  sketch.area.width * Math.min(1, afterInUs / totalInUs);

function trackBox(context: Context, timeline: Timeline): Box {
  const { sketch, us, action } = context;
  const ends = [...timeline.milestones.slice(1), { afterInUs: us - action.atUs, wait: undefined }];
  const height = sketch.scale.label * 1.45;
  const spans = ends.map(({ afterInUs, wait }, i) => {
    const width =
      offsetOf(context, timeline, afterInUs) - offsetOf(context, timeline, ends[i - 1]?.afterInUs ?? 0);
    const name = wait !== undefined && bold(wait, sketch.scale.label);
    const paint = surface(tint(TONES.warning, i % 2 === 0 ? 0.36 : 0.2), { radius: 0 });
    return (
      width > 0 && centred({ id: `wait:${i}`, width, height, paint }, name && name.width < width && name)
    );
  });
  return row({ id: 'timeline', height, paint: surface(GROUND, { stroke: LINE, radius: 0 }) }, ...spans);
}

/** Each label is as near to its instant as its neighbours allow. */
function labelsBox(context: Context, timeline: Timeline): Box {
  const [{ area, scale }, labels] = [context.sketch, labelsOf(context, timeline)];
  let x = 0;
  const cells = labels.flatMap(({ afterInUs, box }, i) => {
    const rest = labels.slice(i).reduce((sum, label) => sum + label.box.width + LABEL_GAP, -LABEL_GAP);
    const wanted = offsetOf(context, timeline, afterInUs) - scale.label;
    const space = clamp(wanted - x, i === 0 ? 0 : LABEL_GAP, area.width - rest - x);
    x += space + box.width;
    return [row({ width: space }), box];
  });
  return row({}, ...cells);
}

function meterBox({ sketch: { scale }, t }: Context, meter: Meter, width: number): Box {
  const max = meter.max ?? Math.max(meter.usual[0], meter.now[0]);
  const nameWidth = scale.label * 3.6;
  const room = width - nameWidth - scale.label * 6;
  const bar = (name: 'usual' | 'now', colour: string, parts: readonly string[] = ['']) =>
    row(
      { gap: 6 },
      row(
        { width: nameWidth },
        word(
          t(`replay.fault.${name === 'usual' && meter.isLimit ? 'limit' : name}`),
          scale.label,
          'var(--t2)',
        ),
      ),
      ...parts.map((part) => {
        const length = Math.max(3, (room * meter[name][0]) / max / parts.length - 3);
        return centred(
          { width: length, height: scale.label, paint: surface(colour, { radius: 2 }) },
          part !== '' && clipped(part, scale.label, length, GROUND, true),
        );
      }),
      bold(meter[name][1], scale.label),
    );
  return column(
    { id: `meter:${meter.title}`, width },
    clipped(meter.title, scale.label, width, INK, true),
    bar('usual', TONES.plain),
    bar('now', TONES.warning, meter.parts?.length ? meter.parts : undefined),
  );
}

export function metersBox(context: Context, meters: readonly Meter[]): Box {
  const width = Math.floor(context.sketch.area.width / meters.length);
  return row({}, ...meters.map((meter) => meterBox(context, meter, width)));
}

export function stripBox(context: Context): Child {
  const { trace, us, parts, isFolded, timeline, meters = [], sketch } = context;
  if (timeline) return column({ gap: 9 }, trackBox(context, timeline), labelsBox(context, timeline));
  if (meters.length === 0)
    return (
      !isFolded &&
      clocksBox(
        context,
        parts.map((part) => machineOf(trace, us, part)),
      )
    );
  return metersBox(context, sketch.isNarrow ? meters.slice(-1) : meters);
}

/** Joins each instant to its label, once the strip is placed. */
export function drawTicks(context: Context): void {
  const { timeline, sketch } = context;
  const track = sketch.rectOf('timeline');
  if (!timeline || track === sketch.area) return;
  for (const { afterInUs, box } of labelsOf(context, timeline)) {
    const [x, label] = [track.x + offsetOf(context, timeline, afterInUs), sketch.rectOf(box.id ?? '')];
    const end = point(clamp(x, label.x, rightOf(label)), label.y + 1);
    sketch.wire(`tick:${box.id}`, [point(x, track.y), point(x, bottomOf(track)), end], { colour: INK });
  }
}
