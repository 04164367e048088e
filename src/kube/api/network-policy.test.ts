import { expect, test } from 'vitest';
import type { NetworkPolicy } from '../types/network.ts';
import type { Pod } from '../types/pod.ts';
import { isolates, peerSelects, policyTypesOf, portRangesOf } from './network-policy.ts';

const policyOf = (spec: NetworkPolicy['spec']): NetworkPolicy => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'policy', namespace: 'shop' },
  spec,
});

const podOf = (namespace: string, app: string, hostNetwork = false): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: app, namespace, labels: { app } },
  spec: { containers: [], hostNetwork },
});

const podSelector = { matchLabels: { app: 'web' } };
const PODS = [podOf('shop', 'web'), podOf('shop', 'db'), podOf('other', 'web'), podOf('shop', 'web', true)];

test.each<[NetworkPolicy['spec'], string[]]>([
  [{}, ['Ingress']],
  [{ policyTypes: [], egress: [] }, ['Ingress']],
  [{ egress: [{}] }, ['Ingress', 'Egress']],
  [{ policyTypes: ['Egress'], ingress: [{}] }, ['Egress']],
])('the policy types of %j are %j', (spec, types) => {
  expect(policyTypesOf(spec)).toEqual(types);
});

test('a policy isolates the selected Pods of its namespace, in its directions, unless they use the host network', () => {
  const policy = policyOf({ podSelector });
  expect(PODS.filter((pod) => isolates(policy, pod, 'Ingress'))).toEqual([PODS[0]]);
  expect(PODS.filter((pod) => isolates(policy, pod, 'Egress'))).toEqual([]);
});

test("a peer stays in the policy's namespace unless it has a namespaceSelector", () => {
  const policy = policyOf({});
  expect(PODS.filter((pod) => peerSelects({ podSelector }, policy, pod, {}))).toEqual([PODS[0]]);
  const peer = { podSelector, namespaceSelector: { matchLabels: { name: 'other' } } };
  const selected = PODS.filter((pod) =>
    peerSelects(peer, policy, pod, { name: pod.metadata.namespace ?? '' }),
  );
  expect(selected).toEqual([PODS[2]]);
  expect(PODS.filter((pod) => peerSelects({ namespaceSelector: {} }, policy, pod, undefined))).toEqual([]);
});

test('a named port needs the same name and protocol in the destination', () => {
  const declared = [
    { name: 'dns', containerPort: 53, protocol: 'UDP' },
    { name: 'http', containerPort: 8080 },
  ] as const;
  expect(portRangesOf({ port: 'http' }, declared)).toEqual([{ port: 8080 }]);
  expect(portRangesOf({ port: 'dns' }, declared)).toEqual([]);
  expect(portRangesOf({ port: 80, endPort: 90 }, declared)).toEqual([{ port: 80, endPort: 90 }]);
  expect(portRangesOf({ protocol: 'UDP' }, declared)).toBeUndefined();
});
