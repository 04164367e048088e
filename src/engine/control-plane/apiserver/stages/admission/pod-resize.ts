/** Refuses a resize that could never fit on the Pod's node. Models plugin/pkg/admission/podresize. */
import { forbidden } from '../../../../../kube/api/status.ts';
import { milliValueOf, valueOf } from '../../../../../kube/notation/quantity.ts';
import { podRequestNumbers } from '../../../../../kube/pods/pod-requests.ts';
import type { Node } from '../../../../../kube/types/node.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import { NO_STAGE_OUTPUT, type Stage } from '../../types.ts';

export const podResize: Stage = ({ info, object, current }, world) => {
  if (info.subresource !== 'resize' || object === undefined) return NO_STAGE_OUTPUT;
  const pod = object as Pod;
  if (pod.metadata.generation === current?.object?.metadata.generation) return NO_STAGE_OUTPUT;
  const node = world.classes('minions').get(pod.spec.nodeName ?? '') as Node | undefined;
  if (node === undefined) return NO_STAGE_OUTPUT;
  const { cpu, memory } = node.status?.allocatable ?? {};
  const requests = podRequestNumbers(pod);
  const shortages = Object.entries({ cpu: milliValueOf(cpu), memory: valueOf(memory) })
    .filter(([name, allocatable]) => (requests.get(name) ?? 0) > allocatable)
    .map(([name, allocatable]) => `${name}, requested: ${requests.get(name)}, allocatable: ${allocatable}`);
  if (shortages.length === 0) return NO_STAGE_OUTPUT;
  const why = `node didn't have enough allocatable resources: ${shortages.join('; ')}`;
  return forbidden({ group: '', plural: 'pods' }, info.name, why, [{ reason: 'NodeCapacity' }]);
};
