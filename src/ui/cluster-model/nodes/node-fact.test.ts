import { expect, test } from 'vitest';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { NODE_FACTS, nodeFactText } from './node-fact.ts';

const node = {
  metadata: { name: 'node-1', labels: { 'topology.kubernetes.io/zone': 'zone-a', gpu: 'yes' } },
  spec: { taints: [{ key: 'example.com/gpu', effect: 'NoSchedule' }] },
  status: { allocatable: { cpu: '4' } },
} as unknown as Node;

const pod = (cpu: string, phase: string) =>
  ({
    metadata: {},
    spec: { containers: [{ resources: { requests: { cpu } } }] },
    status: { phase },
  }) as unknown as Pod;

test('a finished Pod does not count against the free CPU', () => {
  const pods = [pod('1500m', 'Running'), pod('2', 'Succeeded')];
  expect(NODE_FACTS.map((fact) => nodeFactText(fact, node, pods, translatorFor('en')))).toEqual([
    '2.5 CPU free',
    'gpu=yes',
    'example.com/gpu:NoSchedule',
    'zone-a',
  ]);
});
