/** Reads whether external requests go through a cloud load balancer, and how it spreads them. */
import type { PartId } from '../../../../protocol/ids.ts';
import { countUpTo } from '../../../trace/sorted-index.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { clientsAt } from '../../../trace/traffic/responses.ts';
import { hostAndPort, servicesAt } from '../../../trace/traffic/services.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';

/** The external IP of the Service that the clients call; empty if they connect to a node directly. */
export function balancerAddressAt(trace: TraceWindow, us: number): string {
  const { host } = hostAndPort(clientsAt(trace, us)?.url ?? '');
  return host !== '' && servicesAt(trace, us).some(({ balancers }) => balancers.includes(host)) ? host : '';
}

const RECENT_REQUESTS = 30;
const HOPS_MAX = 2_000;

/** The percentage of the latest requests that arrived at each of these kernels. */
export function entrySharesAt(trace: TraceWindow, us: number, kernels: readonly PartId[]): readonly number[] {
  const { hops } = trace.traffic;
  const sinceUs = trace.traffic.sinceUs(us);
  const end = countUpTo(hops, us, ({ atUs }) => atUs);
  const recent = hops
    .slice(Math.max(0, end - HOPS_MAX), end)
    .filter(({ from, role, atUs }) => from === CLIENTS && role === 'request' && atUs >= sinceUs)
    .slice(-RECENT_REQUESTS);
  return kernels.map((kernel) =>
    Math.round((100 * recent.filter(({ to }) => to === kernel).length) / Math.max(1, recent.length)),
  );
}
