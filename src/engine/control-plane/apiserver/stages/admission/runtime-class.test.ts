import { expect, test } from 'vitest';
import type { Pod } from '../../../../../kube/types/pod.ts';
import { pod, rig as createRig } from '../../testing/rig.ts';

const PODS = '/api/v1/namespaces/default/pods';

function rigWithClass() {
  const rig = createRig();
  rig.ask('POST', '/apis/node.k8s.io/v1/runtimeclasses', {
    metadata: { name: 'kata' },
    handler: 'kata',
    overhead: { podFixed: { cpu: '0.25' } },
    scheduling: {
      nodeSelector: { vm: 'yes' },
      tolerations: [{ key: 'vm', operator: 'Exists', effect: 'NoSchedule' }],
    },
  });
  rig.run(100_000);
  return rig;
}

test('a Pod gets what its RuntimeClass costs, and the nodes that have it', () => {
  const rig = rigWithClass();
  const more = { runtimeClassName: 'kata', nodeSelector: { disk: 'ssd' }, overhead: { cpu: '0.25' } };
  const { spec } = rig.ask('POST', PODS, pod('a', more)).body as Pod;
  expect(spec.overhead).toEqual({ cpu: '250m' });
  expect(spec.nodeSelector).toEqual({ disk: 'ssd', vm: 'yes' });
  expect(spec.tolerations?.map(({ key }) => key)).toEqual([
    'node.kubernetes.io/not-ready',
    'node.kubernetes.io/unreachable',
    'vm',
  ]);
});

test.each([
  [{ runtimeClassName: 'runsc' }, 'pod rejected: RuntimeClass "runsc" not found'],
  [
    { runtimeClassName: 'kata', overhead: { cpu: '1' } },
    "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead",
  ],
  [
    { runtimeClassName: 'kata', nodeSelector: { vm: 'no' } },
    'conflict: runtimeClass.scheduling.nodeSelector[vm] = yes; pod.spec.nodeSelector[vm] = no',
  ],
  [
    { overhead: { cpu: '1' } },
    'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead',
  ],
])('%j is refused', (more, why) => {
  const refused = rigWithClass().ask('POST', PODS, pod('a', more));
  expect(refused.code).toBe(403);
  expect((refused.body as { message: string }).message).toBe(`pods "a" is forbidden: ${why}`);
});
