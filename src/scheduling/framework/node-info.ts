/** A node with the sum of what its Pods request, kept up incrementally. Models kube-scheduler framework.NodeInfo. */
import { ownValue } from '../../base/lookup.ts';
import { appended } from '../../base/collections/appended.ts';
import { valueOf } from '../../kube/notation/quantity.ts';
import type { Node } from '../../kube/types/node.ts';
import { NO_TERMS } from './affinity-terms.ts';
import {
  addResource,
  NO_RESOURCE,
  type PodInfo,
  type Resource,
  resourceOf,
  subtractResource,
} from './pod-info.ts';

export interface NodeInfo {
  readonly name: string;
  /** Null while Pods are known to be on a node that the cache has not seen. */
  readonly node: Node | null;
  /** What is asked of every node for every Pod, without the way through its object. */
  readonly isUnschedulable: boolean;
  readonly hasTaints: boolean;
  readonly hostname: string | undefined;
  readonly zone: string | undefined;
  readonly allocatable: Resource;
  readonly allowedPods: number;
  readonly requested: Resource;
  readonly nonZeroMilliCpu: number;
  readonly nonZeroMemory: number;
  /** Those that are there, and those that are assumed to be. */
  readonly pods: readonly PodInfo[];
  /** Those among them that have any terms of affinity, and those with required anti-affinity. */
  readonly withAffinity: readonly PodInfo[];
  readonly withAntiAffinity: readonly PodInfo[];
  /** Each once: a port that two Pods should have had is free as soon as one of them goes, as upstream. */
  readonly usedPorts: readonly string[];
  /** Bytes by normalised image name. */
  readonly images: ReadonlyMap<string, number>;
}

export const HOSTNAME = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';

/** The value of a label of the node. */
export function labelOf(info: NodeInfo, key: string): string | undefined {
  return key === HOSTNAME
    ? info.hostname
    : key === ZONE
      ? info.zone
      : ownValue(info.node?.metadata.labels, key);
}

const NO_IMAGES: ReadonlyMap<string, number> = new Map();
const NO_PODS: readonly PodInfo[] = [];

export function emptyNodeInfo(name: string): NodeInfo {
  return {
    name,
    node: null,
    isUnschedulable: false,
    hasTaints: false,
    hostname: undefined,
    zone: undefined,
    allocatable: NO_RESOURCE,
    allowedPods: 0,
    requested: NO_RESOURCE,
    nonZeroMilliCpu: 0,
    nonZeroMemory: 0,
    pods: NO_PODS,
    withAffinity: NO_PODS,
    withAntiAffinity: NO_PODS,
    usedPorts: [],
    images: NO_IMAGES,
  };
}

/** A node to be changed: its fields are set anew, what they refer to is never edited. Written out, since that is the fast way to copy. */
function draftOf(n: NodeInfo): { -readonly [F in keyof NodeInfo]: NodeInfo[F] } {
  return {
    name: n.name,
    node: n.node,
    isUnschedulable: n.isUnschedulable,
    hasTaints: n.hasTaints,
    hostname: n.hostname,
    zone: n.zone,
    allocatable: n.allocatable,
    allowedPods: n.allowedPods,
    requested: n.requested,
    nonZeroMilliCpu: n.nonZeroMilliCpu,
    nonZeroMemory: n.nonZeroMemory,
    pods: n.pods,
    withAffinity: n.withAffinity,
    withAntiAffinity: n.withAntiAffinity,
    usedPorts: n.usedPorts,
    images: n.images,
  };
}

function imageSizesOf(node: Node | null): NodeInfo['images'] {
  const images = node?.status?.images ?? [];
  if (images.length === 0) return NO_IMAGES;
  const sizes = new Map<string, number>();
  for (const { names, sizeBytes } of images) for (const name of names ?? []) sizes.set(name, sizeBytes ?? 0);
  return sizes;
}

/** The node as it now is; what its Pods request stays. */
export function withNode(info: NodeInfo, node: Node | null): NodeInfo {
  const allocatable = node?.status?.allocatable;
  const next = draftOf(info);
  next.node = node;
  next.isUnschedulable = node?.spec.unschedulable === true;
  next.hasTaints = (node?.spec.taints?.length ?? 0) > 0;
  next.hostname = node?.metadata.labels?.[HOSTNAME];
  next.zone = node?.metadata.labels?.[ZONE];
  next.allocatable = resourceOf(allocatable);
  next.allowedPods = valueOf(allocatable?.['pods']);
  next.images = imageSizesOf(node);
  return next;
}

export function withPod(info: NodeInfo, pod: PodInfo): NodeInfo {
  const next = draftOf(info);
  next.requested = addResource(info.requested, pod.requests);
  next.nonZeroMilliCpu += pod.nonZeroMilliCpu;
  next.nonZeroMemory += pod.nonZeroMemory;
  next.pods = appended(info.pods, pod);
  if (pod.terms !== NO_TERMS) {
    next.withAffinity = appended(info.withAffinity, pod);
    if (pod.terms.requiredAnti.length > 0) next.withAntiAffinity = appended(info.withAntiAffinity, pod);
  }
  if (pod.hostPorts.length > 0) next.usedPorts = [...info.usedPorts, ...pod.hostPorts];
  return next;
}

function withoutKey(pods: readonly PodInfo[], { key }: PodInfo): readonly PodInfo[] {
  return pods.filter((pod) => pod.key !== key);
}

/** The node with a newer object of a Pod that is on it; what it requests is the same. */
export function withNewerPod(info: NodeInfo, pod: PodInfo): NodeInfo {
  const renew = (pods: readonly PodInfo[]) => pods.map((known) => (known.key === pod.key ? pod : known));
  const next = draftOf(info);
  next.pods = renew(info.pods);
  if (pod.terms !== NO_TERMS) {
    next.withAffinity = renew(info.withAffinity);
    next.withAntiAffinity = renew(info.withAntiAffinity);
  }
  return next;
}

export function withoutPod(info: NodeInfo, pod: PodInfo): NodeInfo {
  const next = draftOf(info);
  next.requested = subtractResource(info.requested, pod.requests);
  next.nonZeroMilliCpu -= pod.nonZeroMilliCpu;
  next.nonZeroMemory -= pod.nonZeroMemory;
  next.pods = withoutKey(info.pods, pod);
  if (pod.terms !== NO_TERMS) {
    next.withAffinity = withoutKey(info.withAffinity, pod);
    next.withAntiAffinity = withoutKey(info.withAntiAffinity, pod);
  }
  if (pod.hostPorts.length > 0)
    next.usedPorts = info.usedPorts.filter((port) => !pod.hostPorts.includes(port));
  return next;
}
