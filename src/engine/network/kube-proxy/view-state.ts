/** kube-proxy's view state. */
import type { ViewState, Status } from '../../../protocol/view-state.ts';
import type { Text } from '../../../protocol/text.ts';
import type { KubeProxyState } from './types.ts';
import { isHealthy } from './health-server.ts';
import { syncChart } from './sync.chart.ts';
import { modeOf } from './sync-runner.ts';

function statusOf(state: KubeProxyState, nowUs: number): Status {
  const runs = [...state.families.values()];
  if (runs.length === 0 || runs.some(({ value }) => value === 'listing')) return 'pending';
  return isHealthy(state, nowUs) && runs.every(({ error }) => error === '') ? 'ready' : 'warning';
}

function waitingFor(state: KubeProxyState): Text | null {
  const isListing =
    state.families.size === 0 || state.families.values().some(({ value }) => value === 'listing');
  return isListing ? { code: 'waiting.caches' } : { code: 'waiting.change' };
}

/** kube-proxy as the page sees it. */
export function kubeProxyViewState(state: KubeProxyState, nowUs: number): ViewState {
  const { config, proxy, zone } = state;
  const runs = [...state.families.values()];
  return {
    id: config.id,
    kind: 'kube-proxy',
    title: 'kube-proxy',
    place: config.machine,
    status: statusOf(state, nowUs),
    waitingFor: waitingFor(state),
    badges: [],
    gauges: [],
    rows: [
      { name: 'mode', value: proxy.mode },
      { name: 'zone', value: zone },
      ...runs.flatMap(({ family, tracker, rules }) => [
        { name: `services ${family}`, value: String(tracker.services.size) },
        ...(modeOf(state).figures?.(rules) ?? []).map(({ name, value }) => ({
          name: `${name} ${family}`,
          value,
        })),
      ]),
      ...runs.flatMap(({ family, error }) =>
        error === '' ? [] : [{ name: `error ${family}`, value: error }],
      ),
    ],
    charts: runs.map(({ family, value }) => ({ chart: syncChart.id, subject: family, value })),
    timers: [],
    detail: { kind: 'none' },
  };
}
