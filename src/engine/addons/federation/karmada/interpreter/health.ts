/** Whether an object in a member cluster does what it should. Models pkg/resourceinterpreter/default/native/healthy.go. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { isPodReady } from '../../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';

interface Observed extends KubeObject {
  readonly spec?: { readonly replicas?: number; readonly type?: string };
  readonly status?: Readonly<Record<string, number | undefined>> & {
    readonly loadBalancer?: {
      readonly ingress?: readonly { readonly ip?: string; readonly hostname?: string }[];
    };
    readonly phase?: string;
  };
}

const isObserved = ({ status, metadata }: Observed): boolean =>
  (status?.['observedGeneration'] ?? 0) === (metadata.generation ?? 0);

/** All replicas are of the newest template, and all of them are available. */
const hasRolledOut = (object: Observed): boolean => {
  const { updatedReplicas = 0, availableReplicas = 0 } = object.status ?? {};
  return (
    isObserved(object) &&
    updatedReplicas >= (object.spec?.replicas ?? 0) &&
    availableReplicas >= updatedReplicas
  );
};

const hasAddress = ({ status }: Observed): boolean =>
  (status?.loadBalancer?.ingress ?? []).some(({ ip, hostname }) => Boolean(ip ?? hostname));

const RULES: Readonly<Record<string, (object: Observed) => boolean>> = lookupTable({
  'apps/v1/Deployment': hasRolledOut,
  'apps/v1/StatefulSet': hasRolledOut,
  'apps/v1/ReplicaSet': (object) =>
    isObserved(object) && (object.status?.['availableReplicas'] ?? 0) >= (object.spec?.replicas ?? 0),
  'apps/v1/DaemonSet': (object) => {
    const {
      updatedNumberScheduled = 0,
      desiredNumberScheduled = 0,
      numberAvailable = 0,
    } = object.status ?? {};
    return (
      isObserved(object) &&
      updatedNumberScheduled >= desiredNumberScheduled &&
      numberAvailable >= updatedNumberScheduled
    );
  },
  'v1/Service': (object) => object.spec?.type !== 'LoadBalancer' || hasAddress(object),
  'networking.k8s.io/v1/Ingress': hasAddress,
  'v1/PersistentVolumeClaim': ({ status }) => status?.phase === 'Bound',
  'v1/Pod': (object) =>
    object.status?.phase === 'Succeeded' ||
    (object.status?.phase === 'Running' && isPodReady(object as unknown as Pod)),
  'policy/v1/PodDisruptionBudget': ({ status }) =>
    (status?.['currentHealthy'] ?? 0) >= (status?.['desiredHealthy'] ?? 0),
});

/** Undefined for a kind of which nobody can tell; such objects count as healthy. */
export function isHealthy(object: KubeObject): boolean | undefined {
  return RULES[`${object.apiVersion}/${object.kind}`]?.(object as Observed);
}
