/** The binding of a template as a policy wants it; what the scheduler and others have written stays. Models BuildResourceBinding and ApplyPolicy of pkg/detector. */
import type { KubeObject } from '../../../../../kube/json/value.ts';
import { replicasOf } from '../interpreter/replicas.ts';
import {
  BINDING_FINALIZER,
  BINDING_ID,
  bindingNameOf,
  CLUSTER_BINDING_FINALIZER,
  CLUSTER_BINDING_ID,
  idOf,
} from '../names.ts';
import { BINDINGS, CLUSTER_BINDINGS, type ResourceRef } from '../resources.ts';
import type { Binding, BindingSpec, PropagationPolicy } from '../types.ts';
import { type PolicyScope, SCOPES } from './claim.ts';

/** How bindings with and without a namespace differ. */
export interface BindingScope {
  readonly place: ResourceRef;
  readonly idLabel: string;
  readonly finalizer: string;
}

const NAMESPACED: BindingScope = { place: BINDINGS, idLabel: BINDING_ID, finalizer: BINDING_FINALIZER };
const OF_CLUSTER: BindingScope = {
  place: CLUSTER_BINDINGS,
  idLabel: CLUSTER_BINDING_ID,
  finalizer: CLUSTER_BINDING_FINALIZER,
};

export const bindingScopeOf = (namespace: string | undefined): BindingScope =>
  namespace ? NAMESPACED : OF_CLUSTER;

/** Fields that only the policy and the template decide. */
function specOf(
  template: KubeObject,
  { spec }: PropagationPolicy,
  old: BindingSpec | undefined,
): BindingSpec {
  const { apiVersion, kind, metadata } = template;
  const { namespace, name = '', uid, resourceVersion } = metadata;
  const { scheduling } = old?.suspension ?? {};
  const suspension = { ...spec.suspension, ...(scheduling === undefined ? {} : { scheduling }) };
  const { clusters, gracefulEvictionTasks, rescheduleTriggeredAt } = old ?? {};
  return {
    ...(clusters && { clusters }),
    ...(gracefulEvictionTasks && { gracefulEvictionTasks }),
    ...(rescheduleTriggeredAt && { rescheduleTriggeredAt }),
    placement: spec.placement ?? {},
    schedulerName: spec.schedulerName ?? 'default-scheduler',
    conflictResolution: spec.conflictResolution ?? 'Abort',
    ...(spec.failover && { failover: spec.failover }),
    ...(spec.preserveResourcesOnDeletion && { preserveResourcesOnDeletion: true }),
    ...(Object.keys(suspension).length === 0 ? {} : { suspension }),
    resource: { apiVersion, kind, ...(namespace ? { namespace } : {}), name, uid, resourceVersion },
    ...replicasOf(template),
  };
}

export function newBinding(
  template: KubeObject,
  policy: PropagationPolicy,
  claimed: PolicyScope,
  old: Binding | undefined,
): Binding {
  const { apiVersion, kind, metadata } = template;
  const { namespace, name = '', uid = '' } = metadata;
  const scope = bindingScopeOf(namespace);
  const own = bindingNameOf(kind, name);
  // A binding belongs to one policy only.
  const others = SCOPES.filter((one) => one !== claimed).map(({ idLabel }) => idLabel);
  const labels = Object.entries(old?.metadata.labels ?? {}).filter(([label]) => !others.includes(label));
  return {
    ...old,
    apiVersion: `${scope.place.group}/${scope.place.version}`,
    kind: namespace ? 'ResourceBinding' : 'ClusterResourceBinding',
    metadata: {
      ...old?.metadata,
      name: own,
      ...(namespace ? { namespace } : {}),
      labels: {
        [scope.idLabel]: idOf(uid, own),
        ...Object.fromEntries(labels),
        [claimed.idLabel]: policy.metadata.labels?.[claimed.idLabel] ?? '',
      },
      annotations: { ...old?.metadata.annotations, ...claimed.namesOf(policy.metadata) },
      finalizers: [...new Set([...(old?.metadata.finalizers ?? []), scope.finalizer])],
      ownerReferences: [{ apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true }],
    },
    spec: specOf(template, policy, old?.spec),
  };
}
