import { expect, test } from 'vitest';
import { mergePatch } from '../kube/patch/merge-patch.ts';
import { explainPod } from './explain.ts';
import { CORDON_TAINT } from './nodes.ts';
import { placePods } from './place.ts';
import { byHost, clusterOf, node, pod, tainted } from './testing/objects.ts';

test('a node shows every obstacle, while the message counts only its first', () => {
  const cluster = clusterOf(
    node('a', { unschedulable: true, ...tainted('gpu', CORDON_TAINT, 'spot') }),
    pod('db', '3', { nodeName: 'a', affinity: { podAntiAffinity: byHost('web') } }),
  );
  const affinity = { podAffinity: byHost('cache'), podAntiAffinity: byHost('db') };
  const { nodes, message } = explainPod(
    cluster,
    pod('web', '2', { nodeSelector: { disk: 'ssd' }, affinity }),
  );
  expect(nodes[0]?.obstacles).toMatchObject([
    { kind: 'cordon', isRechecked: false },
    { kind: 'taint', taint: { key: 'gpu' }, isRechecked: false },
    { kind: 'taint', taint: { key: 'spot' } },
    { kind: 'selector', missing: ['disk=ssd'], isRechecked: true },
    { kind: 'resource', resource: 'cpu', requested: 2000, free: 1000, isRechecked: true },
    { kind: 'affinity', selector: 'app=cache' },
    { kind: 'anti-affinity', selector: 'app=db', pods: ['pods/default/db'], isTheirs: false },
    { kind: 'anti-affinity', selector: 'app=web', pods: ['pods/default/db'], isTheirs: true },
  ]);
  expect(message).toContain('0/1 nodes are available: 1 node(s) were unschedulable.');
});

test('a missing claim is one obstacle of every node', () => {
  const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }];
  const obstacles = [{ kind: 'volume', claim: 'data' }];
  expect(explainPod(clusterOf(node('n-10'), node('n-2')), pod('web', '1', { volumes })).nodes).toMatchObject([
    { name: 'n-2', obstacles },
    { name: 'n-10', obstacles },
  ]);
});

test('a bound Pod is not in its own way', () => {
  const web = pod('web', '3', { nodeName: 'a' });
  expect(explainPod(clusterOf(node('a'), node('b'), web), web).best).toEqual(['a', 'b']);
});

test("a draft's request defaults to its limit", () => {
  const draft = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { containers: [{ name: 'main', resources: { limits: { cpu: '5' } } }] },
  };
  expect(explainPod(clusterOf(node('a')), draft)).toMatchObject({ requests: { milliCpu: 5000 }, best: [] });
});

test('preemption names its victims, and the room that it reserves counts as taken', () => {
  const urgent = pod('urgent', '3', { priority: 5 });
  expect(explainPod(clusterOf(node('a'), pod('db', '2', { nodeName: 'a' })), urgent).preemption).toEqual({
    node: 'a',
    victims: ['pods/default/db'],
  });
  const reserved = clusterOf(node('a'), mergePatch(urgent, { status: { nominatedNodeName: 'a' } }));
  expect(explainPod(reserved, pod('web', '2')).nodes[0]?.obstacles).toMatchObject([{ free: 1000 }]);
});

test('Pods are placed one after another, and replicas are spread', () => {
  const cluster = clusterOf(node('a'), node('b'), pod('db', '1', { nodeName: 'b' }));
  expect(placePods(cluster, pod('web', '2'), 4)).toEqual(['a', 'b', 'a', null]);
  expect(placePods(cluster, pod('web', '10m'), 2)).toEqual(['a', 'a']);
  expect(placePods(cluster, pod('web', '10m'), 2, { isReplicaSet: true })).toEqual(['a', 'b']);
});
