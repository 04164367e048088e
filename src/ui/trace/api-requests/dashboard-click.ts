/** Follows the request behind the latest click from the browser through the dashboard's Pod to kube-apiserver. */
import { type DashboardRequest } from '../../../protocol/addons/dashboard.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { countUpTo } from '../sorted-index.ts';
import type { TraceWindow } from '../trace-window.ts';

export type Check = 'untried' | 'passed' | 'failed';

export interface ProxiedClick extends DashboardRequest {
  /** The kube-apiserver that the request was proxied to; empty before that. */
  readonly apiserver: PartId;
  /** kube-apiserver's status code; 0 until it has responded. */
  readonly code: number;
  readonly authentication: Check;
  readonly authorization: Check;
}

/** The request arrives within a few round trips, so the search through the trace can stop early. */
const HOPS_MAX = 5000;
const pathOf = (uri: string): string => uri.split('?')[0] ?? '';

export function proxiedHop(
  trace: TraceWindow,
  { atUs, method, uri }: DashboardRequest,
  us: number,
): HopEvent | undefined {
  const timeOf = (hop: HopEvent) => hop.atUs;
  const first = countUpTo(trace.hops, atUs, timeOf);
  return trace.hops
    .slice(first, Math.min(first + HOPS_MAX, countUpTo(trace.hops, us, timeOf)))
    .find(
      (hop) =>
        hop.wire === 'http' &&
        hop.verb === method &&
        pathOf(hop.label) === pathOf(uri) &&
        trace.dynamicComponents.at(hop.from, hop.atUs)?.entry.kind === 'dashboard',
    );
}

/** Admission can also respond with 403, but only after authorization has let the request pass. */
function checksOf(code: number, stage: string): Pick<ProxiedClick, 'authentication' | 'authorization'> {
  if (code === 0) return { authentication: 'untried', authorization: 'untried' };
  if (code === 401) return { authentication: 'failed', authorization: 'untried' };
  return {
    authentication: 'passed',
    authorization: code === 403 && stage === 'authorization' ? 'failed' : 'passed',
  };
}

function lastStageOf(trace: TraceWindow, request: HopEvent): string {
  const phase = trace.effectsOf(request.id).find((event) => event.kind === 'phase');
  const { stages = [] } = (phase?.data ?? {}) as { readonly stages?: readonly { readonly stage: string }[] };
  return stages.at(-1)?.stage ?? 'authorization';
}

export function proxiedClickAt(trace: TraceWindow, us: number): ProxiedClick | null {
  const detail = trace.viewStateAt('browser', us)?.detail;
  const requests = detail?.kind === 'browser' ? detail.page.requests : [];
  // If the page itself cannot be loaded, that failure is the result of the click.
  const request = requests.find(
    ({ click, uri, end }) => click !== '' || (uri === '/' && typeof end === 'string'),
  );
  if (request === undefined) return null;
  const hop = proxiedHop(trace, request, us);
  const answer = hop && trace.answerOf(hop.exchange);
  const streamed =
    hop !== undefined && typeof request.end === 'number' && request.end < 300 ? request.end : 0;
  const code = answer !== undefined && answer.atUs <= us ? Number(answer.verb) || 0 : streamed;
  return {
    ...request,
    apiserver: hop?.to ?? '',
    code,
    ...checksOf(code, hop === undefined ? '' : lastStageOf(trace, hop)),
  };
}
