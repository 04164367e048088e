/** The view state of a node's Linux kernel. */
import { memoizeByIdentity, memoizeRecent } from '../../../base/collections/memo.ts';
import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { ViewState } from '../../../protocol/view-state.ts';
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
function listeningPortsOf(listeners: SortedMap<PartId>): Record<string, number[]> {
  const ports: Record<string, number[]> = {};
  for (const key of listeners.keys()) {
    if (!key.startsWith('tcp ')) continue;
    const colon = key.lastIndexOf(':');
    (ports[key.slice('tcp '.length, colon)] ??= []).push(Number(key.slice(colon + 1)));
  }
  return ports;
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
      listening: cacheOf(config)(state.sockets.listeners),
      requests: requestsOf(state.requests),
    },
  };
}
