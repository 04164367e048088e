/** What one cluster gets of a binding. Models ensureWork of pkg/controllers/binding/common.go. */
import type { KubeObject } from '../../../../../kube/json/value.ts';
import { type Action, cacheOf, type View } from '../../../../client-go/controller.ts';
import { withReplicas } from '../interpreter/replicas.ts';
import {
  APPLIED_CLUSTER_OVERRIDES,
  APPLIED_OVERRIDES,
  BINDING_NAME,
  BINDING_NAMESPACE,
  CLUSTER_BINDING_NAME,
  CONFLICT_RESOLUTION,
  TEMPLATE_GENERATION,
} from '../names.ts';
import { type AppliedOverride, applyOverrides } from '../overrides/overrides.ts';
import { CLUSTER_OVERRIDES, CLUSTERS, OVERRIDES, WORKS } from '../resources.ts';
import { apportion } from '../scheduling/apportion.ts';
import { isWorkload } from '../scheduling/assign.ts';
import { isDivided } from '../scheduling/select.ts';
import type { Binding, BindingSpec, Cluster, OverridePolicy, TargetCluster, Work } from '../types.ts';
import { bindingScopeOf } from './new-binding.ts';
import { ensureWork, workKeyOf } from './works.ts';

/** The completions of a Job are divided as its Pods are. */
function withCompletions(template: KubeObject, spec: BindingSpec, cluster: string): KubeObject {
  const { placement = {}, clusters = [] } = spec;
  const job = (template['spec'] ?? {}) as { readonly completions?: number };
  if (template.kind !== 'Job' || job.completions === undefined || !isDivided(placement)) return template;
  const shares = clusters.map(({ name, replicas = 0 }) => ({ name, weight: replicas }));
  const own = apportion(job.completions, shares, template.metadata.uid ?? '').find(
    ({ name }) => name === cluster,
  );
  return { ...template, spec: { ...job, completions: own?.replicas ?? 0 } };
}

type Marks = Readonly<Record<string, string>>;

const noted = (annotation: string, applied: readonly AppliedOverride[]): Marks =>
  applied.length === 0 ? {} : { [annotation]: JSON.stringify(applied) };

const isSuspendedOn = ({ suspension }: BindingSpec, cluster: string): boolean =>
  suspension?.dispatching === true ||
  suspension?.dispatchingOnClusters?.clusterNames?.includes(cluster) === true;

/** The Work of one cluster: the template with its replicas, overridden, with marks that lead back to the binding. */
export function workFor(
  view: View<null>,
  binding: Binding,
  template: KubeObject,
  { name, replicas = 0 }: TargetCluster,
): readonly Action[] {
  const cluster = cacheOf<Cluster>(view, CLUSTERS.plural).get(name);
  if (cluster === undefined) return [];
  const { namespace, name: own = '', labels = {} } = binding.metadata;
  const { idLabel } = bindingScopeOf(namespace);
  const id = { [idLabel]: labels[idLabel] ?? '' };
  const marks: Marks = namespace
    ? { [BINDING_NAMESPACE]: namespace, [BINDING_NAME]: own }
    : { [CLUSTER_BINDING_NAME]: own };
  const whole = withCompletions(template, binding.spec, name);
  const sized = isWorkload(binding.spec) ? withReplicas(whole, replicas) : whole;
  const general = applyOverrides(
    sized,
    cluster,
    cacheOf<OverridePolicy>(view, CLUSTER_OVERRIDES.plural).values(),
  );
  const near = [...cacheOf<OverridePolicy>(view, OVERRIDES.plural).values()].filter(
    (policy) => namespace !== undefined && policy.metadata.namespace === namespace,
  );
  const { object, applied } = applyOverrides(general.object, cluster, near);
  const { metadata } = object;
  const generation = { [TEMPLATE_GENERATION]: String(template.metadata.generation ?? 0) };
  const annotations = {
    ...metadata.annotations,
    ...(template.metadata.generation ? generation : {}),
    ...marks,
  };
  return ensureWork(
    {
      cluster: name,
      template: { ...object, metadata: { ...metadata, labels: { ...metadata.labels, ...id }, annotations } },
      labels: id,
      annotations: {
        ...marks,
        [CONFLICT_RESOLUTION]:
          metadata.annotations?.[CONFLICT_RESOLUTION] ??
          (binding.spec.conflictResolution === 'Overwrite' ? 'overwrite' : 'abort'),
        ...noted(APPLIED_CLUSTER_OVERRIDES, general.applied),
        ...noted(APPLIED_OVERRIDES, applied),
      },
      isSuspended: isSuspendedOn(binding.spec, name),
      isPreserved: binding.spec.preserveResourcesOnDeletion === true,
    },
    cacheOf<Work>(view, WORKS.plural).get(workKeyOf(name, template.kind, template.metadata)),
  );
}
