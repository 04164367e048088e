/** What a RuntimeClass adds to the Pods that name it. Models plugin/pkg/admission/runtimeclass. */
import { ownValue } from '../../../../../base/lookup.ts';
import { compareQuantities, parseQuantity } from '../../../../../kube/notation/quantity.ts';
import { forbidden, type Status } from '../../../../../kube/api/status.ts';
import { mergeTolerations } from '../../../../../kube/pods/tolerations.ts';
import type { RuntimeClass } from '../../../../../kube/types/administration.ts';
import type { Pod, PodSpec } from '../../../../../kube/types/pod.ts';
import type { ResourceList } from '../../../../../kube/json/value.ts';
import { NO_STAGE_OUTPUT, type Stage } from '../../types.ts';
import { type AdmissionPlugin, createsResource } from './plugin.ts';

const refuse = ({ metadata }: Pod, why: string): Status =>
  forbidden({ group: '', plural: 'pods' }, metadata.name ?? '', why);

function sameAmounts(a: ResourceList, b: ResourceList): boolean {
  const names = Object.keys(a);
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => {
      const [one, other] = [a[name], b[name]];
      return (
        one !== undefined &&
        other !== undefined &&
        compareQuantities(parseQuantity(one), parseQuantity(other)) === 0
      );
    })
  );
}

/** The Pod with what running it costs beside its containers. Only the class may say that. */
function withOverhead(pod: Pod, { overhead }: RuntimeClass): Pod | Status {
  if (overhead === undefined) return pod;
  const { overhead: own = {}, ...rest } = pod.spec;
  const { podFixed } = overhead;
  if (Object.keys(own).length > 0 && !sameAmounts(podFixed ?? {}, own))
    return refuse(pod, "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead");
  return { ...pod, spec: podFixed === undefined ? rest : { ...rest, overhead: podFixed } };
}

/** The Pod with the class's nodes as its own. */
function withScheduling(pod: Pod, { scheduling }: RuntimeClass): Pod | Status {
  if (scheduling === undefined) return pod;
  const own = pod.spec.nodeSelector ?? {};
  for (const [key, value] of Object.entries(scheduling.nodeSelector ?? {}))
    if (ownValue(own, key) !== undefined && own[key] !== value)
      return refuse(
        pod,
        `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${ownValue(own, key)}`,
      );
  const nodeSelector = { ...own, ...scheduling.nodeSelector };
  const tolerations = mergeTolerations(pod.spec.tolerations ?? [], scheduling.tolerations ?? []);
  const spec: PodSpec = {
    ...pod.spec,
    ...(Object.keys(nodeSelector).length > 0 ? { nodeSelector } : {}),
    ...(tolerations.length > 0 ? { tolerations } : {}),
  };
  return { ...pod, spec };
}

export const runtimeClass: AdmissionPlugin = {
  name: 'RuntimeClass',
  handles: (call) =>
    createsResource(call, '', 'pods') &&
    (call.object as Pod | undefined)?.spec.runtimeClassName !== undefined,
  admit: (object, _call, world) => {
    const pod = object as Pod;
    const name = pod.spec.runtimeClassName ?? '';
    const found = world.classes('runtimeclasses').get(name) as RuntimeClass | undefined;
    if (found === undefined) return refuse(pod, `pod rejected: RuntimeClass "${name}" not found`);
    const next = withOverhead(pod, found);
    return next.kind === 'Status' ? next : withScheduling(next as Pod, found);
  },
};

/** Overhead that no class speaks of. What a class has set was looked at when it was set. */
export const onlyClassOverhead: Stage = (call, world) => {
  if (!createsResource(call, '', 'pods')) return NO_STAGE_OUTPUT;
  const pod = call.object as Pod;
  if (pod.spec.overhead === undefined) return NO_STAGE_OUTPUT;
  const { runtimeClassName: name } = pod.spec;
  const found = name === undefined ? undefined : world.classes('runtimeclasses').get(name);
  return (found as RuntimeClass | undefined)?.overhead === undefined
    ? refuse(pod, 'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead')
    : NO_STAGE_OUTPUT;
};
