/** Reads the latest requests from outside the cluster, and how a request ended. */
import { counted, type Evidence, observed } from '../../../protocol/evidence.ts';
import type { Translate } from '../../kit/i18n.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { type Connection, connectionOf, requestsUpTo } from '../../trace/traffic/connection.ts';
import { CLIENTS } from '../../trace/traffic/traffic-log.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import type { FormReading } from '../form.ts';

export const SAMPLE_SIZE = 40;
const STATUS_LINES: Readonly<Record<string, string>> = { 200: '200 OK', 404: '404 Not Found' };

export const isRefused = ({ outcome }: Connection): boolean =>
  outcome === 'refused' || outcome === 'rejected';

/** The request, as far as it got. */
export const requestEvidence = ({ first, onward }: Connection): Evidence => observed(first, ...onward);

export const countedRequests = (requests: readonly Connection[]): Evidence =>
  counted(requests.map(({ first }) => ({ evidence: observed(first) })));

export function resultOf(request: Connection, t: Translate): Note {
  const { outcome, answer, isTracked } = request;
  if (isRefused(request))
    return { text: t(isTracked ? 'form.request.reset' : 'form.request.refused'), tone: 'bad' };
  if (outcome !== 'answered') return { text: t('form.request.noReply'), tone: 'bad' };
  const status = answer?.verb ?? '';
  if (!/^\d{3}$/.test(status)) return { text: t('form.request.reply'), tone: 'good' };
  return { text: STATUS_LINES[status] ?? status, tone: Number(status) < 400 ? 'good' : 'bad' };
}

/** Oldest first. A request that may still be on its way is left out. */
export function recentRequestsOf(
  reading: FormReading<'hide:requests'>,
  count = SAMPLE_SIZE,
): readonly Connection[] {
  const { trace, us } = reading;
  const startUs = trace.traffic.sinceUs(us);
  return (reading.has('hide:requests') ? [] : requestsUpTo(trace, us))
    .filter(({ from, verb, atUs }) => from === CLIENTS && verb !== 'FIN' && atUs >= startUs)
    .slice(0, count + 20)
    .map((hop) => connectionOf(trace, hop, us))
    .filter(({ answer, first }) => answer !== undefined || us - first.atUs > SECOND_IN_US)
    .slice(0, count)
    .reverse();
}
