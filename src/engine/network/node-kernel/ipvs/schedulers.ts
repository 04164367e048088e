/** How a virtual server chooses among its real ones. Models net/netfilter/ipvs: ip_vs_rr.c, ip_vs_lc.c. */
import type { Service } from './servers.ts';

/** The chosen server's place in `order`, or -1 when none takes connections. */
type Scheduler = (service: Service) => number;

const isOpen = ({ servers }: Service, name: string | undefined): boolean =>
  name !== undefined && (servers.get(name)?.weight ?? 0) > 0;

/** One after another, beginning behind the last. */
const byTurns: Scheduler = (service) => {
  const { order, turn } = service;
  for (let i = 1; i <= order.length; i += 1) {
    const at = (turn + i) % order.length;
    if (isOpen(service, order[at])) return at;
  }
  return -1;
};

const byFewestConnections: Scheduler = (service) => {
  const { order, servers } = service;
  let best = -1;
  let fewest = Number.POSITIVE_INFINITY;
  for (const [at, name] of order.entries()) {
    const connections = servers.get(name)?.connections ?? 0;
    if (connections >= fewest || !isOpen(service, name)) continue;
    best = at;
    fewest = connections;
  }
  return best;
};

export const SCHEDULERS: ReadonlyMap<string, Scheduler> = new Map([
  ['rr', byTurns],
  ['lc', byFewestConnections],
]);
