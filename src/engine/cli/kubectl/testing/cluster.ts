import { runUntil, testSimulator } from '../../../sim/testing/harness.ts';
import { createApiserver } from '../../../control-plane/apiserver/apiserver.ts';
import { fakeEtcd } from '../../../control-plane/apiserver/testing/fake-etcd.ts';
import { BASE } from '../../../control-plane/apiserver/testing/rig.ts';
import { createKubelet } from '../../../node/kubelet/kubelet.ts';
import { createRuntime } from '../../../node/runtime/runtime.ts';
import { createKubectl } from '../kubectl.ts';

const S = 1_000_000;

/** kubectl, kube-apiserver, a store, and a node; no controllers and no scheduler, so Pods name their node. */
export function cluster() {
  const api = 'kube-apiserver/cp-1';
  const kubectl = createKubectl({ id: 'kubectl', apiserver: api });
  const server = createApiserver({
    id: api,
    machine: 'cp-1',
    etcd: ['etcd-1'],
    kubelets: new Map([['node-1', 'kubelet/node-1']]),
  });
  const runtime = createRuntime({
    id: 'rt',
    machine: 'node-1',
    name: 'containerd',
    preloadedImages: ['busybox:1', 'nginx:1.27'],
  });
  const kubelet = createKubelet({
    id: 'kubelet/node-1',
    node: 'node-1',
    machine: 'node-1',
    runtime: 'rt',
    apiserver: api,
    podCidr: '10.244.1.0/24',
    allocatable: { milliCpu: 2000, memoryInBytes: 2 ** 32, pods: 110 },
  });
  const root = [
    '/registry/configmaps/default/kube-root-ca.crt',
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'kube-root-ca.crt', namespace: 'default', uid: 'cm-1' },
      data: { 'ca.crt': 'certificate' },
    },
  ] as const;
  const simulator = testSimulator([
    kubectl,
    server,
    fakeEtcd('etcd-1', [...BASE.filter(([key]) => !key.includes('minions')), root], false),
    runtime,
    kubelet,
  ]);
  runUntil(simulator, 3 * S);
  let n = 0;
  const type = (line: string, files?: Record<string, string>, forUs = 5 * S) => {
    n += 1;
    const from = simulator.trace.size;
    const session = `s${n}`;
    simulator.inject({ kind: 'kubectl', session, line, ...(files ? { files } : {}) });
    runUntil(simulator, simulator.nowUs + forUs);
    const events = simulator.trace.events(from);
    const logs = events.flatMap((e) => (e.kind === 'log' && e.source === session ? [e] : []));
    const text = (stream: string) =>
      logs
        .filter((e) => e.stream === stream)
        .map((e) => e.text)
        .join('\n');
    const requests = events.flatMap((e) =>
      e.kind === 'hop' && e.from === 'kubectl' && e.role === 'request' ? [`${e.verb} ${e.label}`] : [],
    );
    return { session, out: text('stdout'), err: text('stderr'), code: text('exit'), requests };
  };
  return { simulator, kubectl, type };
}
