/** metrics-server's view state. */
import type { ViewState } from '../../../../protocol/view-state.ts';
import { allSynced } from '../../../client-go/informer.ts';
import { type MetricsStorage, podUsage } from './storage.ts';
import type { MetricsServerConfig, MetricsServerState } from './types.ts';

const PODS_MAX = 60;

function milliCpuOf(storage: MetricsStorage): Readonly<Record<string, number>> {
  const pods = [...storage.previous.pods.keys()].filter((pod) => !pod.startsWith('kube-system/'));
  return Object.fromEntries(
    pods.slice(0, PODS_MAX).flatMap((pod) => {
      const nanoCores = podUsage(storage, pod)?.reduce((sum, [, usage]) => sum + usage.cpuInNanoCores, 0);
      return nanoCores === undefined ? [] : [[pod, Math.ceil(nanoCores / 1_000_000)]];
    }),
  );
}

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
    detail: { kind: 'metrics-server', milliCpu: milliCpuOf(storage) },
  };
}
