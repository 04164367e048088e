/** What a kubelet says of itself at /metrics, as far as its state tells. Models pkg/kubelet/metrics. */
import type { MetricFamily } from '../../os/metrics.ts';
import type { KubeletConfig, KubeletState, PodWorker } from './types.ts';

function byOrigin(workers: readonly PodWorker[], state: KubeletState): MetricFamily['samples'] {
  const own = workers.filter(({ key }) => state.mirrors?.has(key) === true).length;
  return [
    { labels: { static: '' }, value: workers.length - own },
    { labels: { static: 'true' }, value: own },
  ];
}

export function kubeletMetrics({ node }: KubeletConfig, state: KubeletState): readonly MetricFamily[] {
  const workers = [...state.pods.values()];
  const containers = workers.flatMap((worker) => worker.containers);
  const inState = (name: string) => containers.filter(({ live }) => live?.state === name).length;
  const families: Readonly<Record<string, MetricFamily['samples']>> = {
    kubelet_node_name: [{ labels: { node }, value: 1 }],
    kubelet_running_pods: [{ value: workers.filter(({ sandbox }) => sandbox?.state === 'READY').length }],
    kubelet_running_containers: [
      { labels: { container_state: 'created' }, value: inState('CREATED') },
      { labels: { container_state: 'running' }, value: inState('RUNNING') },
    ],
    kubelet_desired_pods: byOrigin(
      workers.filter(({ deleted }) => !deleted),
      state,
    ),
    kubelet_active_pods: byOrigin(
      workers.filter(({ counted }) => counted),
      state,
    ),
    kubelet_mirror_pods: [{ value: state.mirrors?.size ?? 0 }],
  };
  return Object.entries(families).map(([name, samples]) => ({
    name,
    stability: 'ALPHA',
    type: 'gauge',
    samples,
  }));
}
