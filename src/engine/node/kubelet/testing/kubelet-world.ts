import { runUntil, testSimulator } from '../../../sim/testing/harness.ts';
import type { Event } from '../../../../kube/types/event.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { createRuntime } from '../../runtime/runtime.ts';
import { createKubelet } from '../kubelet.ts';
import type { KubeletConfig } from '../types.ts';
import { fakeApiserver } from './fake-apiserver.ts';

export const S = 1_000_000;
const config: KubeletConfig = {
  id: 'kubelet',
  node: 'node-1',
  machine: 'node-1',
  runtime: 'rt',
  apiserver: 'api',
  podCidr: '10.244.1.0/24',
  allocatable: { milliCpu: 2000, memoryInBytes: 4 * 1024 ** 3, pods: 110 },
};

/** A Pod of one container `c`, bound to node-1. */
export function pod(
  name: string,
  container: Record<string, unknown>,
  spec: Record<string, unknown> = {},
): Pod {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: 'default',
      uid: `u-${name}`,
      generation: 1,
      creationTimestamp: '2027-01-15T08:00:00Z',
    },
    spec: {
      nodeName: 'node-1',
      restartPolicy: 'Always',
      terminationGracePeriodSeconds: 30,
      serviceAccountName: 'default',
      containers: [{ name: 'c', imagePullPolicy: 'IfNotPresent', ...container } as never],
      volumes: [
        {
          name: 'kube-api-access-abcde',
          projected: {
            sources: [
              { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
              { configMap: { name: 'kube-root-ca.crt' } },
            ],
          },
        },
      ],
      ...spec,
    },
    status: {
      phase: 'Pending',
      qosClass: 'BestEffort',
      conditions: [
        {
          type: 'PodScheduled',
          status: 'True',
          lastProbeTime: null,
          lastTransitionTime: '2027-01-15T08:00:00Z',
        },
      ],
    },
  };
}

export const busybox = (command: readonly string[]) => ({ image: 'local/busybox:1', command });

/** A kubelet and its runtime before an API server that plays `script`. */
export function world(
  script: Parameters<typeof fakeApiserver>[0],
  preloadedImages = ['local/busybox:1'],
  more: Partial<KubeletConfig> = {},
) {
  const api = fakeApiserver(script);
  const kubelet = createKubelet({ ...config, ...more });
  const simulator = testSimulator([
    api.part,
    createRuntime({ id: 'rt', machine: 'node-1', name: 'containerd', preloadedImages }),
    kubelet,
  ]);
  const events = () =>
    [...api.objects.values()].filter((o) => o.kind === 'Event').map((o) => o as unknown as Event);
  const cri = () =>
    simulator.trace
      .events()
      .flatMap((e) => (e.kind === 'hop' && e.wire === 'cri' && e.role === 'request' ? [e.verb] : []));
  const phases = () => api.podHistory.map((p) => p.status?.phase);
  const last = () => api.podHistory.at(-1) as Pod;
  return {
    ...api,
    simulator,
    kubelet,
    events,
    cri,
    phases,
    last,
    run: (untilUs: number) => runUntil(simulator, untilUs),
  };
}
