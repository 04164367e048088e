import { useState } from 'react';
import type { MetricLabels, MetricsAnswer, MetricsResult } from '../../../../protocol/addons/metrics.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import { type MetricsQueryResults, useMetrics } from '../../../addons/monitoring/panel/use-metrics.ts';
import { type OutageAxis, outageAxisFor } from './axis.ts';
import { type AlertDelay, alertDelayOf } from './alert-delay.ts';
import { machineOfFault, type Outage, outageAt } from './outage-at.ts';
import { type Scrape, scrapesOf } from './scrapes.ts';

/** Points across the graph. */
const POINTS = 120;
const FAILED = 'timestamp(up == 0)';
const ANSWERED = 'timestamp(up == 1)';
const PODS = 'kubelet_running_pods';
const REQUESTS = 'sum by (code) (rate(apiserver_request_total[1m]))';

interface AlertAnalysis {
  readonly delay: AlertDelay | null;
  /** The target that the outage took away, as Prometheus names it; null where it is none. */
  readonly target: MetricLabels | null;
  readonly scrapes: readonly Scrape[];
}

export interface OutageData extends AlertAnalysis {
  readonly outage: Outage;
  readonly axis: OutageAxis;
  readonly metrics: MetricsQueryResults;
  /** The expression of the graph, and its answer. */
  readonly query: string;
  readonly graph: MetricsResult | undefined;
}

const NOTHING_TOLD: AlertAnalysis = { delay: null, target: null, scrapes: [] };

/** What the job and the instance of a target are called, if the fault is one of a part that is scraped. */
function guessOf({ fault }: Outage): MetricLabels | null {
  if ('machine' in fault || ('part' in fault && fault.part.startsWith('kubelet/')))
    return { job: 'kubelet', instance: machineOfFault(fault) };
  return 'part' in fault ? { job: fault.part.split('/')[0] ?? '' } : null;
}

const isOne = (labels: MetricLabels, wanted: MetricLabels) =>
  Object.entries(wanted).every(([name, value]) => labels[name] === value);

/** The single target that an alert is about. */
function targetIn({ job, instance }: MetricLabels = {}): MetricLabels | null {
  return job === undefined || instance === undefined ? null : { job, instance };
}

function analyzeAlerts(outage: Outage, answer: MetricsAnswer, epochSeconds: number): AlertAnalysis {
  const scrapes = (target: MetricLabels | null) =>
    target === null ? [] : scrapesOf(answer.results, (labels) => isOne(labels, target), epochSeconds);
  const failedAtUs = (labels: MetricLabels) =>
    scrapes(targetIn(labels)).find(({ atUs, isUp }) => !isUp && atUs >= outage.sinceUs)?.atUs;
  const delay = alertDelayOf(answer, outage.sinceUs, failedAtUs);
  const guess = guessOf(outage);
  const isScraped = guess !== null && answer.targets.some(({ labels }) => isOne(labels, guess));
  const target = isScraped ? guess : targetIn(delay?.labels);
  return { delay, target, scrapes: scrapes(target) };
}

/** How far the axis reaches: while one outage is looked at it only grows, since what is drawn would jump else. */
interface Reach {
  readonly id: number;
  readonly us: number;
  readonly toldAtUs: number;
}

function grown(before: Reach, id: number, us: number, toldAtUs: number): Reach {
  const known = Number.isFinite(toldAtUs) ? toldAtUs : 0;
  if (before.id !== id) return { id, us, toldAtUs: known };
  if (us <= before.us && known <= before.toldAtUs) return before;
  return { id, us: Math.max(us, before.us), toldAtUs: Math.max(known, before.toldAtUs) };
}

/** The outage at the playhead with all that Prometheus knows of it; null when nothing was broken so far. */
export function useOutage(): OutageData | null {
  const { trace } = useSession();
  const us = useSessionState((state) => state.playheadUs);
  const epochSeconds = useSessionState((state) => state.epochSeconds);
  const outage = outageAt(trace, us);
  const id = outage?.id ?? -1;
  const [kept, setKept] = useState<Reach>({ id, us, toldAtUs: 0 });
  const reach = grown(kept, id, us, 0);
  const axis = outageAxisFor(outage?.sinceUs ?? 0, reach.us, reach.toldAtUs);
  const query = outage !== null && guessOf(outage)?.['job'] === 'kubelet' ? PODS : REQUESTS;
  const stepInUs = Math.round((axis.toUs - axis.fromUs) / POINTS);
  const metrics = useMetrics([FAILED, ANSWERED, query], axis.fromUs, stepInUs);
  const answer = metrics.now ?? null;
  const told =
    outage === null || answer === null ? NOTHING_TOLD : analyzeAlerts(outage, answer, epochSeconds);
  const next = grown(reach, id, us, told.delay?.toldAtUs ?? 0);
  if (next !== kept) setKept(next);
  return outage === null ? null : { outage, axis, metrics, query, graph: answer?.results[2], ...told };
}
