/** The strip below the control plane: what waited and for how long, or a gauge of the fault. */
import { type Box, type Child, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { envelope } from '../../forms/parts/marks.ts';
import {
  bold,
  centred,
  clipped,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  surface,
  tint,
  TONES,
} from '../../shapes/basics.ts';
import type { Tone } from '../../shapes/poses/pose.ts';
import { messagesOf } from './latency.ts';
import { clocksBox } from './mechanisms.ts';
import type { Plane } from './plane-states.ts';
import { type Lane, timingOf } from './plane-view.ts';
import { machineOf } from './roles.ts';
import { metersBox } from './strip.ts';

/** The longest wait takes this share of a lane, which leaves room for what follows it. */
const WAIT_SHARE = 0.66;
const RENEW_DEADLINE_IN_US = 10_000_000;

const heightOf = ({ sketch }: Plane): number => sketch.scale.label * 1.6;

function spanBox(plane: Plane, content: string, width: number, tone: Tone | undefined, aside?: Child): Box {
  const { label } = plane.sketch.scale;
  const paint = surface(tone ? tint(TONES[tone], 0.28) : GROUND, { radius: 0 });
  const room = width - 8 - (aside ? aside.width : 0);
  const name = room > label * 3 && content !== '' && clipped(content, label, room, INK, true);
  return row({ width, height: heightOf(plane), paint }, aside, SPACER, name, SPACER);
}

/** The time before the action, and the action itself. */
function leadBox(plane: Plane, before: string): Box {
  const { action, isCompact, sketch } = plane;
  const [{ label }, size, isRepair] = [sketch.scale, heightOf(plane), action.params['healed'] !== undefined];
  return row(
    {},
    spanBox(plane, before, label * (isCompact ? 1 : 8.5), isRepair ? 'warning' : 'good'),
    centred(
      { width: size, height: size, paint: surface(TONES[isRepair ? 'good' : 'bad'], { radius: 0 }) },
      icon(isRepair ? 'check' : 'fault', label, GROUND),
    ),
  );
}

/** The wait up to now, and what follows it. */
function waitBox(plane: Plane, { wait, end }: Lane, room: number, longestInUs: number): Box {
  const { action, us, t, sketch } = plane;
  if (end === undefined) return spanBox(plane, t('replay.fault.untilRepair', { wait }), room, 'bad');
  const isOver = us - action.atUs >= end.afterInUs;
  const width = (room * WAIT_SHARE * Math.min(end.afterInUs, us - action.atUs)) / longestInUs;
  const text = isOver ? t('replay.fault.waited', { wait, ...timingOf(end.afterInUs) }) : `${wait}…`;
  const name = bold(text, sketch.scale.label, inkOf(TONES.warning));
  const fits = name.width + 8 < width;
  // A short wait has no room for its name, so what follows it says how long it took.
  const aside = !fits && !isOver && name.width + 12 < room - width && row({ padding: [0, 6] }, name);
  const next = fits ? end.text : t('replay.fault.afterWait', { next: end.text, ...timingOf(end.afterInUs) });
  const tone = end.isBad ? 'bad' : 'good';
  return row(
    {},
    spanBox(plane, fits ? text : '', width, 'warning'),
    spanBox(plane, isOver ? next : '', room - width, isOver ? tone : undefined, aside),
  );
}

function laneBox(plane: Plane, lane: Lane, longestInUs: number): Box {
  const { isCompact, sketch } = plane;
  const [{ label }, lead] = [sketch.scale, leadBox(plane, lane.before)];
  const nameWidth = isCompact ? 0 : label * 13;
  const room = sketch.area.width - nameWidth - lead.width;
  return (isCompact ? column : row)(
    { id: `lane:${lane.name}` },
    row({ width: nameWidth }, clipped(lane.name, label, isCompact ? room : nameWidth - 8, INK, true)),
    row(
      { paint: surface(GROUND, { stroke: LINE, radius: 0 }) },
      lead,
      waitBox(plane, lane, room, longestInUs),
    ),
  );
}

/** Some messages on the faulty link, as they really fared. */
function messagesBox(plane: Plane): Box {
  const { t, sketch } = plane;
  const [{ label }, subject] = [sketch.scale, sketch.scale.subject * 1.3];
  const fates = messagesOf(plane);
  const hit = fates.filter((fate) => fate !== 'arrived');
  const colour = TONES[hit[0] === 'late' ? 'warning' : 'bad'];
  const marks = fates.map((fate, i) =>
    fate === 'arrived'
      ? envelope(`message:${i}`, TONES.plain, subject)
      : centred(
          {
            width: subject * 1.5,
            height: subject * 1.2,
            paint: surface(tint(colour), { stroke: colour, strokeWidth: 2, isDashed: true }),
          },
          icon('cross', subject, colour),
        ),
  );
  const count = t('replay.fault.lostCount', { n: hit.length, all: fates.length });
  return wrapped(sketch.area.width, 6, [
    centred({}, bold(t('replay.fault.messages'), label)),
    ...marks,
    bold(count, subject, inkOf(colour)),
  ]);
}

function diskBox({ action, t, sketch: { scale } }: Plane): Box {
  const text = t('replay.fault.fullDisk', { machine: String(action.params['part']) });
  return row(
    { id: 'disk', gap: 8 },
    icon('volume', scale.subject, TONES.bad),
    centred(
      { grow: 1, padding: 3, paint: surface(TONES.bad, { radius: 4 }) },
      bold(text, scale.subject, GROUND),
    ),
  );
}

export function planeStrip(plane: Plane): Child {
  const { trace, us, parts, gauge, verdict, t, lanes = [], meters = [] } = plane;
  if (gauge === 'messages') return messagesBox(plane);
  if (gauge === 'disk') return diskBox(plane);
  if (gauge === 'clocks')
    return clocksBox(
      plane,
      parts.map((part) => machineOf(trace, us, part)),
    );
  const [, latency] = meters;
  if (gauge && verdict && latency) {
    const usual = [RENEW_DEADLINE_IN_US, t('replay.fault.after', { after: RENEW_DEADLINE_IN_US })] as const;
    return metersBox(plane, [
      { title: t('replay.fault.limit.meter'), usual, now: latency.now, isLimit: true },
    ]);
  }
  if (gauge)
    return meters.length > 0 && metersBox(plane, gauge === 'cause' ? meters.slice(0, 1) : meters.slice(-1));
  const longestInUs = Math.max(300_000, ...lanes.map(({ end }) => end?.afterInUs ?? 0));
  return (
    lanes.length > 0 &&
    column({ id: 'lanes', gap: 3 }, ...lanes.map((lane) => laneBox(plane, lane, longestInUs)))
  );
}
