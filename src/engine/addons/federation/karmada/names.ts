/** Names, labels, annotations and finalizers by which Karmada's parts find each other's objects. Models pkg/util/names, pkg/util/constants.go and the well_known_constants.go of its API groups. */
import { fnv1a32 } from '../../../../base/hashing/hash.ts';
import { safeEncode } from '../../../../kube/notation/names.ts';

export const KARMADA_SYSTEM = 'karmada-system';
export const KARMADA_CLUSTER = 'karmada-cluster';
const EXECUTION_SPACE = 'karmada-es-';

/** Says which PropagationPolicy has claimed an object. */
export const POLICY_ID = 'propagationpolicy.karmada.io/permanent-id';
export const POLICY_NAMESPACE = 'propagationpolicy.karmada.io/namespace';
export const POLICY_NAME = 'propagationpolicy.karmada.io/name';
export const CLUSTER_POLICY_ID = 'clusterpropagationpolicy.karmada.io/permanent-id';
export const CLUSTER_POLICY_NAME = 'clusterpropagationpolicy.karmada.io/name';

export const BINDING_ID = 'resourcebinding.karmada.io/permanent-id';
export const BINDING_NAMESPACE = 'resourcebinding.karmada.io/namespace';
export const BINDING_NAME = 'resourcebinding.karmada.io/name';
export const CLUSTER_BINDING_ID = 'clusterresourcebinding.karmada.io/permanent-id';
export const CLUSTER_BINDING_NAME = 'clusterresourcebinding.karmada.io/name';

export const WORK_ID = 'work.karmada.io/permanent-id';
export const WORK_NAMESPACE = 'work.karmada.io/namespace';
export const WORK_NAME = 'work.karmada.io/name';
export const CONFLICT_RESOLUTION = 'work.karmada.io/conflict-resolution';

export const MANAGED = 'karmada.io/managed';
export const OF_SYSTEM = 'karmada.io/system';
export const RETAIN_REPLICAS = 'resourcetemplate.karmada.io/retain-replicas';
export const TEMPLATE_UID = 'resourcetemplate.karmada.io/uid';
export const TEMPLATE_GENERATION = 'resourcetemplate.karmada.io/generation';
export const MANAGED_LABELS = 'resourcetemplate.karmada.io/managed-labels';
export const MANAGED_ANNOTATIONS = 'resourcetemplate.karmada.io/managed-annotations';
export const SKIP_NAMESPACE = 'namespace.karmada.io/skip-auto-propagation';

/** The placement that the last scheduling followed, as JSON. */
export const APPLIED_PLACEMENT = 'policy.karmada.io/applied-placement';
export const APPLIED_OVERRIDES = 'policy.karmada.io/applied-overrides';
export const APPLIED_CLUSTER_OVERRIDES = 'policy.karmada.io/applied-cluster-overrides';

export const CLUSTER_FINALIZER = 'karmada.io/cluster-controller';
export const EXECUTION_FINALIZER = 'karmada.io/execution-controller';
export const BINDING_FINALIZER = 'karmada.io/binding-controller';
export const CLUSTER_BINDING_FINALIZER = 'karmada.io/cluster-resource-binding-controller';
export const POLICY_FINALIZER = 'karmada.io/propagation-policy-controller';
export const CLUSTER_POLICY_FINALIZER = 'karmada.io/cluster-propagation-policy-controller';

export const NOT_READY = 'cluster.karmada.io/not-ready';
export const UNREACHABLE = 'cluster.karmada.io/unreachable';

/** The namespace with the Works for a cluster. */
export const executionSpaceOf = (cluster: string): string => EXECUTION_SPACE + cluster;

/** The cluster whose Works a namespace holds; empty when it holds none. */
export const clusterOfSpace = (namespace: string): string =>
  namespace.startsWith(EXECUTION_SPACE) ? namespace.slice(EXECUTION_SPACE.length) : '';

/** Colons may stand in names of roles, but not in those of bindings and works. */
const withoutColons = (name: string): string => name.replaceAll(':', '.').toLowerCase();

/** `web-deployment` */
export const bindingNameOf = (kind: string, name: string): string =>
  `${withoutColons(name)}-${kind.toLowerCase()}`;

/** `web-687f7fb96f`: the name and a hash of namespace, name and kind. */
export function workNameOf(kind: string, name: string, namespace = ''): string {
  const own = withoutColons(name);
  const whole = `${namespace === '' ? '' : `${namespace}-`}${own}-${kind}`.toLowerCase();
  return `${own}-${safeEncode(String(fnv1a32(whole)))}`;
}

/** Karmada's own namespaces: nothing in them goes to a cluster. */
export const isReserved = (namespace: string): boolean =>
  namespace === KARMADA_SYSTEM || namespace === KARMADA_CLUSTER || namespace.startsWith(EXECUTION_SPACE);

/** A UID that follows from what it stands for, so that a second try comes to the same. */
export function idOf(...of: readonly string[]): string {
  const text = of.join('/');
  const hex = Array.from({ length: 4 }, (_, i) => fnv1a32(`${i}/${text}`).toString(16).padStart(8, '0')).join(
    '',
  );
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-a${hex.slice(17, 20)}-${hex.slice(20, 32)}`;
}
