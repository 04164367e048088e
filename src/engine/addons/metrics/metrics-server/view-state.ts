/** metrics-server's view state. */
import type { ViewState } from '../../../../protocol/view-state.ts';
import { allSynced } from '../../../client-go/informer.ts';
import type { MetricsServerConfig, MetricsServerState } from './types.ts';

/** metrics-server as the page sees it. */
export function metricsServerViewState(
  { id, kind, machine }: MetricsServerConfig,
  state: MetricsServerState,
): ViewState {
  const { informers, storage, isEnding } = state;
  const isBlind = !allSynced(informers);
  return {
    id,
    kind,
    title: 'metrics-server',
    place: machine,
    status: isEnding ? 'terminating' : isBlind ? 'pending' : 'ready',
    waitingFor: isBlind ? { code: 'waiting.apiserver' } : null,
    badges: [],
    gauges: [],
    rows: [
      { name: 'nodes', value: String(storage.previous.nodes.size) },
      { name: 'pods', value: String(storage.previous.pods.size) },
    ],
    charts: [],
    timers: [],
    detail: { kind: 'none' },
  };
}
