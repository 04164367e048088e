/** The view state of a node's Linux kernel. */
import { memoizeByIdentity, memoizeRecent } from '../../../base/collections/memo.ts';
import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { ViewState } from '../../../protocol/view-state.ts';
import { LOOPBACK } from '../../os/net/sockets.ts';
import { endpointText } from '../../wires/packet.ts';
import type { NodeKernelConfig, NodeKernelState } from './types.ts';

const CONNECTIONS_MAX = 8;

/**
 * Listeners change rarely, the view state with every connection. Only a node's latest result is cached,
 * because each one has all of its Pods and old versions of the listeners stay in memory.
 */
const cacheOf = memoizeByIdentity<NodeKernelConfig, typeof listeningPortsOf>(() =>
  memoizeRecent(1, listeningPortsOf),
);

/** Listeners are keyed as `tcp 10.244.1.5:80`. */
function listeningPortsOf(listeners: SortedMap<PartId>): {
  readonly listening: Record<string, number[]>;
  readonly loopback?: readonly string[];
} {
  const listening: Record<string, number[]> = {};
  const loopback: string[] = [];
  for (const key of listeners.keys()) {
    const [protocol, endpoint = ''] = key.split(' ');
    if (protocol !== 'tcp') continue;
    const colon = endpoint.lastIndexOf(':');
    (listening[endpoint.slice(0, colon)] ??= []).push(Number(endpoint.slice(colon + 1)));
    if (key.endsWith(LOOPBACK)) loopback.push(endpoint);
  }
  return loopback.length === 0 ? { listening } : { listening, loopback };
}

const requestsOf = memoizeByIdentity((log: NodeKernelState['requests']) => log.map(({ request }) => request));

/** The kernel as the page sees it. */
export function nodeKernelViewState(config: NodeKernelConfig, state: NodeKernelState): ViewState {
  return {
    id: config.id,
    kind: 'node-kernel',
    title: 'kernel',
    place: config.machine,
    status: 'ready',
    waitingFor: null,
    badges: [],
    gauges: [],
    rows: [
      { name: 'address', value: config.address },
      { name: 'translations', value: String(state.translations) },
    ],
    charts: [],
    timers: [],
    detail: {
      kind: 'node-kernel',
      connections: state.recent.slice(0, CONNECTIONS_MAX).map(({ protocol, asked, became }) => ({
        protocol,
        from: endpointText(became.source),
        asked: endpointText(asked),
        became: endpointText(became.destination),
      })),
      pods: state.pods.size,
      translations: state.translations,
      ...cacheOf(config)(state.sockets.listeners),
      requests: requestsOf(state.requests),
    },
  };
}
