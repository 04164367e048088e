/** The kubelet's view state. */
import type { KubeletDetail, ViewState } from '../../../protocol/view-state.ts';
import type { MachineProblem } from '../../../protocol/machine-problem.ts';
import { podRow } from './pod-row.ts';
import { manifestsOf } from './static-pods.ts';
import type { KubeletConfig, KubeletState, Manifest } from './types.ts';

const ROWS_MAX = 110;

function problemsOf(
  { kubeconfig }: KubeletConfig,
  { manifestFiles }: KubeletState,
): readonly MachineProblem[] {
  const problems = manifestFiles?.problems ?? [];
  return kubeconfig?.error === undefined
    ? problems
    : [{ kind: 'server', file: kubeconfig.file, message: kubeconfig.server }, ...problems];
}

const argumentsOf = ({ pod }: Manifest): readonly string[] =>
  pod.spec.containers.flatMap(({ command = [], args = [] }) => [...command, ...args]);

function manifestRow(config: KubeletConfig, manifest: Manifest): KubeletDetail['manifests'][number] {
  const { file, pod } = manifest;
  const row = { pod: `${pod.metadata.namespace ?? 'default'}/${pod.metadata.name}-${config.node}`, file };
  const original = config.manifests?.find((one) => one.file === file);
  if (original === undefined || original.pod === pod) return row;
  const known = new Set(argumentsOf(original));
  const newArguments = argumentsOf(manifest).filter((word) => !known.has(word));
  return newArguments.length === 0 ? row : { ...row, newArguments };
}

/** The kubelet as the page sees it. */
export function kubeletViewState(config: KubeletConfig, state: KubeletState, nowUs: number): ViewState {
  const { allocatable } = config;
  const { agent } = state;
  const workers = [...state.pods.values()];
  const problems = problemsOf(config, state);
  return {
    ...(problems.length > 0 && { problems }),
    id: config.id,
    kind: 'kubelet',
    title: config.node,
    place: config.machine,
    status: agent.phase !== 'registered' ? 'pending' : agent.ready ? 'ready' : 'warning',
    waitingFor: agent.phase === 'registered' ? null : { code: 'waiting.apiserver' },
    badges: state.disk?.isShort === true ? [{ code: 'face.disk-pressure' }] : [],
    gauges: [
      { name: 'cpu', value: state.milliCpu, max: allocatable.milliCpu, unit: 'm' },
      { name: 'memory', value: state.memoryInBytes, max: allocatable.memoryInBytes, unit: 'B' },
      { name: 'pods', value: state.pods.size, max: allocatable.pods, unit: '' },
    ],
    rows: [
      { name: 'podCIDR', value: config.podCidr },
      { name: 'pods', value: String(state.pods.size) },
    ],
    charts: workers.slice(0, ROWS_MAX).map((w) => ({ chart: 'pod-worker', subject: w.key, value: w.value })),
    timers: workers.flatMap((w) =>
      w.containers.flatMap((v) =>
        v.backoffUntilUs > nowUs
          ? [
              {
                name: `back-off ${w.key}/${v.name}`,
                sinceUs: v.backoffUntilUs - v.backoffInUs,
                dueAtUs: v.backoffUntilUs,
              },
            ]
          : [],
      ),
    ),
    detail: {
      kind: 'kubelet',
      node: config.node,
      pods: workers.slice(0, ROWS_MAX).map(podRow),
      allocatable,
      requested: { milliCpu: state.milliCpu, memoryInBytes: state.memoryInBytes },
      podCidr: config.podCidr,
      leaseRenewedAtUs: agent.leaseRenewedAtUs,
      memoryCapacityInBytes: allocatable.memoryInBytes + (config.keptBackInBytes ?? 0),
      hasMemoryPressure: agent.pressureSince !== '',
      pullBackoffs: [...state.imageBackoff.keys()].flatMap((key) => {
        const { delayInUs = 0, untilUs = 0 } = state.imageBackoff.get(key) ?? {};
        return state.pods.has(key.slice(0, key.indexOf('_'))) ? [{ key, delayInUs, untilUs }] : [];
      }),
      manifests: manifestsOf(state, config).map((manifest) => manifestRow(config, manifest)),
    },
  };
}
