/** One target's scrapes, and the alert and the notification that they have led to. */
import type { MetricLabels, MetricsNotice, PrometheusDetail } from '../../../protocol/addons/metrics.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { cardOfPart, deliveryTo, responseTo, SECOND_IN_US } from '../../trace/hop-search.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';

export const SCRAPE_TIMEOUT_IN_US = 10 * SECOND_IN_US;

export interface Scrape {
  readonly atUs: number;
  /** The response's status code; empty after a timeout. */
  readonly code: string;
  readonly request: HopEvent;
  readonly response: HopEvent | undefined;
}

/** The finished scrapes of a part or a Pod, oldest first. */
export function scrapesOf(
  trace: TraceWindow,
  prometheus: string,
  target: string,
  fromUs: number,
  us: number,
): readonly Scrape[] {
  const indexAt = (at: number) => countUpTo(trace.hops, at, ({ atUs }) => atUs);
  const isOwn = (hop: HopEvent) =>
    hop.from === prometheus &&
    hop.verb === 'GET' &&
    hop.label === '/metrics' &&
    (hop.to === target || cardOfPart(deliveryTo(trace, hop, us)?.to ?? '') === target);
  return trace.hops
    .slice(indexAt(fromUs), indexAt(us))
    .filter(isOwn)
    .flatMap((hop) => {
      const response = responseTo(trace, hop, Math.min(us, hop.atUs + SCRAPE_TIMEOUT_IN_US));
      // The timer starts a moment before the request is sent.
      const isOver = response !== undefined || hop.atUs + SCRAPE_TIMEOUT_IN_US * 0.999 <= us;
      return isOver ? { atUs: hop.atUs, code: response?.verb ?? '', request: hop, response } : [];
    });
}

export interface AlertHistory {
  readonly rule: PrometheusDetail['rules'][number];
  /** Each is undefined until it has happened. */
  readonly activeUs?: number;
  readonly firedUs?: number;
  readonly resolvedUs?: number;
  readonly notice?: MetricsNotice;
}

export const isAbout = (labels: MetricLabels, target: string): boolean =>
  target.startsWith('pods/')
    ? target.endsWith(`${labels['namespace'] ? `/${labels['namespace']}` : ''}/${labels['pod']}`)
    : target.endsWith(`/${labels['instance']}`) && target.startsWith(`${labels['job']}/`);

function* detailsOf<Kind extends 'prometheus' | 'alertmanager'>(
  trace: TraceWindow,
  part: string,
  kind: Kind,
  fromUs: number,
  us: number,
) {
  for (const { atUs, viewState } of trace.viewStatesFrom(part, fromUs)) {
    if (atUs > us) return;
    const detail = viewStateDetailOf(viewState, kind);
    if (detail) yield { atUs, detail };
  }
}

export const noticesAt = (trace: TraceWindow, alertmanager: string, us: number): readonly MetricsNotice[] =>
  viewStateDetailOf(trace.viewStateAt(alertmanager, us), 'alertmanager')?.notices ?? [];

function noticeOf(
  trace: TraceWindow,
  part: string,
  target: string,
  fromUs: number,
  us: number,
): MetricsNotice | undefined {
  const versions = [...detailsOf(trace, part, 'alertmanager', fromUs, us)].flatMap(
    ({ detail }) => detail.notices.find(({ labels, isMuted }) => !isMuted && isAbout(labels, target)) ?? [],
  );
  const [notice] = versions;
  if (notice === undefined) return undefined;
  // A silence that begins during group_wait still holds the notification back.
  const atTurn = noticesAt(trace, part, Math.min(us, notice.toldAtUs));
  const own = atTurn.filter(({ labels }) => isAbout(labels, target));
  if (own.length > 0 && own.every(({ isMuted }) => isMuted)) return undefined;
  return { ...notice, delivery: (versions.at(-1) ?? notice).delivery };
}

/** The target's latest alert, or else the first rule. Undefined without alerting rules. */
export function alertHistoryOf(
  trace: TraceWindow,
  [prometheus = '', alertmanager = '']: readonly (string | undefined)[],
  target: string,
  fromUs: number,
  us: number,
): AlertHistory | undefined {
  const [first] = viewStateDetailOf(trace.viewStateAt(prometheus, us), 'prometheus')?.rules ?? [];
  if (first === undefined) return undefined;
  let history: AlertHistory = { rule: first };
  for (const { atUs, detail } of detailsOf(trace, prometheus, 'prometheus', fromUs, us)) {
    const rule = detail.rules.find(({ alerts }) => alerts.some(({ labels }) => isAbout(labels, target)));
    const isOpen = history.activeUs !== undefined && history.resolvedUs === undefined;
    if (rule && !isOpen) history = { rule, activeUs: atUs };
    if (!rule && isOpen) history = { ...history, resolvedUs: atUs };
    if (rule?.alerts.some(({ labels, state }) => state === 'firing' && isAbout(labels, target)))
      history = { firedUs: atUs, ...history };
  }
  const notice =
    history.firedUs === undefined ? undefined : noticeOf(trace, alertmanager, target, history.firedUs, us);
  return notice ? { ...history, notice } : history;
}
