/** How many replicas a template asks for and what each needs, and the template with another number of them. Models pkg/resourceinterpreter/default/native replica.go and revisereplica.go. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { podRequests, resourceListOf } from '../../../../../kube/pods/pod-requests.ts';
import type { Pod, PodSpec } from '../../../../../kube/types/pod.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import type { ReplicaRequirements } from '../types.ts';

/** The fields of kinds with a Pod template. */
interface Workload extends KubeObject {
  readonly spec: {
    readonly replicas?: number;
    readonly parallelism?: number;
    readonly completions?: number;
    readonly template?: { readonly spec: PodSpec };
  };
}

/** By kind, the field with the number. */
const FIELDS: Readonly<Record<string, 'replicas' | 'parallelism'>> = lookupTable({
  'apps/v1/Deployment': 'replicas',
  'apps/v1/ReplicaSet': 'replicas',
  'apps/v1/StatefulSet': 'replicas',
  'batch/v1/Job': 'parallelism',
});

const fieldOf = ({ apiVersion, kind }: KubeObject): 'replicas' | 'parallelism' | undefined =>
  FIELDS[`${apiVersion}/${kind}`];

/** What each replica needs; nothing when it asks for nothing. */
function needOf(spec: PodSpec | undefined): { readonly replicaRequirements?: ReplicaRequirements } {
  if (spec === undefined) return {};
  const { nodeSelector, tolerations = [], affinity } = spec;
  const hardNodeAffinity = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const claim = {
    ...(hardNodeAffinity === undefined ? {} : { hardNodeAffinity }),
    ...(nodeSelector === undefined ? {} : { nodeSelector }),
    ...(tolerations.length === 0 ? {} : { tolerations }),
  };
  const resourceRequest = resourceListOf(podRequests({ spec } as Pod));
  const requirements = {
    ...(Object.keys(claim).length === 0 ? {} : { nodeClaim: claim }),
    ...(Object.keys(resourceRequest).length === 0 ? {} : { resourceRequest }),
  };
  return Object.keys(requirements).length === 0 ? {} : { replicaRequirements: requirements };
}

/** Nothing for a template without replicas, such as a ConfigMap. */
export function replicasOf(template: KubeObject): {
  readonly replicas?: number;
  readonly replicaRequirements?: ReplicaRequirements;
} {
  if (template.apiVersion === 'v1' && template.kind === 'Pod')
    return { replicas: 1, ...needOf((template as Pod).spec) };
  const field = fieldOf(template);
  if (field === undefined) return {};
  const { spec } = template as Workload;
  const asked = spec[field] ?? 0;
  const replicas = field === 'parallelism' ? Math.min(asked, spec.completions ?? asked) : asked;
  return { replicas, ...needOf(spec.template?.spec) };
}

export function withReplicas(template: KubeObject, replicas: number): KubeObject {
  const field = fieldOf(template);
  return field === undefined
    ? template
    : { ...template, spec: { ...(template as Workload).spec, [field]: replicas } };
}
