/** The view state of a node's Linux kernel. */
import type { ViewState } from '../../../protocol/view-state.ts';
import { endpointText } from '../../wires/packet.ts';
import type { NodeKernelConfig, NodeKernelState } from './types.ts';

const CONNECTIONS_MAX = 8;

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
    },
  };
}
