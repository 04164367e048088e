/** Amounts and waits as shapes, and the verdict. */
import { EPOCH_SECONDS } from '../../../../protocol/epoch.ts';
import { allOf, observed, observedAll } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER, wrapped } from '../../../diagram/box.ts';
import { elide, wrapText } from '../../../diagram/measure-text.ts';
import { envelope } from '../../../forms/parts/marks.ts';
import {
  bold,
  centred,
  clipped,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import type { Note, Tone } from '../../../shapes/poses/pose.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { transitsOf } from '../latency.ts';
import { MESSAGES_SHOWN } from '../plane-shots.ts';
import { type Lane, type Meter, timingOf, type Wait } from '../view.ts';
import { appGauge } from './app-gauge.ts';
import type { Context } from './context.ts';

/** The mark of a limit leaves room for a bar that goes past it. */
const LIMIT_SHARE = 0.86;
/** The longest wait takes this share of a lane, which leaves room for what follows it. */
const WAIT_SHARE = 0.66;
const RENEW_DEADLINE_IN_US = 10_000_000;

const heightOf = ({ scale }: Context): number => scale.label * 1.6;

function spanBox(
  context: Context,
  content: string,
  width: number,
  tone: Tone | undefined,
  aside?: Child,
): Box {
  const { label } = context.scale;
  const paint = surface(tone ? tint(TONES[tone], 0.28) : GROUND, { radius: 0 });
  const room = width - 8 - (aside ? aside.width : 0);
  const name = room > label * 3 && content !== '' && clipped(content, label, room, INK, true);
  return row({ width, height: heightOf(context), paint }, aside, SPACER, name, SPACER);
}

/** The time before the action, and the action itself. */
function leadBox(context: Context, before: string, width: number): Box {
  const { action, scale } = context;
  const { label } = scale;
  const size = heightOf(context);
  const isRepair = action.params['healed'] !== undefined;
  return row(
    {},
    spanBox(context, before, width < label * 50 ? label : label * 8.5, isRepair ? 'warning' : 'good'),
    centred(
      { width: size, height: size, paint: surface(TONES[isRepair ? 'good' : 'bad'], { radius: 0 }) },
      icon(isRepair ? 'check' : 'fault', label, GROUND),
    ),
  );
}

/** The wait up to now, and what follows it. */
function laneWaitBox(context: Context, { wait, end }: Lane, room: number, longestInUs: number): Box {
  const { action, us, t, scale } = context;
  if (end === undefined) return spanBox(context, t('replay.fault.untilRepair', { wait }), room, 'bad');
  const isOver = us - action.atUs >= end.afterInUs;
  const width = (room * WAIT_SHARE * Math.min(end.afterInUs, us - action.atUs)) / longestInUs;
  const text = isOver ? t('replay.fault.waited', { wait, ...timingOf(end.afterInUs) }) : `${wait}…`;
  const name = bold(text, scale.label, inkOf(TONES.warning));
  const fits = name.width + 8 < width;
  // A short wait has no room for its name, so what follows it says how long it took.
  const aside = !fits && !isOver && name.width + 12 < room - width && row({ padding: [0, 6] }, name);
  const next = fits ? end.text : t('replay.fault.afterWait', { next: end.text, ...timingOf(end.afterInUs) });
  const tone = end.isBad ? 'bad' : 'good';
  return row(
    {},
    spanBox(context, fits ? text : '', width, 'warning'),
    spanBox(context, isOver ? next : '', room - width, isOver ? tone : undefined, aside),
  );
}

function laneBox(context: Context, lane: Lane, longestInUs: number, width: number): Box {
  const { action, us, isNarrow, scale } = context;
  const { label } = scale;
  const ends = lane.end && us - action.atUs >= lane.end.afterInUs ? [lane.end.evidence] : [];
  const lead = leadBox(context, lane.before, width);
  const names = (context.lanes ?? []).map(({ name }) => bold(name, label).width + 10);
  const nameWidth = isNarrow ? 0 : Math.min(Math.max(...names), width * 0.4);
  const room = width - nameWidth - lead.width - 1;
  return (isNarrow ? column : row)(
    { id: `lane:${lane.name}`, evidence: allOf(observed(action), ...ends) },
    row({ width: nameWidth }, clipped(lane.name, label, isNarrow ? room : nameWidth - 8, INK, true)),
    row(
      { paint: surface(GROUND, { stroke: LINE, radius: 0 }) },
      lead,
      laneWaitBox(context, lane, room, longestInUs),
    ),
  );
}

/** The latest messages on the faulty link. */
function messagesBox(context: Context, width: number): Child {
  const { t, scale } = context;
  const { label } = scale;
  const subject = scale.subject;
  const transits = transitsOf(context, context.us).slice(-MESSAGES_SHOWN);
  const evidence = observedAll(transits.map(({ hop }) => hop));
  if (evidence === undefined) return undefined;
  const fates = transits.map(({ fate }) => fate);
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
  const count = t(`replay.fault.${hit[0] === 'late' ? 'resentCount' : 'lostCount'}`, {
    n: hit.length,
    all: fates.length,
  });
  const box = wrapped(width, 6, [
    centred({}, bold(t('replay.fault.messages'), label)),
    ...marks,
    bold(count, subject, inkOf(colour)),
  ]);
  return { ...box, evidence };
}

/** The time that has passed, against its limit. */
export function waitBox(
  { scale, t, fold }: Context,
  { label, inUs, result, passedInUs = inUs, evidence }: Wait,
  width: number,
  title = '',
): Box {
  const colour = TONES[passedInUs < inUs ? 'warning' : 'bad'];
  const height = scale.label * (fold > 0 ? 0.7 : 1.1);
  const limit = width * LIMIT_SHARE;
  const passed = Math.max(4, Math.min(limit, (limit * passedInUs) / inUs));
  const over = Math.min(width - limit - 3, limit * (passedInUs / inUs - 1));
  const seconds = bold(
    t('stage.seconds', { seconds: Math.round(passedInUs / SECOND_IN_US) }),
    scale.subject,
    inkOf(colour),
  );
  return column(
    { id: 'wait', gap: 2, evidence },
    row({}, clipped(title || result, scale.label, width - seconds.width - 8, 'var(--t2)'), SPACER, seconds),
    row(
      { paint: surface(tint(TONES.plain, 0.12), { radius: 4 }) },
      row({
        id: 'wait:passed',
        width: passed,
        height,
        paint: surface(colour, { radius: 4, isGrowing: true }),
      }),
      row({ width: limit - passed }),
      row({ width: 3, height, paint: surface(INK, { radius: 0 }) }),
      over > 0 && row({ width: over, height, paint: surface(colour, { radius: 0 }) }),
    ),
    row({ justify: 'end' }, clipped(label, scale.label, limit, INK, true), row({ width: width - limit - 3 })),
  );
}

function meterBox({ scale, t, isNarrow }: Context, meter: Meter, width: number): Box {
  const max = meter.max ?? Math.max(meter.usual[0], meter.now[0]);
  const nameOf = (name: 'usual' | 'now') =>
    word(meter.names?.[name] ?? t(`replay.fault.${name}`), scale.label, 'var(--t2)');
  const indent = Math.max(nameOf('usual').width, nameOf('now').width);
  const isStacked = isNarrow || width < scale.label * 50;
  const title = clipped(meter.title, scale.label, isStacked ? width : width * 0.4, INK, true);
  const room = width - indent - scale.label * 6.5 - (isStacked ? 0 : title.width + 16);
  const bar = (name: 'usual' | 'now', colour: string, parts: readonly string[] = ['']) =>
    row(
      { gap: 6 },
      row({ width: indent }, nameOf(name)),
      ...parts.map((part) => {
        const length = Math.max(3, (room * meter[name][0]) / max / parts.length - 6);
        const paint = surface(colour, { radius: 2 });
        return centred(
          { width: length, height: scale.label, paint },
          part !== '' && clipped(part, scale.label, length, GROUND, true),
        );
      }),
      bold(meter[name][1], scale.label),
    );
  const bars = column(
    {},
    bar('usual', TONES.plain),
    bar('now', TONES.warning, meter.parts?.length ? meter.parts : undefined),
  );
  return (isStacked ? column : row)(
    { id: 'meter', evidence: meter.evidence, gap: isStacked ? 0 : 16 },
    title,
    bars,
  );
}

/** The clock of the fault's machine, beside the right one. */
function clocksBox({ trace, action, us, t, scale, fault }: Context): Child {
  if (fault?.kind !== 'clock-skew') return undefined;
  const skews = trace
    .faultsAt(us)
    .flatMap((one) =>
      one.fault.kind === 'clock-skew' && one.fault.machine === fault.machine ? one.fault : [],
    );
  const offsetInSeconds = skews.reduce((sum, skew) => sum + skew.offsetInSeconds, 0);
  const clock = (name: string, offset: number) => {
    const seconds = EPOCH_SECONDS + us / SECOND_IN_US + offset;
    const colour = offset === 0 ? INK : inkOf(TONES.warning);
    const size = scale.subject * 2;
    return row(
      { gap: 8 },
      row({ width: size, height: size, paint: { kind: 'clock', minutes: (seconds / 60) % 720, colour } }),
      column(
        {},
        code(new Date(seconds * 1000).toISOString().slice(11, 19), scale.label, colour),
        word(name, scale.label, 'var(--t2)'),
      ),
    );
  };
  return row(
    { id: 'clocks', evidence: observed(action), gap: scale.subject, justify: 'centre' },
    clock(t('replay.fault.trueTime'), 0),
    bold(
      offsetInSeconds === 0 ? '=' : '≠',
      scale.subject * 1.25,
      offsetInSeconds === 0 ? INK : TONES.warning,
    ),
    clock(elide(fault.machine, 12), offsetInSeconds),
  );
}

function diskBox({ action, t, scale }: Context, width: number): Box {
  const text = t('replay.fault.fullDisk', { machine: String(action.params['part']) });
  return row(
    { id: 'disk', gap: 8, evidence: observed(action) },
    icon('volume', scale.subject, TONES.bad),
    centred(
      { grow: 1, padding: 3, paint: surface(TONES.bad, { radius: 4 }) },
      clipped(text, scale.label, width - 40, GROUND, true),
    ),
  );
}

function lanesBox(context: Context, width: number): Child {
  const { lanes = [], fold } = context;
  const longestInUs = Math.max(300_000, ...lanes.map(({ end }) => end?.afterInUs ?? 0));
  const boxes = lanes.slice(fold > 0 ? -1 : -2).map((lane) => laneBox(context, lane, longestInUs, width));
  return boxes.length > 0 && column({ id: 'lanes', gap: 3 }, ...boxes);
}

/** Beside a verdict, a write's time is compared with the limit for renewing a Lease. */
function meterOf({ gauge, verdict, t, meters = [] }: Context): Meter | undefined {
  const [, latency] = meters;
  if (!verdict || !latency) return meters.at(gauge === 'cause' ? 0 : -1);
  return {
    title: t('replay.fault.limit.meter'),
    names: { usual: t('replay.fault.limit'), now: t('replay.fault.now') },
    usual: [RENEW_DEADLINE_IN_US, t('replay.fault.after', { after: RENEW_DEADLINE_IN_US })],
    now: latency.now,
    evidence: latency.evidence,
  };
}

function gaugeBox(context: Context, width: number): Child {
  const { gauge, wait, controller, app } = context;
  if (wait && !controller) return waitBox(context, wait, width);
  if (gauge === 'clocks') return clocksBox(context);
  if (gauge === 'disk') return diskBox(context, width);
  const messages = gauge === 'messages' && messagesBox(context, width);
  const meter = gauge && meterOf(context);
  if (messages || meter) return messages || (meter && meterBox(context, meter, width));
  return lanesBox(context, width) || (app && appGauge(context, app, width));
}

function verdictBox({ scale }: Context, { text, tone }: Note, width: number): Box {
  const colour = TONES[tone];
  const size = scale.subject;
  const lines = wrapText(text, { size, isBold: true }, width - size * 3.5, 3);
  return row(
    {
      id: 'verdict',
      gap: scale.gap * 1.5,
      justify: 'centre',
      padding: [scale.gap, scale.padding],
      paint: surface(tint(colour, 0.14), { stroke: colour, strokeWidth: 2, radius: 10 }),
    },
    icon(tone, size, colour),
    column({}, ...lines.map((line) => bold(line, size, inkOf(colour)))),
  );
}

/** The step's gauge. A verdict goes first, and leaves the gauge the rest of the width if that is enough. */
export function footerBox(context: Context, width: number): Box | undefined {
  const { verdict, scale, fold } = context;
  const own = verdict && verdictBox(context, verdict, width);
  const room = own ? width - own.width - scale.padding : width;
  const gauge =
    (!own || room > scale.label * (context.app && !context.lanes?.length ? 22 : 34)) &&
    (fold < 2 || !own) &&
    gaugeBox(context, room);
  if (!gauge) return own && column({ justify: 'centre' }, own);
  return row({ gap: scale.padding }, own, { ...column({ justify: 'centre' }, gauge), grow: 1 });
}
