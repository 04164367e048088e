/** The storyline of Prometheus: a scrape, its samples, and an alert if there is one. */
import { fact } from '../../../protocol/cited-text.ts';
import { watchEventOf } from '../../cluster-model/objects/write-messages.ts';
import { allOf, observed, observedAll, stateOf } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { showForm } from '../../narration/direction.ts';
import { SCRAPE_TIMEOUT_IN_US, scrapesOf } from '../../forms/observability/alert-history.ts';
import type { Listing, Series } from '../../pictures/map/map-pose.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { frontPodAt } from '../model/recent-calls.ts';
import { citedAppOf } from './requests.ts';
import { cardOfPart, deliveryTo, responseTo, lastHop, SECOND_IN_US } from '../../trace/hop-search.ts';
import { type Step, type StorylineReader, stepOf } from './step.ts';

const SCRAPE_WINDOW_IN_SECONDS = 30;
/** Prometheus sends a firing alert again every minute. */
const ALERT_WINDOW_IN_SECONDS = 90;
const SAMPLES_IN_US = 90 * SECOND_IN_US;

/** A failed scrape is the more telling one. Otherwise the user's own app is preferred. */
function chooseScrape(trace: TraceWindow, beginUs: number, nowUs: number): HopEvent | undefined {
  const find = (test: (hop: HopEvent) => boolean) =>
    lastHop(
      trace,
      beginUs,
      SCRAPE_WINDOW_IN_SECONDS,
      (hop) =>
        hop.verb === 'GET' &&
        hop.label === '/metrics' &&
        trace.dynamicComponents.kindAt(hop.from, hop.atUs) === 'prometheus' &&
        test(hop),
    );
  const hasFailed = (hop: HopEvent) => {
    const code = responseTo(trace, hop, beginUs)?.verb;
    return code === undefined ? hop.atUs + SCRAPE_TIMEOUT_IN_US <= beginUs : code !== '200';
  };
  const targetOf = (hop: HopEvent) => deliveryTo(trace, hop, nowUs)?.to;
  const front = frontPodAt(trace, beginUs);
  return (
    find((hop) => hasFailed(hop) && targetOf(hop) !== undefined) ??
    find((hop) => cardOfPart(targetOf(hop) ?? '') === front) ??
    find((hop) => targetOf(hop)?.includes('/default/') === true) ??
    find((hop) => targetOf(hop) !== undefined)
  );
}

function alertStepOf(trace: TraceWindow, last: HopEvent, prometheus: string, us: number): readonly Step[] {
  const counts = trace.viewStateAt(prometheus, us)?.rows.find(({ name }) => name === 'prometheusAlerts');
  const [firing = 0, active = 0] = String(counts?.value).split(' / ').map(Number);
  const sent = lastHop(
    trace.traffic,
    us,
    ALERT_WINDOW_IN_SECONDS,
    ({ from, verb }) => from === prometheus && verb === 'POST',
  );
  const alert = firing > 0 ? deliveryTo(trace, sent, us) : undefined;
  if (alert !== undefined)
    return stepOf(alert, 'alert', { variables: { n: fact(firing, stateOf(prometheus, us)) }, isLast: true });
  const state = firing > 0 ? 'firing' : 'pending';
  return active > 0 ? stepOf(last, state, { stops: [cardOfPart(prometheus)], isLast: true }) : [];
}

/** The samples of the target's first counter or, if it has none or is down, of `up`. */
function seriesOf(trace: TraceWindow, prometheus: string, target: string, app: string, us: number): Series {
  const scrapes = scrapesOf(trace, prometheus, target, us - SAMPLES_IN_US, us);
  const storedUsOf = (atUs: number) => Math.min(us, atUs + SECOND_IN_US);
  const counterAt = (atUs: number) =>
    viewStateDetailOf(trace.viewStateAt(prometheus, storedUsOf(atUs)), 'prometheus')?.counters[target];
  const name = scrapes.every(({ code }) => code === '200') ? counterAt(us)?.name : undefined;
  const samples = scrapes.flatMap(({ atUs, code }) => {
    const value = name === undefined ? Number(code === '200') : counterAt(atUs)?.value;
    return value === undefined ? [] : [[`${Math.round(atUs / SECOND_IN_US)} s`, value] as const];
  });
  const [state = stateOf(prometheus), ...later] = scrapes.map(({ atUs }) =>
    stateOf(prometheus, storedUsOf(atUs)),
  );
  return { kind: 'series', app, name: name ?? 'up', samples, evidence: allOf(state, ...later) };
}

const TARGET_GROUPS = {
  plane: /^(?:apiserver|kube-scheduler|kube-controller-manager|etcd)$/,
  nodes: /^(?:kubelet|kube-proxy)$/,
  pods: /./,
} as const;

/** The server has a row `up / all` for each job. */
function targetsOf(trace: TraceWindow, prometheus: string, n: number, us: number): Listing {
  const counts = new Map(Object.keys(TARGET_GROUPS).map((group) => [group, 0]));
  for (const { name, value } of trace.viewStateAt(prometheus, us)?.rows ?? []) {
    const [group = ''] = Object.entries(TARGET_GROUPS).find(([, jobs]) => jobs.test(name)) ?? [];
    const [, count = 0] = (!/^prometheus[A-Z]/.test(name) && /^\d+ \/ (\d+)$/.exec(value)) || [];
    counts.set(group, (counts.get(group) ?? 0) + Number(count));
  }
  const fields = [...counts].map(([name, count]) => ({ name: `group.${name}`, value: String(count) }));
  return {
    kind: 'listing',
    title: 'targets',
    params: { n },
    icon: 'search',
    fields,
    evidence: stateOf(prometheus, us),
  };
}

/** The cards that Prometheus has scraped lately, each with its latest scrape. */
function scrapedCardsOf(trace: TraceWindow, prometheus: string, us: number): NonNullable<Step['others']> {
  const indexAt = (at: number) => countUpTo(trace.hops, at, ({ atUs }) => atUs);
  const ends = trace.hops
    .slice(indexAt(us - SCRAPE_WINDOW_IN_SECONDS * SECOND_IN_US), indexAt(us))
    .filter(({ from, verb, label }) => from === prometheus && verb === 'GET' && label.startsWith('/metrics'))
    .map((hop) => [cardOfPart((deliveryTo(trace, hop, us) ?? hop).to), observed(hop)] as const);
  return [...new Map(ends)]
    .filter(([id]) => !id.startsWith('kernel/') && id !== cardOfPart(prometheus))
    .map(([card, evidence]) => ({ card, evidence }));
}

function responseOf(
  { app, name, samples, evidence }: Series,
  scrape: HopEvent,
  response: HopEvent | undefined,
): Listing {
  const [, value] = (name !== 'up' && samples.at(-1)) || [];
  const fields = [
    { name: 'GET /metrics', value: response?.verb ?? '…' },
    ...(value === undefined ? [] : [{ name, value: String(value), isNew: true }]),
  ];
  return {
    kind: 'listing',
    title: 'response',
    params: { app },
    icon: 'packet',
    fields,
    evidence: allOf(observed(scrape, response), evidence),
  };
}

export const scrapeStoryline: StorylineReader = (trace, beginUs, nowUs) => {
  const sent = chooseScrape(trace, beginUs, nowUs);
  const scrape = deliveryTo(trace, sent, nowUs);
  if (sent === undefined || scrape === undefined) return [];
  const [prometheus = '', target = ''] = [scrape.from, scrape.to].map(cardOfPart);
  const detail = viewStateDetailOf(trace.viewStateAt(sent.from, nowUs), 'prometheus');
  const { value: app, evidence: source } = target.startsWith('pods/')
    ? citedAppOf(trace, target, scrape.atUs)
    : fact(target, observed(scrape));
  const n = fact(detail?.targetCount ?? 0, stateOf(sent.from, nowUs));
  const own = { variables: { app: fact(app, source), n }, form: showForm('alert', target) };
  const response = responseTo(trace, sent, nowUs);
  const corner = seriesOf(trace, sent.from, target, app, nowUs);
  const scraped = scrapedCardsOf(trace, sent.from, nowUs);
  const marks = scraped.map(({ card }) => card);
  const discovery = watchEventOf(trace, sent.from, target, sent.atUs);
  const requests = [
    ...stepOf(sent, 'discover', {
      ...own,
      passing: marks,
      stops: ['kube-apiserver', prometheus],
      evidence: observedAll([discovery]) ?? stateOf(sent.from, nowUs),
      legs: [observedAll([discovery])],
      corner: targetsOf(trace, sent.from, n.value, nowUs),
    }),
    ...stepOf(scrape, 'scrape', {
      ...own,
      corner: responseOf(corner, scrape, response),
      response,
      pinned: [target],
      marks,
      by: prometheus,
      others: scraped.filter(({ card }) => card !== target),
    }),
  ];
  if (response === undefined && nowUs < sent.atUs + SCRAPE_TIMEOUT_IN_US) return requests;
  const isUp = response?.verb === '200';
  const last = response ?? scrape;
  return [
    ...requests,
    ...stepOf(last, isUp ? 'up' : 'down', {
      ...own,
      corner,
      stops: [],
      at: 'corner',
      by: prometheus,
      isFailure: !isUp,
      isLast: true,
    }),
    ...alertStepOf(trace, last, sent.from, nowUs),
  ];
};
