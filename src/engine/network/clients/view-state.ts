/** The view state of the clients outside the cluster. */
import type { ViewState } from '../../../protocol/view-state.ts';
import type { ClientsConfig, ClientsState } from './types.ts';

export function clientsViewState({ id }: ClientsConfig, state: ClientsState): ViewState {
  const { traffic, sent, waiting, answers, host, recent, recentAtUs } = state;
  return {
    id,
    kind: 'clients',
    title: 'Clients',
    place: '',
    status: 'ready',
    waitingFor: null,
    badges: [],
    gauges: [],
    rows: [],
    charts: [],
    timers: [],
    detail: {
      kind: 'clients',
      url: traffic?.url ?? '',
      perSecond: traffic?.perSecond ?? 0,
      keptConnections: traffic?.keptConnections ?? 0,
      sent,
      waiting: waiting.size,
      host,
      recent,
      recentAtUs,
      answers: [...answers].map(([code, count]) => ({ code, count })),
    },
  };
}
