import type { Clock } from '../../../kube/schema/strategy/kind-strategy.ts';
import { prepareApproval } from '../../../kube/schema/strategy/signing-request.ts';
import { prepareForUpdate, prepareStatusUpdate } from '../../../kube/schema/strategy/strategy.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { withEphemeralContainers, withResources } from '../../../kube/schema/validation/pod-subresources.ts';
import type { KubeObject, ObjectMeta } from '../../../kube/json/value.ts';

const OWN_META = [
  'uid',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'resourceVersion',
] as const;

/** Metadata that no client may change come from the old object. Models rest.BeforeUpdate. */
export function keptMeta(old: ObjectMeta, next: ObjectMeta): ObjectMeta {
  if (OWN_META.every((field) => old[field] === next[field])) return next;
  const {
    uid: _u,
    creationTimestamp: _c,
    deletionTimestamp: _d,
    deletionGracePeriodSeconds: _g,
    resourceVersion: _r,
    ...out
  } = next;
  const { uid, creationTimestamp, deletionTimestamp, deletionGracePeriodSeconds, resourceVersion } = old;
  const ending = deletionTimestamp ? { deletionTimestamp, deletionGracePeriodSeconds } : {};
  return { ...out, uid, resourceVersion, creationTimestamp, ...ending };
}

/** A changed object as it may be stored: a main write leaves the status alone, a status write everything else. */
export function preparedForUpdate(
  subresource: string,
  old: KubeObject,
  object: KubeObject,
  clock: Clock,
): KubeObject {
  const metadata = keptMeta(old.metadata, object.metadata);
  const next: KubeObject = metadata === object.metadata ? object : { ...object, metadata };
  // namespaces/finalize changes nothing but the finalizers of the spec.
  if (subresource === 'finalize') return { ...old, spec: object['spec'] };
  if (subresource === 'ephemeralcontainers') return withEphemeralContainers(old as Pod, next as Pod);
  if (subresource === 'approval') return prepareApproval(next, old, clock);
  if (subresource === 'resize') return withResources(old as Pod, next as Pod);
  return subresource === 'status' ? prepareStatusUpdate(next, old, clock) : prepareForUpdate(next, old);
}
