/** A definition goes after the last of its objects. Models registry/customresourcedefinition/etcd.go Delete. */
import type { Definition } from '../../../../kube/schema/custom-resources/definition.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { CLEANUP } from './controllers.ts';

/** The definition as the first request to delete it leaves it; undefined when that was made before. `now` is the time. */
export function terminatingDefinition(object: KubeObject, now: string): KubeObject | undefined {
  const { metadata, status } = object as Definition;
  if (metadata.deletionTimestamp) return undefined;
  const finalizers = metadata.finalizers ?? [];
  const conditions = (status?.conditions ?? []).filter(({ type }) => type !== 'Terminating');
  const terminating = {
    type: 'Terminating',
    status: 'True',
    lastTransitionTime: now,
    reason: 'InstanceDeletionPending',
    message: 'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon',
  };
  return {
    ...object,
    metadata: {
      ...metadata,
      deletionTimestamp: now,
      finalizers: finalizers.includes(CLEANUP) ? finalizers : [...finalizers, CLEANUP],
    },
    status: { ...status, conditions: [...conditions, terminating] },
  };
}
