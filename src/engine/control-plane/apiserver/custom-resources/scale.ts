/** The scale of custom objects, whose numbers stand where the definition says. Models ScaleREST in pkg/registry/customresource/etcd.go. */
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { readCustomKinds } from '../../../../kube/schema/custom-resources/read-custom-kinds.ts';
import { internalError, type Status } from '../../../../kube/api/status.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Call } from '../types.ts';
import { validateCustom } from './validating.ts';

const pathsOf = (resource: Resource) => resource.custom?.version.subresources?.scale;
const count = (value: unknown): number => (typeof value === 'number' ? value : 0);

/** autoscaling/v1 Scale of a custom object; nothing can be told of one that does not say how many it wants. */
export function customScale(object: KubeObject, resource: Resource, isRead: boolean): KubeObject | Status {
  const { specReplicasPath = '', statusReplicasPath = '', labelSelectorPath = '' } = pathsOf(resource) ?? {};
  const { valueAt } = readCustomKinds();
  const wanted = valueAt(object, specReplicasPath);
  if (isRead && wanted === undefined)
    return internalError(`the spec replicas field ${JSON.stringify(specReplicasPath)} does not exist`);
  const selector = labelSelectorPath === '' ? undefined : valueAt(object, labelSelectorPath);
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata;
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    spec: wanted ? { replicas: count(wanted) } : {},
    status: { replicas: count(valueAt(object, statusReplicasPath)), ...(selector ? { selector } : {}) },
  };
}

/** The stored object with another number of replicas, validated as a whole. */
export function withCustomReplicas(call: Call, old: KubeObject, replicas: number): KubeObject | Status {
  const resource = call.info.resource as Resource;
  const path = pathsOf(resource)?.specReplicasPath ?? '';
  const { withValueAt, customObjectIn } = readCustomKinds();
  const next = withValueAt(customObjectIn(resource, old), path, replicas) as KubeObject;
  const main = { ...call, info: { ...call.info, subresource: '' } };
  const added = validateCustom(main, next, old);
  return 'kind' in added ? (added as Status) : (added as { readonly object: KubeObject }).object;
}
