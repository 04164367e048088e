/** Extracts the fields of a stored object that decide which suggestions apply to it. */
import { containersOf, hasFailed, type PodContainer, waitingReasonOf } from '../../trace/pod-containers.ts';
import { milliValueOf } from '../../../kube/notation/quantity.ts';
import type { Node } from '../../../kube/types/node.ts';
import { readFitError, type Shortage } from '../../../scheduling/framework/read-fit-error.ts';
import type { ObjectNow } from '../../trace/trace-window.ts';

/** What of a stored object decides what may be tried with it. */
export interface ObjectSummary {
  readonly key: string;
  readonly name: string;
  readonly namespace: string;
  /** Image of its first container; empty if it has none. */
  readonly image: string;
  /** Name of the Deployment that keeps it alive; empty if nothing does. */
  readonly deployment: string;
  readonly hasOwner: boolean;
  readonly node: string;
  /** What its containers ask for together. */
  readonly milliCpu: number;
  /** Why it does not run, as Kubernetes says it: ImagePullBackOff, Unschedulable, CrashLoopBackOff; empty if it does. */
  readonly trouble: string;
  /** The scheduler's reasons for giving it no node. Any other reason is undefined. */
  readonly shortages: readonly (Shortage | undefined)[];
  /** How many containers a Pod has, those that start first included. */
  readonly containers: number;
  /** The container that is in that trouble, if it is a container's. */
  readonly troubled: PodContainer | undefined;
  readonly replicas: number;
  readonly isLeaving: boolean;
}

interface ContainerLike {
  readonly image?: string;
  readonly resources?: { readonly requests?: { readonly cpu?: string } };
}

interface StoredLike {
  readonly metadata?: {
    readonly name?: string;
    readonly namespace?: string;
    readonly deletionTimestamp?: string;
    readonly ownerReferences?: readonly { readonly kind?: string; readonly name?: string }[];
  };
  readonly spec?: {
    readonly nodeName?: string;
    readonly replicas?: number;
    readonly containers?: readonly ContainerLike[];
    readonly template?: { readonly spec?: { readonly containers?: readonly ContainerLike[] } };
  };
  readonly status?: {
    readonly conditions?: readonly {
      readonly type?: string;
      readonly status?: string;
      readonly reason?: string;
      readonly message?: string;
    }[];
  };
}

/** `ReplicaSet/shop-6d4b` belongs to the Deployment shop. */
function deploymentOf(metadata: StoredLike['metadata']): string {
  const owner = metadata?.ownerReferences?.find(({ kind }) => kind === 'ReplicaSet')?.name ?? '';
  return owner.slice(0, Math.max(0, owner.lastIndexOf('-')));
}

const unplacedConditionOf = (status: StoredLike['status']) =>
  status?.conditions?.find(({ type, status: is }) => type === 'PodScheduled' && is === 'False');

function troubleOf(status: StoredLike['status'], troubled: PodContainer | undefined): string {
  const unplaced = unplacedConditionOf(status);
  if (unplaced !== undefined) return unplaced.reason ?? 'Unschedulable';
  if (troubled === undefined) return '';
  return waitingReasonOf(troubled) || (troubled.status?.state?.terminated?.reason ?? '');
}

const shortagesOf = (status: StoredLike['status']): ObjectSummary['shortages'] =>
  readFitError(unplacedConditionOf(status)?.message).reasons.map(({ shortage }) => shortage);

const nameIn = (key: string): string => key.slice(key.lastIndexOf('/') + 1);

export function summarizeObject({ key, object }: Pick<ObjectNow, 'key' | 'object'>): ObjectSummary {
  const { metadata = {}, spec = {}, status } = (object ?? {}) as StoredLike;
  const containers = spec.containers ?? spec.template?.spec?.containers ?? [];
  const { name = nameIn(key), namespace = 'default', deletionTimestamp } = metadata;
  const { image = '' } = containers[0] ?? {};
  const own = containersOf(object);
  const troubled = own.find((one) => waitingReasonOf(one) !== '' || hasFailed(one));
  const { nodeName: node = '', replicas = 1 } = spec;
  return {
    key,
    name,
    namespace,
    image,
    deployment: key.startsWith('deployments') ? name : deploymentOf(metadata),
    hasOwner: (metadata.ownerReferences ?? []).length > 0,
    node,
    milliCpu: containers.reduce((sum, { resources }) => sum + milliValueOf(resources?.requests?.cpu), 0),
    trouble: troubleOf(status, troubled),
    shortages: shortagesOf(status),
    containers: own.length,
    troubled,
    replicas,
    isLeaving: deletionTimestamp !== undefined,
  };
}

/** CPU that a Node has for Pods, in thousandths. */
export function allocatableMilliCpu(node: unknown): number {
  const status = (node as { readonly status?: { readonly allocatable?: { readonly cpu?: string } } }).status;
  return milliValueOf(status?.allocatable?.cpu);
}

/** A cordoned or unreachable Node has such a taint too. */
export const isTainted = (node: unknown): boolean =>
  (node as Node).spec?.taints?.some(({ effect }) => effect !== 'PreferNoSchedule') === true;
