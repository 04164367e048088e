/**
 * Enforces the model's limits on the number of objects. Kubernetes has no such plugin. It refuses as a quota
 * does, so controllers back off and report its message in an Event.
 */
import { describeLimit, formatCount, LIMITS } from '../../../../../base/limits.ts';
import { forbidden } from '../../../../../kube/api/status.ts';
import { isObject, type KubeObject } from '../../../../../kube/json/value.ts';
import { type Call, NO_STAGE_OUTPUT, type Stage, type StageWorld } from '../../types.ts';
import { applyScale } from '../scale.ts';

const PODS_LIMIT = describeLimit(LIMITS.podsPerWorkload, 'Pods per workload');

/** The fields that ask for a number of Pods. */
const POD_COUNTS: ReadonlyMap<string, readonly string[]> = new Map([
  ['Deployment', ['spec.replicas']],
  ['ReplicaSet', ['spec.replicas']],
  ['ReplicationController', ['spec.replicas']],
  ['StatefulSet', ['spec.replicas']],
  ['Job', ['spec.parallelism', 'spec.completions']],
  ['CronJob', ['spec.jobTemplate.spec.parallelism', 'spec.jobTemplate.spec.completions']],
  ['HorizontalPodAutoscaler', ['spec.maxReplicas']],
]);

const valueAt = (object: unknown, path: string): unknown =>
  path.split('.').reduce((value, key) => (isObject(value) ? value[key] : undefined), object);

function countWarnings(object: KubeObject, old: KubeObject | undefined): readonly string[] {
  return (POD_COUNTS.get(object.kind) ?? []).flatMap((path) => {
    const count = valueAt(object, path);
    if (typeof count !== 'number' || count <= LIMITS.podsPerWorkload || count === valueAt(old, path))
      return [];
    const source = `${object.kind} "${object.metadata.name}"`;
    return `${path}: ${source} asks for ${formatCount(count)} Pods, and will stop at ${PODS_LIMIT}`;
  });
}

const controllerOf = ({ metadata }: KubeObject) =>
  metadata.ownerReferences?.find((owner) => owner.controller);

/** Finished Pods count too: a controller can replace Pods that fail at once without end. */
function refusalOf(object: KubeObject, prefix: string, world: StageWorld): string | undefined {
  const stored = world.objectsOf(prefix);
  // Events expire, and the refusal itself is reported in one.
  if (stored.size >= LIMITS.objectsPerResource && object.kind !== 'Event')
    return `the cluster has reached ${describeLimit(LIMITS.objectsPerResource, `${object.kind} objects`)}`;
  const owner = prefix === 'pods' && stored.size >= LIMITS.podsPerWorkload ? controllerOf(object) : undefined;
  if (owner === undefined) return undefined;
  let owned = 0;
  for (const pod of stored.values()) if (controllerOf(pod)?.uid === owner.uid) owned += 1;
  return owned < LIMITS.podsPerWorkload
    ? undefined
    : `${owner.kind} "${owner.name}" has reached ${PODS_LIMIT}`;
}

/** The object as it will be stored. The body of a scale request is otherwise read only after admission. */
function objectOf(call: Call): KubeObject | undefined {
  const old = call.current?.object;
  if (call.info.subresource !== 'scale' || old === undefined) return call.object;
  const scaled = applyScale(call, old);
  return scaled.kind === 'Status' ? undefined : (scaled as KubeObject);
}

export const modelLimits: Stage = (call, world) => {
  const { resource, verb, subresource } = call.info;
  const object = objectOf(call);
  if (object === undefined || resource === null) return NO_STAGE_OUTPUT;
  const old = verb === 'create' ? undefined : call.current?.object;
  const isNew = old === undefined && subresource === '';
  const refusal = isNew ? refusalOf(object, resource.etcdPrefix, world) : undefined;
  // Without the generated name, repeated refusals are counted in one Event.
  const name = object.metadata.generateName ?? object.metadata.name ?? '';
  if (refusal !== undefined) return forbidden(resource, name, refusal);
  const warnings = countWarnings(object, old);
  return warnings.length === 0 ? NO_STAGE_OUTPUT : { warnings };
};
