/** Prometheus scrapes one target, evaluates a rule, and passes its alert to Alertmanager. */
import type { Pod } from '../../../../kube/types/pod.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { together, latestEvidence } from '../../parts/sources.ts';
import { observed, observedAll, stateOf } from '../../../../protocol/evidence.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { centreOf, inflate, lerpPoint, point, type Rect } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import type { Note } from '../../../shapes/poses/pose.ts';
import {
  bold,
  centred,
  code,
  icon,
  LINE,
  panelSurface,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { lastSegmentOf, nextHop, SECOND_IN_US } from '../../../trace/hop-search.ts';
import { connect, wayBetween } from '../../parts/connect.ts';
import { statusBox } from '../../parts/marks.ts';
import { addonPanel, addonsAt, nodePanel, standsFor } from '../../parts/panels.ts';
import { formPodOf, podBlock } from '../../parts/pods.ts';
import { type AlertChart, drawAlertChart } from './alert-chart.ts';
import {
  type AlertHistory,
  alertHistoryOf,
  isAbout,
  noticesAt,
  type Scrape,
  scrapesOf,
} from '../alert-history.ts';
import { type CounterChart, type CounterSample, drawCounterChart } from './counter-chart.ts';
import { stageCountOf } from '../../form.ts';
import { defineForm } from '../../declare.ts';
import { declaration, type Reading } from './declaration.ts';
import { drawLanes, IDLE_LANE, type Lanes, REQUEST_COLOUR } from '../../parts/lanes.ts';
import { drawAsked } from '../../parts/traffic.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

const STAGES = ['request', 'response', 'sample', 'rule'] as const;
const MINUTE_IN_US = 60 * SECOND_IN_US;
const SPAN_MAX_IN_US = 3 * MINUTE_IN_US;

/** A kubelet, or a Pod, which may have been deleted. `node` is empty if it is not scheduled. */
function targetOf({ key, trace, us }: Reading): { readonly node: string; readonly pod?: Pod | undefined } {
  if (!key.startsWith('pods/')) return { node: lastSegmentOf(key) };
  const pod = lastVersionOf(trace, key, us) as Pod | undefined;
  return { pod, node: pod?.spec.nodeName ?? '' };
}

function targetBox(reading: Reading, isScraped: boolean, scale: Scale): Box {
  const [{ key, cluster, trace, us, t }, { node, pod }] = [reading, targetOf(reading)];
  const fault = partFaultOn(trace, us, pod ? `kubelet/${node}` : key);
  return nodePanel(
    node,
    scale,
    { isBroken: fault !== null, justify: 'centre', target: standsFor(key) },
    pod
      ? podBlock(
          {
            ...formPodOf(pod, reading),
            evidence: latestEvidence(reading, key, pod),
            ...(!cluster.get(key) && { state: 'off' }),
          },
          scale,
        )
      : bold(elide(key.split('/')[0] ?? '', 14), scale.subject),
    fault === null
      ? word(t(isScraped ? 'form.alert.target' : 'form.alert.unscraped'), scale.label, 'var(--t2)')
      : statusBox({ text: t(`canvas.fault.${fault}`), tone: 'bad', icon: 'fault' }, scale),
  );
}

function lanesOf(
  scrape: Scrape | undefined,
  sample: CounterSample | undefined,
  stageCount: number,
  isNarrow: boolean,
  t: Translate,
): Lanes {
  const isLost = scrape?.code === '';
  const verb = isLost ? t('form.alert.timeout') : isNarrow ? 'GET' : 'GET /metrics';
  return {
    isRefused: false,
    isReversed: true,
    request: scrape
      ? { state: isLost ? 'torn' : 'open', colour: REQUEST_COLOUR, verb, evidence: observed(scrape.request) }
      : IDLE_LANE,
    response:
      scrape?.response && stageCount > 1
        ? {
            evidence: observed(scrape.response),
            state: 'open',
            verb: sample && !isNarrow ? `${elide(sample.name, 20)} ${sample.value}` : scrape.code,
            colour: TONES[scrape.code === '200' ? 'good' : 'bad'],
          }
        : IDLE_LANE,
  };
}

export function alertStateOf({ activeUs, firedUs, resolvedUs }: AlertHistory): Note {
  if (activeUs === undefined || resolvedUs !== undefined) return { text: 'inactive', tone: 'good' };
  return firedUs === undefined ? { text: 'pending', tone: 'warning' } : { text: 'firing', tone: 'bad' };
}

const DELIVERY_TEXTS = {
  none: 'form.alert.routed',
  unsimulated: 'form.alert.routed',
  webhook: 'form.alert.notified',
  failed: 'form.alert.failed',
} as const;

function noticeOf(reading: Reading, history: AlertHistory | undefined): Note {
  const { trace, key, us, t } = reading;
  const notices = noticesAt(trace, addonsAt(reading, 'alertmanager')[0] ?? '', us);
  if (history?.firedUs === undefined) {
    const hasOthers = notices.some(({ labels }) => !isAbout(labels, key));
    return { text: t(hasOthers ? 'form.alert.others' : 'form.alert.none'), tone: 'plain', icon: 'standby' };
  }
  if (history.resolvedUs !== undefined) return { text: t('form.alert.resolved'), tone: 'good' };
  // The picture plays the alert's delivery in the instant in which it fires.
  if (history.notice === undefined && us - history.firedUs > SECOND_IN_US) {
    const isMuted = notices.some(({ labels }) => isAbout(labels, key));
    return { text: t(isMuted ? 'form.alert.muted' : 'form.alert.unreceived'), tone: 'warning' };
  }
  if (history.notice === undefined || history.notice.toldAtUs > us)
    return { text: t('form.alert.grouping'), tone: 'warning' };
  return { text: t(DELIVERY_TEXTS[history.notice.delivery]), tone: 'bad', icon: 'alert' };
}

/** The route's receiver, below Alertmanager. It rings only if its webhook can be notified. */
function drawReceiver(
  sketch: Sketch,
  reading: Reading,
  history: AlertHistory | undefined,
  { id: manager = '', evidence }: Box,
): void {
  const [{ scale }, { t }] = [sketch, reading];
  const notice = history?.notice;
  const isRouted = noticeOf(reading, history).icon === 'alert';
  const isRinging = isRouted && notice?.delivery === 'webhook';
  const colour = isRouted ? TONES[isRinging ? 'bad' : 'warning'] : 'var(--t2)';
  const card = centred(
    {
      gap: scale.gap,
      width: scale.subject * 7.2,
      height: scale.subject * 7.5,
      cue: 0.85,
      paint: surface(tint(colour, isRouted ? 0.2 : 0.04), { stroke: colour, strokeWidth: 3, radius: 16 }),
    },
    icon(isRinging ? 'alert' : 'users', scale.subject * 2, colour),
    bold(t('form.alert.receiver'), scale.subject),
    notice && code(elide(notice.receiver, 12), scale.label),
    notice &&
      notice.delivery !== 'webhook' &&
      word(t(`form.alert.receiver.${notice.delivery}`), scale.label, 'var(--t2)'),
  );
  sketch.place('receiver', card, centreOf(sketch.rectOf('beside')));
  connect(sketch, manager, 'receiver', {
    id: `notifies:${isRouted}`,
    // The notification leaves the cluster, so only Alertmanager's state has it.
    evidence: isRouted ? evidence : undefined,
    ...(isRouted ? { colour, width: 4, span: [0.7, 0.85] } : { colour: LINE, width: 2 }),
  });
}

/** The request that has told Alertmanager of the alert's present state. */
function alertRequestOf(reading: Reading, history: AlertHistory | undefined): HopEvent | undefined {
  const changedUs = history?.resolvedUs ?? history?.firedUs;
  const [prometheus] = addonsAt(reading, 'prometheus');
  if (changedUs === undefined) return undefined;
  // The view state that shows the change may follow the request by a moment.
  const after = { atUs: changedUs - SECOND_IN_US };
  return nextHop(
    reading.trace,
    after,
    reading.us,
    ({ from, verb }) => from === prometheus && verb === 'POST',
  );
}

function drawAlert(
  sketch: Sketch,
  reading: Reading,
  history: AlertHistory | undefined,
  from: Rect,
  to: Rect,
): void {
  const points = wayBetween(from, to);
  const evidence = observedAll([alertRequestOf(reading, history)]);
  if (!history || !evidence) return sketch.wire('to alertmanager', points);
  const [state, colour] = history.resolvedUs === undefined ? ['firing', TONES.bad] : ['resolved', TONES.good];
  const { x, y } = lerpPoint(...points, 0.5);
  sketch.wire(`alert:${state}`, points, { colour, width: 4, evidence, span: [0.75, 0.9] });
  const name = { ...code(state, sketch.scale.subject, colour), evidence, cue: 0.8 };
  sketch.label(`alert:${state}`, name, point(x, y - 8), ANCHORS.bottom);
}

function drawAlertLink(
  sketch: Sketch,
  reading: Reading,
  history: AlertHistory | undefined,
  from: Rect,
  to: Rect,
): void {
  if (reading.has('with:send')) drawAsked(sketch, 'send', wayBetween(from, to), TONES.warning);
  else drawAlert(sketch, reading, history, from, to);
}

/** Only for a Pod whose scrapes have all succeeded. A scrape takes well under a second. */
function counterChartOf(
  { trace, key, us, cluster }: Reading,
  prometheus: string,
  scrapes: readonly Scrape[],
  stageCount: number,
): CounterChart | undefined {
  const samples = scrapes.flatMap(({ atUs }) => {
    const viewState = trace.viewStateAt(prometheus, Math.min(us, atUs + SECOND_IN_US));
    const counter = viewStateDetailOf(viewState, 'prometheus')?.counters[key];
    return counter ? { ...counter, atUs } : [];
  });
  const pod = cluster.get(key);
  return pod && samples.length > 0 && scrapes.every((scrape) => scrape.code === '200')
    ? { samples, colour: cluster.colourOf(pod), isLastHidden: stageCount < 3 }
    : undefined;
}

function chartOf(
  reading: Reading,
  scrapes: readonly Scrape[],
  history: AlertHistory | undefined,
  startUs: number,
): AlertChart {
  const { trace, key, us, sinceUs, t } = reading;
  const stageCount = stageCountOf(reading, STAGES);
  const fromUs = Math.max(startUs, (scrapes[0]?.atUs ?? us) - 5 * SECOND_IN_US);
  const faultUs = trace.faultHistory.findLast(
    ({ atUs }) =>
      atUs > fromUs &&
      atUs <= us &&
      partFaultOn(trace, atUs, key) !== null &&
      partFaultOn(trace, atUs - 1, key) === null,
  )?.atUs;
  return {
    fromUs,
    sinceUs,
    us,
    history,
    faultUs,
    fault: faultUs === undefined ? '' : t(`canvas.fault.${partFaultOn(trace, faultUs, key) ?? 'stop'}`),
    toUs: fromUs + (us - fromUs < MINUTE_IN_US && faultUs === undefined ? MINUTE_IN_US : SPAN_MAX_IN_US),
    scrapes: stageCount > 2 ? scrapes : scrapes.slice(0, -1),
    isLastCued: stageCount === STAGES.length,
  };
}

function serverBox(
  { scale, isNarrow }: Sketch,
  reading: Reading,
  prometheus: string,
  detail: Readonly<{ upCount: number; targetCount: number }>,
  history: AlertHistory | undefined,
): Box {
  const [{ t }, stageCount] = [reading, stageCountOf(reading, STAGES)];
  return addonPanel(
    {
      id: 'prometheus',
      symbol: 'metrics',
      name: 'Prometheus',
      part: prometheus,
      evidence: stateOf(prometheus),
      justify: 'centre',
      width: isNarrow ? 0 : scale.subject * 11,
    },
    scale,
    t,
    word(t('form.alert.targets', { up: detail.upCount, n: detail.targetCount }), scale.label, 'var(--t2)'),
    row(
      { height: scale.label * (isNarrow ? 3.2 : 1.6) },
      history &&
        stageCount === STAGES.length &&
        (isNarrow ? column : row)(
          { gap: isNarrow ? 2 : scale.gap, cue: 0.8, ...(isNarrow && { align: 'start' }) },
          code(elide(history.rule.name, 12), scale.label),
          reading.has('hide:alert') ? bold('?', scale.label) : statusBox(alertStateOf(history), scale),
        ),
    ),
  );
}

function alertmanagerBox(
  reading: Reading,
  alertmanager: string | undefined,
  history: AlertHistory | undefined,
  scale: Scale,
): Box {
  return addonPanel(
    {
      id: 'alertmanager',
      symbol: 'alert',
      name: 'Alertmanager',
      part: alertmanager,
      evidence: alertmanager === undefined ? undefined : stateOf(alertmanager),
      justify: 'centre',
      width: scale.subject * 9.5,
    },
    scale,
    reading.t,
    alertmanager !== undefined && { ...statusBox(noticeOf(reading, history), scale), cue: 0.85 },
  );
}

function drawScrape(sketch: Sketch, reading: Reading, lanes: Lanes, node: Rect, from: Rect): void {
  if (reading.has('with:push')) drawAsked(sketch, 'push', wayBetween(node, from), REQUEST_COLOUR);
  else if (reading.has('hide:scrape')) sketch.wire('to target', wayBetween(node, from));
  else drawLanes(sketch, lanes, node, from);
}

export const alertForm = defineForm(declaration, (reading) => {
  const { trace, key, us, t } = reading;
  const [[prometheus], [alertmanager]] = [addonsAt(reading, 'prometheus'), addonsAt(reading, 'alertmanager')];
  const detail = viewStateDetailOf(trace.viewStateAt(prometheus ?? '', us), 'prometheus');
  if (prometheus === undefined || detail === undefined || targetOf(reading).node === '') return undefined;
  const stageCount = stageCountOf(reading, STAGES);
  const startUs = Math.max(0, us - SPAN_MAX_IN_US + 10 * SECOND_IN_US);
  const scrapes = scrapesOf(trace, prometheus, key, startUs, us);
  const whole = alertHistoryOf(trace, [prometheus, alertmanager], key, startUs, us);
  const history =
    whole && (stageCount < STAGES.length || reading.has('hide:alert') ? { rule: whole.rule } : whole);
  const chart = chartOf(reading, scrapes, history, startUs);
  const counter = counterChartOf(reading, prometheus, scrapes, stageCount);
  const [scrape, sample] = reading.has('hide:scrape') ? [] : [scrapes.at(-1), counter?.samples.at(-1)];

  const rule = stageCount === STAGES.length ? history?.rule.expression : undefined;
  const evidence = together(
    stateOf(prometheus),
    observedAll(chart.scrapes.map((one) => one.response ?? one.request)),
  );
  const widths = counter ? ([15, 2] as const) : ([9, 6] as const);

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const hasReceiver = !isNarrow && counter === undefined;
    const target = targetBox(reading, scrapes.length > 0 || reading.has('hide:scrape'), scale);
    const server = serverBox(sketch, reading, prometheus, detail, history);
    const manager = alertmanagerBox(reading, alertmanager, history, scale);
    const lane = (width: number) => row({ grow: 1, width: scale.subject * width });
    sketch.fill(
      column(
        { gap: scale.padding },
        row(
          { align: 'stretch', height: scale.subject * (isNarrow ? 10 : 7.8) },
          target,
          lane(isNarrow ? 7 : widths[0]),
          server,
          !isNarrow && lane(widths[1]),
          !isNarrow && manager,
        ),
        isNarrow && manager,
        row(
          { grow: 1, align: 'stretch', gap: scale.padding },
          row({ id: 'chart', evidence, grow: 1, height: scale.label * 13, paint: panelSurface(true) }),
          hasReceiver && row({ id: 'beside', width: scale.subject * 7.4 }),
        ),
      ),
    );
    const [from, to] = [sketch.rectOf(server.id ?? ''), sketch.rectOf(manager.id ?? '')];
    const node = sketch.rectOf(target.id ?? '');
    drawScrape(sketch, reading, lanesOf(scrape, sample, stageCount, isNarrow, t), node, from);
    const plot = inflate(sketch.rectOf('chart'), -scale.padding * 0.7);
    if (counter) drawCounterChart(sketch, { ...counter, rule }, plot, t);
    else drawAlertChart(sketch, chart, plot, t);
    if (hasReceiver) drawReceiver(sketch, reading, history, manager);
    if (!isNarrow) drawAlertLink(sketch, reading, history, from, to);
  };
});
