/** Finds the node where external requests enter, and the nodes that serve them. */
import type { PartId } from '../../../protocol/ids.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { clientsAt, isSending } from '../../trace/traffic/responses.ts';
import {
  serviceForAddress,
  nodeEntryPointsAt,
  endpointsAt,
  hostAndPort,
  servicesAt,
} from '../../trace/traffic/services.ts';

/** Reads at which node's kernel requests from outside come in; null while there are none. An address is looked up once. */
export function entryKernelReader(): (trace: TraceWindow, us: number) => PartId | null {
  let known = { url: '', entry: '' };
  return (trace, us) => {
    const clients = clientsAt(trace, us);
    if (!isSending(clients)) return null;
    if (known.url !== clients.url) {
      const { host } = hostAndPort(clients.url);
      const door = nodeEntryPointsAt(trace, us).find(({ address }) => address === host);
      known = { url: clients.url, entry: door === undefined ? '' : `kernel/${door.node}` };
    }
    return known.entry;
  };
}

/**
 * Reads which nodes have Pods that are asked, as one string: where not every node has a card these do, and none changes its place from request to request.
 * Looked up anew only when an object has changed.
 */
export function backendMachinesReader(): (trace: TraceWindow, us: number) => string {
  let known = { epoch: -1, cuts: -1, url: '', machines: '' };
  return (trace, us) => {
    const url = clientsAt(trace, us)?.url ?? '';
    if (url === '') return '';
    const epoch = trace.objectEpoch(us);
    if (known.epoch !== epoch || known.cuts !== trace.cuts || known.url !== url) {
      const service = serviceForAddress(servicesAt(trace, us), url);
      const nodes = service === undefined ? [] : endpointsAt(trace, us, service).map(({ node }) => node);
      known = { epoch, cuts: trace.cuts, url, machines: [...new Set(nodes)].sort().join(' ') };
    }
    return known.machines;
  };
}
