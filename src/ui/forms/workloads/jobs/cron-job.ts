/** A CronJob above its scheduled times. Each has a Job, a Pod, and a bar for as long as it ran. */
import { formatSeconds } from '../../../../kube/notation/time.ts';
import type { CronJob } from '../../../../kube/types/batch.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { together, creationEvidence, latestEvidence } from '../../parts/sources.ts';
import { type Evidence, inferred, stored } from '../../../../protocol/evidence.ts';
import { EPOCH_SECONDS } from '../../../../protocol/epoch.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  inkOf,
  QUIET,
  type Scale,
  surface,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { fittedStrip } from '../../../cluster-model/history/read-strip.ts';
import { cueAt } from '../../../shapes/strip-items.ts';
import type { Lane, TimeStrip } from '../../../cluster-model/history/strip.ts';
import { plain, statusTextOf } from '../../../story/poses/fields.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import type { Form } from '../../form.ts';
import { arrow } from '../../parts/connect.ts';
import { HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { type FormPod, formPodOf, podBlock, podKeyOf } from '../../parts/pods.ts';
import { paper, stackedField, stampedIf, widePaper } from '../../parts/records.ts';
import { drawStrip, stripRoom } from '../../parts/strip.ts';
import { commandOf, recordOf } from '../history.ts';
import type { Reading } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { missReasonOf, type ScheduledJob, type ScheduledTime, scheduledTimesOf } from './cron-runs.ts';
import { runLanesOf } from './run-lanes.ts';

const TIMES_MAX = { wide: 7, narrow: 5 };
/** An edit stays marked for this long. */
const RECENT_IN_US = 3 * SECOND_IN_US;
/** A narrower column has room for a few digits only. */
const NAMED_WIDTH_MIN = 80;
const DAY_IN_US = 86_400 * SECOND_IN_US;
const UNITS = ['minute', 'hour', 'day', 'month', 'weekday'] as const;

const dateOf = (us: number): string => formatSeconds(EPOCH_SECONDS + Math.floor(us / SECOND_IN_US));

function stripOfTimes(reading: Reading, times: readonly ScheduledTime[], colour: string): TimeStrip {
  const { us, sinceUs, t, key } = reading;
  const [firstUs, lastUs] = [times[0]?.atUs ?? us, times.at(-1)?.atUs ?? us];
  const pitchInUs = (lastUs - firstUs) / Math.max(1, times.length - 1);
  const startUs = Math.min(us, firstUs - pitchInUs / 2);
  const lane = (name: string, share: number): Lane => ({ name, share, spans: [], ticks: [] });
  const lanes = [
    lane(t('form.jobs.due'), 1.4),
    lane(t('form.jobs.jobs'), 3.1),
    lane(t('stage.time.pods'), 2.4),
    ...runLanesOf(
      reading,
      t('form.jobs.runs'),
      times.flatMap(({ run }) => run ?? []),
    ),
  ];
  return {
    ...fittedStrip({ startUs, zeroUs: 0, colour, lanes }, `time:${key}`, us, lastUs),
    endUs: lastUs + pitchInUs * 0.4,
    sinceUs,
    axis: { gridlines: times.map(({ atUs }) => ({ atUs, text: '' })), now: dateOf(us).slice(11, 19) },
  };
}

function cronPaper(reading: Reading, cronJob: CronJob, colour: string, { scale, area }: Sketch): Box {
  const { key, t, trace, sinceUs } = reading;
  const { schedule, concurrencyPolicy = '', successfulJobsHistoryLimit = 0, jobTemplate } = cronJob.spec;
  const before =
    (trace.objectAt(key, sinceUs - RECENT_IN_US)?.object as CronJob | undefined)?.spec ?? cronJob.spec;
  const field = (name: string, value: string, was = value) =>
    stackedField(stampedIf(value !== was, plain(name, value)), colour, scale);
  const parts = schedule.trim().split(/\s+/);
  return widePaper(
    recordOf(key, cronJob, colour),
    scale,
    area.width,
    parts.length === UNITS.length
      ? row(
          { gap: scale.gap },
          ...UNITS.map((unit, i) =>
            centred(
              {},
              word(t(`form.jobs.${unit}`), scale.label, 'var(--t2)'),
              row({ height: scale.subject * 1.4 }, code(elide(parts[i] ?? '', 12), scale.subject)),
            ),
          ),
        )
      : field('schedule', schedule),
    cronJob.spec.timeZone !== undefined && field('timeZone', cronJob.spec.timeZone),
    cronJob.spec.suspend === true && field('suspend', 'true', String(before.suspend)),
    field('jobTemplate', commandOf(jobTemplate.spec.template), commandOf(before.jobTemplate.spec.template)),
    !reading.has('hide:history') &&
      column(
        { align: 'start' },
        word('successfulJobsHistoryLimit', scale.label, 'var(--t2)'),
        row(
          { padding: [1, scale.gap], paint: HIGHLIGHT },
          code(String(successfulJobsHistoryLimit), scale.subject),
        ),
      ),
    !reading.has('hide:policy') && field('concurrencyPolicy', concurrencyPolicy, before.concurrencyPolicy),
  );
}

interface Column {
  readonly x: number;
  readonly width: number;
  /** The lanes of the times, the Jobs and the Pods. */
  readonly lanes: readonly Rect[];
  readonly strip: TimeStrip;
}

function timeBox({ run, isMissed }: ScheduledTime, text: string, colour: string, size: number): Box {
  const stroke = run ? colour : QUIET;
  return row(
    {
      padding: [1, size / 3],
      paint: surface(GROUND, { stroke, strokeWidth: 2, radius: size, isDashed: !run && !isMissed }),
    },
    code(text, size, inkOf(stroke)),
  );
}

/** The text shrinks with the column, and a name keeps only its last digits if it must. */
function cardScaleOf(scale: Scale, width: number): Scale {
  const subject = Math.max(13, Math.min(scale.subject, Math.floor((width - 18) / 4.9)));
  return {
    ...scale,
    subject,
    label: Math.max(13, Math.min(scale.label, subject - 2)),
    padding: Math.min(scale.padding, width / 16),
  };
}

const podOf = (reading: Reading, pod: Pod): FormPod => ({
  ...formPodOf(pod, reading),
  evidence: latestEvidence(reading, podKeyOf(pod), pod),
});

/** The Job, and below it its Pod. */
function runBoxes(
  reading: Reading,
  { key, job, pod, podCount, isDeleted, evidence }: ScheduledJob,
  colour: string,
  scale: Scale,
  width: number,
): readonly Box[] {
  const { t } = reading;
  const isWide = width > NAMED_WIDTH_MIN;
  const number = job.metadata.name?.split('-').at(-1) ?? '';
  const kind = isDeleted && isWide ? t('stage.gone') : 'Job';
  const card = paper(
    { key, evidence, kind, name: isWide ? number : `…${number.slice(-3)}`, colour, isAbsent: isDeleted },
    scale,
  );
  if (pod === undefined) return [card];
  const status = isDeleted ? t('stage.gone') : statusTextOf(pod).replace(/^Container/, '');
  const look = { ...podOf(reading, pod), app: '', colour, ...(isDeleted && { state: 'off' as const }) };
  const name = podCount > 1 ? t('form.jobs.oneOf', { count: podCount }) : look.name;
  return [card, podBlock({ ...look, name }, scale, isWide ? elide(status, 12) : '', { padding: 2 })];
}

/** What leads to a scheduled time, to its Job and to that Job's Pod. */
function linksOf(reading: Reading, cronJob: Evidence, run: ScheduledJob | undefined): readonly Evidence[] {
  if (run === undefined) return [cronJob, cronJob];
  const pod = run.pod ? [creationEvidence(reading, run.evidence, podOf(reading, run.pod))] : [];
  return [cronJob, creationEvidence(reading, cronJob, run), ...pod];
}

function drawTime(
  sketch: Sketch,
  reading: Reading,
  time: ScheduledTime,
  { x, width, lanes, strip }: Column,
): void {
  const { key, t } = reading;
  const { atUs, run, isMissed } = time;
  const { colour } = strip;
  const scale = cardScaleOf(sketch.scale, width);
  const text =
    strip.endUs - strip.startUs > DAY_IN_US ? dateOf(atUs).slice(5, 10) : dateOf(atUs).slice(11, 16);
  const cronJob = reading.cluster.evidenceOf(key);
  const links = linksOf(reading, cronJob, run);
  const noJob = isMissed
    ? centred(
        {},
        icon('barrier', scale.subject * 1.5, TONES.warning),
        width > NAMED_WIDTH_MIN && bold(t('form.jobs.noJob'), scale.subject, inkOf(TONES.warning)),
      )
    : paper(
        {
          key: `${atUs}`,
          evidence: inferred('next-step', [cronJob]),
          kind: 'Job',
          name: '?',
          colour,
          isAbsent: true,
        },
        scale,
      );
  const boxes = [
    timeBox(time, text, colour, Math.min(20, scale.subject)),
    ...(run ? runBoxes(reading, run, colour, scale, width) : [noJob]).map((box) => ({
      ...box,
      width: Math.max(box.width, Math.min(width - 6, scale.subject * 6)),
    })),
  ];
  const isPast = run !== undefined || isMissed;
  const stroke = isMissed || run?.isDeleted ? QUIET : colour;
  let above = sketch.rectOf(recordId(key));
  for (const [i, box] of boxes.entries()) {
    const cue = (cueAt(strip, atUs).cue ?? 0.2) + i * 0.06;
    const at = sketch.place(
      `due:${atUs}:${i}`,
      isPast ? { ...box, cue } : box,
      point(x, centreOf(lanes[i] as Rect).y),
    );
    const look = {
      colour: stroke,
      evidence: links[i],
      isHeadless: i === 0 || isMissed,
      span: [cue - 0.06, cue],
    } as const;
    if (isPast) arrow(sketch, `creates:${atUs}:${i}`, [point(x, bottomOf(above)), point(x, at.y)], look);
    above = at;
  }
}

/** Marks the Jobs that count against the history limit. */
function drawKept(sketch: Sketch, xs: readonly number[], width: number, lane: Rect): void {
  const [first, last] = [xs[0], xs.at(-1)];
  if (first === undefined || last === undefined) return;
  const margin = Math.min(width / 2, sketch.scale.subject * 3.6);
  sketch.paint(
    'kept',
    HIGHLIGHT,
    rect(first - margin, lane.y + 4, last - first + 2 * margin, lane.height - 8),
    0.8,
  );
}

export const cronJobForm: Form<Reading> = (reading) => {
  const cronJob = reading.cluster.index.get<CronJob>(reading.key);
  const all = cronJob ? scheduledTimesOf(reading, cronJob, TIMES_MAX.wide) : [];
  if (cronJob === undefined || all.length < 2) return undefined;
  const colour = reading.cluster.colourOf(cronJob);
  const miss = missReasonOf(reading, cronJob);

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const times = isNarrow ? all.slice(-TIMES_MAX.narrow) : all;
    const strip = stripOfTimes(reading, times, colour);
    sketch.fill(
      column({ gap: scale.padding }, cronPaper(reading, cronJob, colour, sketch), stripRoom(sketch, strip)),
    );
    const history = together(stored(reading.key, cronJob), ...times.map(({ run }) => run?.evidence));
    const { xOf, lanes, area } = drawStrip(sketch, strip, history);
    const width = (xOf(times.at(-1)?.atUs ?? 0) - xOf(times[0]?.atUs ?? 0)) / (times.length - 1);
    if (!reading.has('hide:history'))
      drawKept(
        sketch,
        times.filter(({ run }) => run?.isOk && !run.isDeleted).map(({ atUs }) => xOf(atUs)),
        width,
        lanes[1] as Rect,
      );
    let free = Number.POSITIVE_INFINITY;
    // In an uneven schedule, a time that is too close to the next one keeps only its bar.
    for (const time of times.toReversed()) {
      const x = xOf(time.atUs);
      if (free - x < width - 1) continue;
      drawTime(sketch, reading, time, { x, width, lanes, strip });
      free = x;
    }
    const missed = times.at(-2);
    if (!missed?.isMissed || miss === undefined) return;
    const { reason, evidence } = miss;
    const note = {
      ...column(
        { align: 'start', evidence },
        !isNarrow && word('Event', scale.label, 'var(--t2)'),
        statusBox(
          // Its Event has the type Normal.
          reason === 'JobAlreadyActive'
            ? { text: reason, tone: 'plain', icon: 'standby' }
            : { text: reason, tone: 'bad' },
          { ...scale, label: isNarrow ? 13 : Math.min(20, scale.subject) },
        ),
      ),
      cue: 0.8,
    };
    const left = xOf(missed.atUs) - width / 2 + 6;
    const y = isNarrow ? bottomOf(lanes[2] as Rect) - 10 : centreOf(lanes[2] as Rect).y;
    sketch.place('missed', note, point(Math.min(left, rightOf(area) - note.width - 4), y), ANCHORS.left);
  };
};
