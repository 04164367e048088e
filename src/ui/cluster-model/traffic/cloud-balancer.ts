/** Reads whether external requests go through a cloud load balancer, and how it spreads them. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { ANYONE, endsOfFault, type Fault } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';
import { hostAndPort, servicesAt } from '../../trace/traffic/services.ts';
import { CLIENTS } from '../../trace/traffic/traffic-log.ts';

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

const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers';

export interface BalancerTarget {
  readonly node: string;
  readonly percent: number;
  readonly isHealthy: boolean;
}

/** A health check gets no answer if either direction is cut. The load balancer is on the clients' side. */
function failsHealthCheck(fault: Fault, node: string): boolean {
  const kernel = `kernel/${node}`;
  if (fault.kind === 'power-off') return fault.machine === node;
  if (fault.kind === 'pause') return fault.part === kernel;
  if (fault.kind === 'isolate') return fault.part === kernel || fault.part === CLIENTS;
  const ends = fault.kind === 'cut' ? endsOfFault(fault) : null;
  return ends !== null && [ends.a, ends.b].every((end) => [kernel, CLIENTS, ANYONE].includes(end));
}

/** The nodes behind the load balancer. */
export function balancerTargetsAt(trace: TraceWindow, us: number): readonly BalancerTarget[] {
  const nodes = trace
    .objectsAt(us, 'nodes/')
    .map(({ object }) => (object as KubeObject).metadata)
    .flatMap(({ name = '', labels = {} }) => (EXCLUDED in labels ? [] : [name]))
    .sort(compareNames);
  const shares = entrySharesAt(
    trace,
    us,
    nodes.map((node) => `kernel/${node}`),
  );
  const faults = trace.faultsAt(us);
  return nodes.map((node, i) => ({
    node,
    percent: shares[i] ?? 0,
    isHealthy: !faults.some(({ fault }) => failsHealthCheck(fault, node)),
  }));
}
