import { describe, expect, it } from 'vitest';
import { podManifest } from '../../../src/engine/node/kubelet/testing/cluster.ts';
import { WEB_SERVER } from '../../../src/engine/os/clients/outside.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';

describe('the TTL of a reply drops by one on each node that routes it', () => {
  const { apply, list, type, wait } = terminal('nodes-2+single-cp');
  const pods = [
    podManifest('client'),
    podManifest('neighbour'),
    podManifest('remote', { nodeName: 'node-2' }),
    podManifest('host', { hostNetwork: true }),
    podManifest('remote-host', { nodeName: 'node-2', hostNetwork: true }),
  ];
  apply(pods.map((pod) => JSON.stringify(pod)).join('\n---\n'));
  wait(10);
  const addresses = new Map(list<Pod>('pods').map(({ metadata, status }) => [metadata.name, status?.podIP]));

  it.each([
    ['client', '127.0.0.1', 64],
    ['client', 'localhost', 64],
    ['client', 'client', 64],
    ['client', 'neighbour', 64],
    ['client', 'host', 64],
    ['client', 'remote-host', 63],
    ['client', 'remote', 62],
    ['client', WEB_SERVER, 63],
    ['host', '127.0.0.1', 64],
    ['host', 'client', 64],
    ['host', 'remote-host', 64],
    ['host', 'remote', 63],
  ])('from %s to %s: %i', (from, to, ttl) => {
    expect(type(`kubectl exec ${from} -- ping -c 1 ${addresses.get(to) ?? to}`)).toContain(` ttl=${ttl} `);
  });
});
