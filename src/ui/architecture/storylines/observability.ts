/** Storylines of the monitoring and logging add-ons. Timers separate their stages, so each is the next of its kind. */
import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { appNameOf } from './requests.ts';
import {
  cardOfPart,
  deliveriesAfter,
  isProgram,
  lastHop,
  lastSegmentOf,
  nextHop,
  SECOND_IN_US,
  type Step,
  type StorylineReader,
  stepOf,
} from './step.ts';

const SCRAPE_WINDOW_IN_SECONDS = 30;
const SCRAPE_TIMEOUT_IN_US = 10 * SECOND_IN_US;
/** Prometheus sends a firing alert again every minute. */
const ALERT_WINDOW_IN_SECONDS = 90;
const REFRESH_IN_US = SECOND_IN_US;
const LINE_LETTERS_MAX = 20;

/** Work inside one card, which follows a hop. */
const after = ({ dueAtUs }: HopEvent, card: string) => ({ stops: [card], atUs: dueAtUs, dueAtUs });

const responseTo = (trace: TraceWindow, request: HopEvent, nowUs: number): HopEvent | undefined =>
  trace.byExchange(request.id).find(({ role, atUs }) => role === 'answer' && atUs <= nowUs);

const deliveryTo = (trace: TraceWindow, sent: HopEvent | undefined, nowUs: number): HopEvent | undefined =>
  sent &&
  deliveriesAfter(trace, sent, nowUs).find(({ verb, from }) => verb === sent.verb && from === sent.from);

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
  const request = stepOf(scrape, 'scrape', 'GET /metrics', { params });
  if (response === undefined && nowUs < sent.atUs + SCRAPE_TIMEOUT_IN_US) return request;
  const isUp = response?.verb === '200';
  const last = response ?? scrape;
  return [
    ...request,
    ...(isUp ? stepOf(response, 'expose', '200', { params, stops: [target, prometheus] }) : []),
    ...stepOf(last, isUp ? 'up' : 'down', `up = ${Number(isUp)}`, {
      ...after(last, prometheus),
      params,
      isFailure: !isUp,
    }),
    ...alertStepOf(trace, last, sent.from, nowUs),
  ];
};

export const usageStoryline: StorylineReader = (trace, beginUs, nowUs) => {
  const poll = lastHop(
    trace,
    beginUs,
    SCRAPE_WINDOW_IN_SECONDS,
    ({ label }) => label === '/metrics/resource',
  );
  const params = { node: lastSegmentOf(poll?.to ?? '') };
  return [
    ...stepOf(poll, 'poll', 'GET /metrics/resource', { params }),
    ...stepOf(poll && responseTo(trace, poll, nowUs), 'usage', '200', { params }),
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
  const shipped = nextHop(trace, read, nowUs, ({ from, verb }) => from === read.from && verb === 'events');
  const received = deliveryTo(trace, shipped, nowUs);
  const bulk = nextHop(trace, received, nowUs, ({ from, verb }) => from === received?.to && verb === 'POST');
  const indexed = deliveryTo(trace, bulk, nowUs);
  const done = bulk && responseTo(trace, bulk, nowUs);
  const label = shortened(line.text);
  const params = { app: appNameOf(trace, pod, read.atUs) };
  const searchableUs = (done?.atUs ?? 0) + REFRESH_IN_US;
  return [
    ...stepOf(read, 'print', label, { params, stops: [pod, read.to], atUs: line.atUs, dueAtUs: line.atUs }),
    ...stepOf(read, 'read', label, { stops: [read.to, cardOfPart(read.from)] }),
    ...stepOf(received, 'ship', label),
    ...stepOf(indexed, 'index', label),
    ...stepOf(done?.verb === '200' && searchableUs <= nowUs ? done : undefined, 'search', label, {
      stops: [cardOfPart(indexed?.to ?? ''), 'kibana'],
      atUs: searchableUs,
      dueAtUs: searchableUs,
    }),
  ];
};
