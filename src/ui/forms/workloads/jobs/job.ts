/** A Job, its retries and its Pods, above the time that each attempt and each back-off took. */
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import { creationEvidence } from '../../parts/sources.ts';
import { allOf, observedAll, stored } from '../../../../protocol/evidence.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import {
  centred,
  code,
  icon,
  INK,
  LINE,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { blockLook, podId } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { cueAt } from '../../../shapes/strip-items.ts';
import { exitCodeOf, plain, statusTextOf } from '../../../story/poses/fields.ts';
import type { Form } from '../../form.ts';
import { arrow } from '../../parts/connect.ts';
import { flow } from '../../parts/layout.ts';
import { outcomeMark, pill } from '../../parts/marks.ts';
import { emptyBlock, foldPods, formPodOf, morePods, podBlock } from '../../parts/pods.ts';
import { stackedField, stampedIf, widePaper } from '../../parts/records.ts';
import { drawStrip, stripRoom } from '../../parts/strip.ts';
import { commandOf, recordOf, resultOf } from '../history.ts';
import type { Reading } from './declaration.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { type Attempt, hasFailed, type Run, runOf, stripOfRuns } from './job-attempts.ts';

const PODS_MAX = { wide: 7, narrow: 3 };
const LOGS_MAX = 5;
const TOKENS_MAX = 6;

const token = (size: number, isUsed: boolean, id?: string): Box =>
  centred(
    {
      ...(id && { id }),
      width: size,
      height: size,
      paint: isUsed
        ? surface('none', { radius: size, stroke: QUIET, strokeWidth: 1.5, isDashed: true })
        : surface(tint('var(--barrier)', 0.45), { radius: size, stroke: TONES.warning, strokeWidth: 1.5 }),
    },
    !isUsed && icon('controllers', size * 0.68, INK),
  );

/** One token for each retry, unless there are many. */
function limitField(reading: Reading, { key, job, colour, attempts }: Run, scale: Scale): Box {
  const { backoffLimit = 0 } = job.spec;
  const used = Math.max(0, ...attempts.map(({ retry }) => retry));
  const length = reading.has('hide:retries') || backoffLimit > TOKENS_MAX ? 0 : backoffLimit;
  const tokens = Array.from({ length }, (_, i) =>
    token(scale.subject * 1.3, i < used, `token:${key}:${i + 1}`),
  );
  return stackedField(
    plain('backoffLimit', backoffLimit),
    colour,
    scale,
    length > 0 && row({ gap: 4, cue: 0.6 }, ...tokens),
  );
}

function resultFields({ job, colour }: Run, scale: Scale, isAlone: boolean): readonly (Box | false)[] {
  const { type, reason = '' } = resultOf(job) ?? {};
  const status =
    type !== undefined &&
    stampedIf(true, { ...plain('status', type), tone: type === 'Failed' ? 'bad' : 'good' });
  return [
    status && { ...stackedField(status, colour, scale), cue: 0.7 },
    isAlone && type === 'Failed' && { ...stackedField(plain('reason', reason), colour, scale), cue: 0.7 },
  ];
}

function completionsLabelOf({ job }: Run): string {
  return `${job.status?.succeeded ?? 0}/${job.spec.completions ?? '–'}`;
}

function jobPaper(reading: Reading, run: Run, scale: Scale, width: number, isAlone: boolean): Box {
  const { key, job, colour, attempts } = run;
  const { template, parallelism = 1, completions = 1 } = job.spec;
  const isPlain = parallelism === 1 && completions === 1;
  const field = (name: string, value: string) => stackedField(plain(name, value), colour, scale);
  return widePaper(
    recordOf(key, job, colour),
    scale,
    width,
    !isPlain && field('parallelism', `${parallelism}`),
    !isPlain && field('completions', completionsLabelOf(run)),
    (isAlone || attempts.length > 1) && limitField(reading, run, scale),
    isAlone && field('restartPolicy', template.spec?.restartPolicy ?? ''),
    isAlone && isPlain && resultOf(job)?.type !== 'Failed' && field('command', commandOf(template)),
    ...resultFields(run, scale, isAlone),
  );
}

function attemptBox(
  reading: Reading,
  { pod, key }: Attempt,
  { scale, isNarrow }: Sketch,
  hasLog: boolean,
): Box {
  const { trace, us, t } = reading;
  const exitCode = exitCodeOf(pod);
  const source = `${key}/${pod.spec.containers[0]?.name}`;
  const log = trace.logsOf(source, us).at(-1);
  const line = log?.text.trim().split('\n').at(-1);
  const own = formPodOf(pod, reading);
  // A dashed outline would suggest that a failed Pod has been deleted.
  const paint = { ...blockLook(own, own.colour).paint, isDashed: own.state === 'starting' };
  return column(
    { id: `attempt:${key}`, gap: 4, width: scale.subject * 5.4 },
    podBlock(
      own,
      scale,
      exitCode === undefined ? statusTextOf(pod).replace(/^Container/, '') : t('stage.exit', { exitCode }),
      { padding: scale.gap, ...(!own.isSubject && { paint }) },
    ),
    hasLog &&
      line !== undefined &&
      (isNarrow ? centred : row)(
        {
          evidence: observedAll([log]),
          gap: isNarrow ? 0 : scale.gap,
          padding: [2, scale.gap],
          paint: surface(
            'var(--now)',
            reading.has('with:logs') ? { stroke: 'var(--barrier)', strokeWidth: 5 } : {},
          ),
        },
        word(t('form.jobs.log'), Math.max(13, scale.label - 2), 'var(--nowink)'),
        code(`"${elide(line, 10)}"`, Math.min(20, scale.subject), 'var(--nowink)'),
      ),
  );
}

function drawAttempt(sketch: Sketch, reading: Reading, run: Run, { pod, key, retry, atUs }: Attempt): void {
  const { t, sinceUs } = reading;
  const { scale } = sketch;
  const evidence = creationEvidence(reading, stored(run.key, run.job), { key, ...citePod(pod) });
  const [sheet, block] = [sketch.rectOf(recordId(run.key)), sketch.rectOf(podId(key))];
  const ends = [point(centreOf(block).x, bottomOf(sheet)), point(centreOf(block).x, block.y)];
  const span = [0.6, 0.8] as const;
  const label =
    retry > 0 && pill(run.colour, scale, t('form.jobs.retry', { n: retry }), token(scale.label * 1.2, false));
  arrow(
    sketch,
    `creates:${key}`,
    ends,
    { colour: run.colour, evidence, ...(atUs > sinceUs && { span }) },
    label,
  );
  const from = sketch.items.find(({ id }) => id === `token:${run.key}:${retry}`);
  if (from && atUs > sinceUs)
    sketch.send(token(scale.subject * 1.3, false, `spent:${key}`), [centreOf(from.rect), ...ends], span);
  if (/^(?:Failed|Succeeded)$/.test(pod.status?.phase ?? ''))
    sketch.label(
      `outcome:${key}`,
      { ...outcomeMark(!hasFailed(pod), scale.label * 1.3), cue: 0.6 },
      point(rightOf(block) - 2, block.y),
    );
}

/** From the newest to the oldest. The newest always gets a place. */
const foldAttempts = (reading: Reading, { attempts }: Run, max: number) =>
  foldPods(
    attempts
      .toReversed()
      .map((one, i) => ({ ...formPodOf(one.pod, reading), ...one, ...(i === 0 && { isSubject: true }) })),
    attempts.length > max ? Math.max(2, max - 2) : max,
  );

export const jobForm: Form<Reading> = (reading) => {
  const { key, subjects, sinceUs, t } = reading;
  const runs = [...new Set([key, ...subjects])].flatMap((one) => runOf(reading, one)).slice(0, 2);
  if (runs[0]?.key !== key) return undefined;
  const strip = reading.has('hide:pods') ? undefined : stripOfRuns(reading, runs);

  return (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const fold = (run: Run) => foldAttempts(reading, run, PODS_MAX[isNarrow ? 'narrow' : 'wide']);
    const shownOf = (run: Run) => (reading.has('hide:pods') ? [] : fold(run)[0].toReversed());
    const cell = (content: Box) =>
      row({ grow: 1, justify: 'centre', width: scale.subject * (isNarrow ? 6.5 : 5.6) }, content);
    const jobColumn = (run: Run, i: number) => {
      const cells = shownOf(run).map((one) =>
        cell({
          ...attemptBox(reading, one, sketch, shownOf(run).length <= LOGS_MAX),
          ...(strip && one.atUs > sinceUs && cueAt(strip, one.atUs)),
        }),
      );
      const free = Array.from({ length: i === 0 ? Math.max(0, 3 - cells.length) : 0 }, () => cell(row({})));
      return column(
        { grow: i === 0 ? 3 : 1, gap: scale.label * (isNarrow ? 3.4 : 3.8) },
        jobPaper(reading, run, scale, area.width, runs.length === 1),
        reading.has('hide:pods')
          ? emptyBlock(`pods:${run.key}`, 'Pods: ?', scale, { height: scale.subject * (isNarrow ? 4 : 13) })
          : row(
              { align: 'start', gap: scale.gap, height: scale.subject * 4.2 },
              morePods(fold(run)[1], scale, t, { height: scale.subject * 2.6 }),
              run.attempts.length === 0 && emptyBlock(`pods:${run.key}`, t('form.owners.none'), scale),
              ...cells,
              ...free,
            ),
      );
    };
    sketch.fill(
      column(
        { gap: scale.subject * (isNarrow ? 1 : 1.9) },
        flow(sketch, { gap: scale.padding * 2 }, ...runs.map(jobColumn)),
        strip && stripRoom(sketch, strip),
      ),
    );
    for (const run of runs) for (const attempt of shownOf(run)) drawAttempt(sketch, reading, run, attempt);
    if (strip === undefined) return;
    const pods = runs.flatMap(({ attempts }) => attempts.map(({ pod }) => citePod(pod).evidence));
    const {
      xOf,
      lanes,
      area: room,
    } = drawStrip(sketch, strip, allOf(reading.cluster.evidenceOf(key), ...pods));
    for (const { key: own, atUs } of isNarrow || !runs[0]?.history ? [] : runs.flatMap(shownOf)) {
      const from = sketch.rectOf(`attempt:${own}`);
      const x = xOf(atUs) + 2;
      sketch.wire(
        `when:${own}`,
        [point(centreOf(from).x, bottomOf(from)), point(x, room.y - 4), point(x, (lanes[0]?.y ?? 0) + 4)],
        { colour: LINE, ...(atUs > sinceUs && { span: [0.7, 0.85] }) },
      );
    }
  };
};
