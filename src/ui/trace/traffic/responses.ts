/** Reads the state of external clients and the response counts per Pod. */
import type { ClientsDetail } from '../../../protocol/view-state.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { TraceWindow } from '../trace-window.ts';
import { CLIENTS } from './traffic-log.ts';
import { isFailedOutcome, isStalled } from '../../../protocol/request-outcome.ts';

/** What people outside send at an instant; null before they ever did. */
export function clientsAt(trace: TraceWindow, us: number): ClientsDetail | null {
  const detail = trace.viewStateAt(CLIENTS, us)?.detail;
  return detail?.kind === 'clients' && detail.url !== '' ? detail : null;
}

/** True while requests come, or an answer is waited for. */
export const isSending = (detail: ClientsDetail | null): detail is ClientsDetail =>
  detail !== null && (detail.perSecond > 0 || detail.waiting > 0);

export type TrafficHealth = 'waiting' | 'ok' | 'degraded' | 'failing';

/** How the last few external requests ended. The counts by code also include failures that have been fixed. */
export function trafficHealthAt(trace: TraceWindow, us: number): TrafficHealth {
  const clients = clientsAt(trace, us);
  if (clients === null) return 'waiting';
  if (isStalled(clients, us)) return 'failing';
  if (clients.recent.length === 0) return 'waiting';
  if (clients.recent.every(isFailedOutcome)) return 'failing';
  return clients.recent.some(isFailedOutcome) ? 'degraded' : 'ok';
}

function answersOf(trace: TraceWindow, program: PartId, us: number, pattern: RegExp): number {
  const detail = trace.viewStateAt(program, us)?.detail;
  return (detail?.kind === 'process' ? detail.answers : []).reduce(
    (sum, { code, count }) => sum + (pattern.test(code) ? count : 0),
    0,
  );
}

/** The responses of a Pod's programs between two instants. A restarted program counts from zero. */
export function responsesOfPod(
  trace: TraceWindow,
  pod: string,
  sinceUs: number,
  us: number,
): { readonly ok: number; readonly failed: number } {
  const countOf = (pattern: RegExp) =>
    trace.dynamicComponents
      .staysInPod(pod, us)
      .filter(({ leftAtUs }) => leftAtUs > sinceUs)
      .reduce((sum, { entry, atUs, leftAtUs }) => {
        const before = atUs > sinceUs ? 0 : answersOf(trace, entry.id, sinceUs, pattern);
        return sum + answersOf(trace, entry.id, Math.min(us, leftAtUs - 1), pattern) - before;
      }, 0);
  return { ok: countOf(/^[^45]/), failed: countOf(/^[45]/) };
}

/** How many responses a Pod has given since the current traffic began. */
export function responseCountOfPod(trace: TraceWindow, pod: string, us: number): number {
  const { ok, failed } = responsesOfPod(trace, pod, trace.traffic.sinceUs(us), us);
  return ok + failed;
}
