import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { contains, parseCidr, parseIp } from '../../../kube/notation/ip-address.ts';
import type { NetworkPolicy } from '../../../kube/types/network.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { POLICY_CHAIN } from '../../wires/netlink.ts';
import { policyRules, without } from './policy-rules.ts';

const isIn = (range: string, ip: string) => {
  const [cidr, address] = [parseCidr(range), parseIp(ip)];
  return cidr !== undefined && address !== undefined && contains(cidr, address);
};

test('a block without its holes holds every address of the block that is in none of them', () => {
  const words = new Int32Array(streamSeed(3, 'holes'));
  const random = new WordStream(words, 0);
  const block = '10.244.0.0/16';
  for (let round = 0; round < 40; round += 1) {
    const holes = Array.from({ length: random.between(0, 4) }, () => {
      const bits = random.between(17, 32);
      const host = random.between(0, 65_535);
      const base = host - (host % 2 ** (32 - bits));
      return `10.244.${base >> 8}.${base & 255}/${bits}`;
    });
    const parts = without(block, holes);
    for (let i = 0; i < 60; i += 1) {
      const ip = `10.244.${random.between(0, 255)}.${random.between(0, 255)}`;
      const count = parts.filter((part) => isIn(part, ip)).length;
      expect(count).toBe(holes.some((hole) => isIn(hole, ip)) ? 0 : 1);
    }
  }
  expect(without(block, [])).toEqual([block]);
  expect(without(block, ['10.0.0.0/8'])).toEqual([]);
});

test('a policy isolates only the Pods of its own namespace', () => {
  const podIn = (namespace: string, podIP: string): Pod => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', namespace },
    spec: { nodeName: 'node-1', containers: [] },
    status: { podIP },
  });
  const denyAll: NetworkPolicy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'deny-all', namespace: 'prod' },
    spec: { podSelector: {} },
  };
  const pods = [podIn('dev', '10.244.1.2'), podIn('prod', '10.244.1.3')];
  const { chains } = policyRules({ policies: [denyAll], pods, namespaces: [] }, 'node-1');
  expect(chains.get(POLICY_CHAIN)).toEqual([
    expect.stringMatching(/^-d 10\.244\.1\.3\/32 .*Ingress of prod\/web/),
  ]);
});
