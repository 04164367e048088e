/** Storylines of the monitoring and logging add-ons. Timers separate their stages, so each is the next of its kind. */
import type { HopEvent } from '../../../protocol/trace.ts';
import { showForm } from '../../narration/direction.ts';
import { SCRAPE_TIMEOUT_IN_US } from '../../forms/observability/alert-history.ts';
import { logJourneyOf } from '../../forms/parts/log-journey.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { appNameOf } from './requests.ts';
import { cardOfPart, deliveryTo, responseTo, isProgram, lastHop } from '../../trace/hop-search.ts';
import { type Step, type StorylineReader, stepOf } from './step.ts';

const SCRAPE_WINDOW_IN_SECONDS = 30;
/** Prometheus sends a firing alert again every minute. */
const ALERT_WINDOW_IN_SECONDS = 90;
const LINE_LETTERS_MAX = 20;

/** Work inside one card, which follows a hop. */
const after = ({ dueAtUs }: HopEvent, card: string) => ({ stops: [card], atUs: dueAtUs, dueAtUs });

/** A failed scrape is the more telling one. Otherwise the user's own app is preferred. */
function chooseScrape(trace: TraceWindow, beginUs: number, nowUs: number): HopEvent | undefined {
  const find = (test: (hop: HopEvent) => boolean) =>
    lastHop(
      trace,
      beginUs,
      SCRAPE_WINDOW_IN_SECONDS,
      (hop) =>
        hop.verb === 'GET' && hop.label === '/metrics' && isProgram(hop.from, 'prometheus') && test(hop),
    );
  const hasFailed = (hop: HopEvent) => {
    const code = responseTo(trace, hop, beginUs)?.verb;
    return code === undefined ? hop.atUs + SCRAPE_TIMEOUT_IN_US <= beginUs : code !== '200';
  };
  const targetOf = (hop: HopEvent) => deliveryTo(trace, hop, nowUs)?.to;
  return (
    find((hop) => hasFailed(hop) && targetOf(hop) !== undefined) ??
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
  if (alert !== undefined) return stepOf(alert, 'alert', 'POST alerts', { params: { n: firing } });
  const state = firing > 0 ? 'firing' : active > 0 ? 'pending' : 'inactive';
  return stepOf(last, state, state, after(last, cardOfPart(prometheus)));
}

export const scrapeStoryline: StorylineReader = (trace, beginUs, nowUs) => {
  const sent = chooseScrape(trace, beginUs, nowUs);
  const scrape = deliveryTo(trace, sent, nowUs);
  if (sent === undefined || scrape === undefined) return [];
  const [prometheus = '', target = ''] = [scrape.from, scrape.to].map(cardOfPart);
  const params = { app: target.startsWith('pods/') ? appNameOf(trace, target, scrape.atUs) : target };
  const response = responseTo(trace, sent, nowUs);
  const at = (stage: string) => ({
    params,
    form: showForm('alert', target, { flags: [`reached:${stage}`] }),
  });
  const request = stepOf(scrape, 'scrape', 'GET /metrics', at('request'));
  if (response === undefined && nowUs < sent.atUs + SCRAPE_TIMEOUT_IN_US) return request;
  const isUp = response?.verb === '200';
  const last = response ?? scrape;
  return [
    ...request,
    ...(isUp ? stepOf(response, 'expose', '200', { ...at('response'), stops: [target, prometheus] }) : []),
    ...stepOf(last, isUp ? 'up' : 'down', `up = ${Number(isUp)}`, {
      ...after(last, prometheus),
      ...at('sample'),
      isFailure: !isUp,
    }),
    ...alertStepOf(trace, last, sent.from, nowUs).map((step) => ({ ...step, form: at('rule').form })),
  ];
};

/** The kubelet links each log as `POD_NAMESPACE_CONTAINER-ID.log`. */
const LOG_FILE = /^\/var\/log\/containers\/([^_]+)_([^_]+)_(.+)-[0-9a-f]+\.log/;

const shortened = (text: string): string =>
  text.length > LINE_LETTERS_MAX ? `${text.slice(0, LINE_LETTERS_MAX - 1)}…` : text;

export const logStoryline: StorylineReader = (trace, beginUs, nowUs) => {
  const find = (part: string) =>
    lastHop(trace, beginUs, 120, ({ verb, label }) => verb === 'read' && label.includes(part));
  const read = find('_default_') ?? find('/var/log/containers/');
  const [, name, namespace, container] = LOG_FILE.exec(read?.label ?? '') ?? [];
  const pod = `pods/${namespace}/${name}`;
  const line = read && trace.logsOf(`${pod}/${container}`, read.atUs).at(-1);
  if (read === undefined || line === undefined) return [];
  const { read: first, received, indexed, searchableUs } = logJourneyOf(trace, line, nowUs);
  const [label, params] = [shortened(line.text), { app: appNameOf(trace, pod, read.atUs) }];
  const at = (stage: string) => ({
    params,
    form: showForm('log', pod, { flags: [`reached:${stage}`], following: String(line.id) }),
  });
  const instant = (us = 0) => ({ atUs: us, dueAtUs: us });
  return [
    ...stepOf(first, 'print', label, { ...at('file'), ...instant(line.atUs), stops: [pod, read.to] }),
    ...stepOf(first, 'read', label, { ...at('filebeat'), stops: [read.to, cardOfPart(read.from)] }),
    ...stepOf(received, 'ship', label, at('logstash')),
    ...stepOf(indexed, 'index', label, at('shard')),
    ...stepOf(searchableUs === undefined ? undefined : indexed, 'search', label, {
      ...at('search'),
      ...instant(searchableUs),
      stops: [cardOfPart(indexed?.to ?? ''), 'kibana'],
    }),
  ];
};
