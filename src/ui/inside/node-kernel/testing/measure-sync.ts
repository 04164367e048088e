/**
 * Measures how long one change keeps the kube-proxy part busy, with an API server holding a given number of
 * Services, a kernel that accepts the rules, and one Pod that is removed. Each tool call costs a process plus
 * a share per line of standard input (`kube-proxy/sync-runner.ts`). The modes differ in the number of lines,
 * as in pkg/proxy of v1.36: `syncProxyRules` of iptables/proxier.go skips the chains of unchanged Services
 * but rewrites KUBE-SERVICES, one line per Service; ipvs/proxier.go changes one real server;
 * nftables/proxier.go changes the chains and elements of one Service.
 */
import { runUntil, testSimulator } from '../../../../engine/sim/testing/harness.ts';
import { scriptedWriter } from '../../../../engine/client-go/testing/scripted-writer.ts';
import { fakeApiserver } from '../../../../engine/client-go/testing/fake-apiserver.ts';
import { createKubeProxy } from '../../../../engine/network/kube-proxy/kube-proxy.ts';
import { fakeKernel } from '../../../../engine/network/kube-proxy/testing/fake-kernel.ts';
import type { KubeProxyState } from '../../../../engine/network/kube-proxy/types.ts';
import { type ModeName, serviceObjects } from './measure-cost.ts';

const API = 'kube-apiserver/a';
const SLICES = '/apis/discovery.k8s.io/v1';
const NODE = {
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: 'a', generation: 1 },
  spec: { podCIDRs: ['10.244.0.0/24'] },
  status: { addresses: [{ type: 'InternalIP', address: '192.0.2.10' }] },
};

/** By then the first rules are written, and kube-proxy rests. */
const QUIET_US = 600_000_000;

/** Microseconds from the moment kube-proxy begins to write until the kernel has taken the last of it. */
export function measureSyncDuration(services: number, mode: ModeName): number {
  const objects = serviceObjects(services);
  const changed = objects[0]?.slice as { readonly metadata: object; readonly endpoints: readonly object[] };
  const simulator = testSimulator([
    fakeApiserver(API, {
      initial: [
        ['/api/v1/nodes', NODE],
        ...objects.flatMap(({ service, slice }) => [
          ['/api/v1/services', service] as const,
          [`${SLICES}/endpointslices`, slice] as const,
        ]),
      ],
    }),
    fakeKernel('kernel/a'),
    createKubeProxy({
      id: 'kube-proxy/a',
      machine: 'a',
      nodeName: 'a',
      apiserver: API,
      kernel: 'kernel/a',
      configuration: { mode },
      families: ['ipv4'],
    }),
    scriptedWriter(API, [
      {
        atUs: QUIET_US,
        method: 'PUT',
        path: `${SLICES}/namespaces/ns/endpointslices/s0`,
        body: { ...changed, endpoints: changed.endpoints.slice(1) },
      },
    ]),
  ] as never);
  const isWriting = () => (simulator.states[2] as KubeProxyState).families.get('ipv4')?.value === 'writing';
  runUntil(simulator, QUIET_US - 1);
  if (isWriting()) throw new Error('the first rules take longer than there was time');
  while (!isWriting()) simulator.step();
  const beganUs = simulator.nowUs;
  while (isWriting()) simulator.step();
  return simulator.nowUs - beganUs;
}
