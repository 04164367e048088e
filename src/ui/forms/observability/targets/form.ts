/** From a ServiceMonitor's selectors to the targets that Prometheus scrapes. */
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { writeRequestAt, together } from '../../parts/sources.ts';
import { inferred, observed, observedAll } from '../../../../protocol/evidence.ts';
import { moreLine } from '../../parts/fold.ts';
import type { GateName } from '../../../../protocol/addons/prometheus-operator/chain.ts';
import type { ServiceMonitor } from '../../../../protocol/addons/prometheus-operator/objects.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, inflate, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { lastSegmentOf, SECOND_IN_US } from '../../../trace/hop-search.ts';
import {
  bold,
  centred,
  code,
  INK,
  inkOf,
  LINE,
  panelSurface,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { nameOf } from '../../../story/poses/names.ts';
import { arrow, wayBetween } from '../../parts/connect.ts';
import { envelope, HIGHLIGHT, outcomeMark, statusBox } from '../../parts/marks.ts';
import { panel, standsFor, titleRow } from '../../parts/panels.ts';
import { paper } from '../../parts/records.ts';
import { alertStateOf } from '../alert/form.ts';
import { stageCountOf } from '../../form.ts';
import { defineForm } from '../../declare.ts';
import { declaration, type Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { chainBox, drawGates, drawOrder, prometheusEvidenceOf, prometheusId } from './targets-chain.ts';
import {
  CHART_SPAN_IN_US,
  type Scraping,
  scrapingOf,
  type Selection,
  selectionOf,
} from './targets-reading.ts';

const STAGES = ['objects', 'service', 'secret'] as const;
const SHOWN_GATES: readonly (readonly GateName[])[] = [
  [],
  ['service', 'port', 'pods'],
  ['monitor', 'service', 'port', 'pods'],
];
const SERIES_MAX = 3;
/** A series with no sample for this long has a gap. */
const GAP_IN_US = 70 * SECOND_IN_US;

function secretBox({ t, key, trace, us }: Reading, { secret, isWritten }: Scraping, { scale }: Sketch): Box {
  const name = elide(lastSegmentOf(key), Math.min(10, scale.lettersMax / 2));
  const text = t(isWritten ? 'form.targets.job' : 'form.targets.noJob', { name });
  const record = paper(
    {
      key: secret,
      evidence: evidenceAt(trace, secret, us),
      kind: 'Secret',
      name: lastSegmentOf(secret),
      colour: INK,
    },
    { ...scale, subject: scale.label },
    {
      ...statusBox({ text, ...(isWritten ? { tone: 'good' } : { tone: 'plain', icon: 'standby' }) }, scale),
      id: `job:${isWritten}`,
      cue: 0.7,
    },
  );
  return { ...record, width: Math.max(record.width, scale.label * 11.5) };
}

function serverBox(
  reading: Reading,
  { part, targetCount, alert, isWritten, evidence }: Scraping,
  { scale }: Sketch,
): Box {
  const { t } = reading;
  const isLit = targetCount === 0 && !isWritten && stageCountOf(reading, STAGES) === STAGES.length;
  return panel(
    {
      id: 'prometheus',
      evidence,
      isBroken: part === undefined,
      target: standsFor('targets'),
      justify: 'centre',
    },
    scale,
    titleRow('metrics', 'Prometheus', scale),
    row(
      {
        id: 'count',
        gap: scale.gap,
        justify: 'centre',
        cue: 0.75,
        paint: isLit ? HIGHLIGHT : surface('none'),
      },
      bold(String(targetCount), scale.subject * 2.1),
      bold(t('form.targets.count', { count: targetCount }), scale.subject),
    ),
    alert &&
      column(
        { id: 'rule', cue: 0.8, padding: [2, 4], ...(reading.has('with:alert') && { paint: HIGHLIGHT }) },
        word(t('form.targets.alert', { name: elide(alert.rule.name, 14) }), scale.label, INK),
        row(
          { gap: scale.gap, height: scale.label * 1.6, width: scale.label * 11.5 },
          code(elide(alert.rule.expression, 9), scale.label),
          statusBox(alertStateOf(alert), scale),
        ),
      ),
  );
}

/** Each target's `up` series, one mark for each scrape. */
function drawSeries(
  sketch: Sketch,
  reading: Reading,
  { series: all, targetCount }: Scraping,
  area: Rect,
): void {
  const series = all.slice(0, SERIES_MAX);
  const [{ scale, isNarrow }, { t, us, sinceUs, cluster }] = [sketch, reading];
  const times = series.flatMap(({ scrapes }) => scrapes.map(({ atUs }) => atUs)).toSorted((a, b) => a - b);
  const fromUs = (times[0] ?? us) - 10 * SECOND_IN_US;
  const [left, top] = [area.x + scale.label * 3.6, area.y + scale.label * 1.5];
  const width = rightOf(area) - left;
  const xOf = (atUs: number) => left + (width * (atUs - fromUs)) / CHART_SPAN_IN_US;
  const height = bottomOf(area) - scale.label * 1.3 - top;
  const size = Math.min(scale.subject, (width * 15 * SECOND_IN_US) / CHART_SPAN_IN_US - 1);
  const legend = (isUp: boolean) =>
    row({ gap: scale.gap }, outcomeMark(isUp, scale.label), code(`up = ${+isUp}`, scale.label));
  const more = moreLine(
    all.slice(SERIES_MAX).map(({ pod }) => citePod(pod)),
    scale,
    t,
  );
  sketch.place('legend', row({ gap: scale.label * 2.5 }, legend(true), legend(false), more), area, [0, 0]);
  for (let n = 0; n < CHART_SPAN_IN_US / (60 * SECOND_IN_US); n += isNarrow ? 3 : 2) {
    const at = point(xOf(fromUs + n * 60 * SECOND_IN_US), bottomOf(area));
    sketch.place(`minute:${n}`, word(t('form.targets.minutes', { n }), scale.label), at, ANCHORS.bottom);
  }
  for (const [i, { pod, scrapes }] of series.entries()) {
    const [y, name] = [top + (height * (i + 0.5)) / series.length, elide(nameOf(pod), 5)];
    sketch.place(
      `series:${i}`,
      code(name, scale.label, inkOf(cluster.colourOf(pod))),
      point(area.x, y),
      ANCHORS.left,
    );
    sketch.paint(`series-line:${i}`, surface(LINE), rect(left, y - 0.5, width, 1));
    for (const { atUs, code: status } of scrapes) {
      const cue = 0.3 + 0.5 * Math.max(0, (atUs - sinceUs) / (us - sinceUs + 1));
      sketch.place(`up:${i}:${atUs}`, { ...outcomeMark(status === '200', size), cue }, point(xOf(atUs), y));
    }
  }
  for (const [i, atUs] of times.entries()) {
    const next = times[i + 1] ?? (targetCount === 0 ? us : atUs);
    if (next - atUs < GAP_IN_US) continue;
    const gap = centred(
      { id: `gap:${atUs}`, cue: 0.7, paint: surface(tint('var(--barrier)', 0.35)) },
      ...t('form.targets.noSamples')
        .split(' ')
        .map((part) => bold(part, scale.label)),
    );
    const at = rect(xOf(atUs) + size, top, xOf(next) - xOf(atUs) - size * (next === us ? 0.5 : 2), height);
    sketch.fill(gap.width < at.width ? gap : { ...gap, width: 0, children: [] }, at);
  }
  // The axis starts at the first sample.
  if (times.length > 0) sketch.paint('now', surface(QUIET), rect(xOf(us) + size / 2 + 2, top, 2, height));
}

function drawDelivery(sketch: Sketch, reading: Reading, selection: Selection, scraping: Scraping): void {
  const [{ scale, isNarrow }, { t }] = [sketch, reading];
  const [secret, server] = [sketch.rectOf(recordId(scraping.secret)), sketch.rectOf('prometheus')];
  const isPending = scraping.isWritten !== scraping.isLoaded;
  const colour = isPending ? TONES.warning : 'var(--t2)';
  const reload = wayBetween(secret, server);
  arrow(sketch, `reload:${isPending}`, reload, { colour, evidence: scraping.evidence, isDashed: isPending });
  if (isNarrow) return;
  const state = bold(t(isPending ? 'form.targets.notLoaded' : 'form.targets.loaded'), scale.label, colour);
  sketch.label('state', state, point((rightOf(secret) + server.x) / 2, reload[0].y - 8), ANCHORS.bottom);
  const [x, top] = [secret.x + scale.padding * 2, bottomOf(sketch.rectOf(prometheusId(selection)))];
  const writtenUs = reading.trace.objectAt(scraping.secret, reading.us)?.atUs;
  const source = prometheusEvidenceOf(selection);
  const evidence =
    writtenUs === undefined
      ? inferred('next-step', [source])
      : together(
          source,
          evidenceAt(reading.trace, scraping.secret, reading.us),
          observedAll([writeRequestAt(reading.trace, scraping.secret, writtenUs)]),
        );
  arrow(sketch, 'operator', [point(x, top), point(x, secret.y)], { colour: 'var(--t2)', evidence });
  const verb = { ...bold(t('form.targets.writes'), scale.label, 'var(--t2)'), evidence };
  sketch.label('writes', verb, point(x + 10, (top + server.y) / 2), ANCHORS.left);
}

/** Prometheus asks the Pods, not the Service. */
function drawScrape(sketch: Sketch, { us }: Reading, { series, targetCount }: Scraping): void {
  const [scrape] = series.flatMap(({ scrapes }) => scrapes.at(-1) ?? []);
  if (scrape === undefined || targetCount === 0 || sketch.isNarrow) return;
  const status = scrape.code;
  const evidence = observed(scrape.request, scrape.response);
  const [server, pods] = [sketch.rectOf('prometheus'), sketch.rectOf('pods')];
  const y = (bottomOf(pods) + server.y) / 2 + sketch.scale.gap;
  const [from, to] = [centreOf(server).x, centreOf(pods).x];
  const points = [point(from, server.y), point(from, y), point(to, y), point(to, bottomOf(pods))];
  const { label } = sketch.scale;
  arrow(sketch, 'scrape', points, { colour: REQUEST_COLOUR, evidence, span: [0.6, 0.85] });
  sketch.send(envelope(`scrape:${us}`, REQUEST_COLOUR, label), points, [0.6, 0.85]);
  const verb = row(
    { evidence, gap: 6, padding: [2, 8], cue: 0.7, paint: { ...panelSurface(true), stroke: REQUEST_COLOUR } },
    bold('GET /metrics', label, inkOf(REQUEST_COLOUR)),
    statusBox({ text: status || 'timeout', tone: status === '200' ? 'good' : 'bad' }, sketch.scale),
  );
  sketch.label('scrape', verb, point((from + to) / 2, y));
}

export const targetsForm = defineForm(declaration, (given) => {
  // A question about the targets keeps the previous step's picture.
  const reading = given.has('hide:targets') ? { ...given, us: given.sinceUs } : given;
  const monitor = reading.cluster.index.get<ServiceMonitor>(reading.key);
  if (monitor?.kind !== 'ServiceMonitor') return undefined;
  const stageCount = stageCountOf(reading, STAGES);
  const selection = selectionOf(reading, monitor);
  const scraping: Scraping = {
    ...scrapingOf(reading, selection),
    ...(stageCount < STAGES.length && { isWritten: false, isLoaded: false }),
  };
  const samples = scraping.series.flatMap(({ scrapes }) => scrapes.map((one) => one.response ?? one.request));
  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const chart = row({
      id: 'chart',
      evidence: observedAll(samples),
      grow: 1,
      height: scale.label * 7,
      paint: panelSurface(true),
    });
    sketch.fill(
      column(
        { gap: isNarrow ? 8 : scale.subject * 3 },
        chainBox(reading, selection, sketch),
        row(
          { grow: isNarrow ? 0 : 1, align: 'stretch' },
          centred({}, secretBox(reading, scraping, sketch)),
          row({ width: scale.label * (isNarrow ? 2 : 4.6), grow: isNarrow ? 1 : 0 }),
          serverBox(reading, scraping, sketch),
          !isNarrow && row({ width: scale.gap }),
          !isNarrow && chart,
        ),
        isNarrow && chart,
      ),
    );
    if (reading.has('with:order')) drawOrder(sketch, selection);
    else drawGates(sketch, selection, SHOWN_GATES[stageCount - 1] ?? []);
    drawDelivery(sketch, reading, selection, scraping);
    drawSeries(sketch, reading, scraping, inflate(sketch.rectOf('chart'), -scale.padding * 0.8));
    drawScrape(sketch, reading, scraping);
  };
});
