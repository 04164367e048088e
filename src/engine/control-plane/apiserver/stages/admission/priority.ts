import { copyOf } from '../../../../../base/collections/copy.ts';
import { forbidden } from '../../../../../kube/api/status.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import { NO_STAGE_OUTPUT, type Stage, type StageWorld } from '../../types.ts';
import { createsResource, type AdmissionPlugin } from './plugin.ts';

interface PriorityClass extends KubeObject {
  readonly value: number;
  readonly globalDefault?: boolean;
  readonly preemptionPolicy?: string;
}

/** The class with globalDefault; of several, that with the lowest value. */
function defaultClass(world: StageWorld): PriorityClass | undefined {
  let best: PriorityClass | undefined;
  for (const object of world.cachedIn('priorityclasses', '')) {
    const candidate = object as PriorityClass;
    if (candidate.globalDefault === true && (best === undefined || candidate.value < best.value))
      best = candidate;
  }
  return best;
}

/** Turns the name of a PriorityClass into a number. Models plugin/pkg/admission/priority. */
export const priority: AdmissionPlugin = {
  name: 'Priority',
  handles: (call) => createsResource(call, '', 'pods'),
  admit: (object, _call, world) => {
    const pod = object as Pod;
    const refuse = (why: string) => forbidden({ group: '', plural: 'pods' }, pod.metadata.name ?? '', why);
    const named = pod.spec.priorityClassName ?? '';
    const found =
      named === ''
        ? defaultClass(world)
        : (world.cached('priorityclasses', named) as PriorityClass | undefined);
    if (named !== '' && found === undefined) return refuse(`no PriorityClass with name ${named} was found`);
    const value = found?.value ?? 0;
    if (pod.spec.priority !== undefined && pod.spec.priority !== value) {
      return refuse(
        `the integer value of priority (${pod.spec.priority}) must not be provided in pod spec; priority admission controller computed ${value} from the given PriorityClass name`,
      );
    }
    const policy = pod.spec.preemptionPolicy ?? found?.preemptionPolicy ?? 'PreemptLowerPriority';
    const spec = copyOf(pod.spec);
    if (found) spec.priorityClassName = found.metadata.name;
    spec.priority = value;
    spec.preemptionPolicy = policy;
    return { ...object, spec };
  },
};

/** There is one default class at most. */
export const onlyDefaultClass: Stage = ({ info, object }, world) => {
  const { resource, verb, subresource, name } = info;
  if (resource?.plural !== 'priorityclasses' || subresource !== '' || verb === 'delete')
    return NO_STAGE_OUTPUT;
  const next = object as PriorityClass | undefined;
  const known = next?.globalDefault === true ? defaultClass(world) : undefined;
  const own = next?.metadata.name ?? name;
  return known === undefined || known.metadata.name === own
    ? NO_STAGE_OUTPUT
    : forbidden(
        { group: resource.group, plural: resource.plural },
        own,
        `PriorityClass ${known.metadata.name ?? ''} is already marked as default. Only one default can exist`,
      );
};
