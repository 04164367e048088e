/** Which description an object gets, and what has to be read for it besides the object. */
import { lookupTable } from '../../../../base/lookup.ts';
import type { EndpointSlice } from '../../../../kube/types/service.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { bindingBody, roleBody } from './access.ts';
import { autoscalerBody } from './autoscaler.ts';
import { genericBody } from './generic.ts';
import {
  type Backends,
  endpointsBody,
  endpointSliceBody,
  ingressBody,
  ingressClassBody,
  ipAddressBody,
  networkPolicyBody,
  serviceBody,
  serviceCidrBody,
} from './network.ts';
import {
  configMapBody,
  disruptionBudgetBody,
  limitRangeBody,
  namespaceBody,
  priorityClassBody,
  quotaBody,
  secretBody,
  serviceAccountBody,
} from './settings.ts';
import { signingRequestBody } from './signing-request.ts';
import { attributesClassBody, claimBody, csiNodeBody, storageClassBody, volumeBody } from './storage.ts';
import { cronJobBody, daemonSetBody, jobBody, replicaSetBody, statefulSetBody } from './workloads.ts';

/** What is read for a description. */
export interface Related {
  /** Pods that the selector means, or all of the namespace. */
  readonly pods: readonly Pod[];
  /** EndpointSlices of the Service. */
  readonly slices: readonly EndpointSlice[];
  readonly quotas: readonly KubeObject[];
  readonly limits: readonly KubeObject[];
  readonly backends: Backends;
}

export interface Describer {
  /** What it needs: nothing, if left out. */
  readonly needs?: 'selected pods' | 'pods' | 'slices' | 'quotas' | 'backends';
  /** Whether Events stand at its end. */
  readonly hasEvents: boolean;
  readonly body: (object: KubeObject, related: Related, nowUs: number) => string;
}

const plain = (body: (object: KubeObject) => string): Describer => ({ hasEvents: true, body });
const quiet = (body: (object: KubeObject) => string): Describer => ({ hasEvents: false, body });
const ofPods = (body: (object: KubeObject, pods: readonly Pod[]) => string): Describer => ({
  needs: 'selected pods',
  hasEvents: true,
  body: (object, { pods }) => body(object, pods),
});

const BY_KIND: Readonly<Record<string, Describer>> = lookupTable({
  ReplicaSet: ofPods(replicaSetBody),
  ReplicationController: ofPods(replicaSetBody),
  DaemonSet: ofPods(daemonSetBody),
  StatefulSet: ofPods(statefulSetBody),
  Job: plain(jobBody),
  CronJob: plain(cronJobBody),
  Service: { needs: 'slices', hasEvents: true, body: (object, { slices }) => serviceBody(object, slices) },
  Endpoints: plain(endpointsBody),
  EndpointSlice: plain(endpointSliceBody),
  Ingress: {
    needs: 'backends',
    hasEvents: true,
    body: (object, { backends }) => ingressBody(object, backends),
  },
  IngressClass: plain(ingressClassBody),
  NetworkPolicy: quiet(networkPolicyBody),
  ServiceCIDR: plain(serviceCidrBody),
  IPAddress: plain(ipAddressBody),
  PersistentVolume: { hasEvents: true, body: (object, _, nowUs) => volumeBody(object, nowUs) },
  PersistentVolumeClaim: {
    needs: 'pods',
    hasEvents: true,
    body: (object, { pods }, nowUs) => claimBody(object, pods, nowUs),
  },
  StorageClass: plain(storageClassBody),
  VolumeAttributesClass: plain(attributesClassBody),
  CSINode: plain(csiNodeBody),
  ConfigMap: plain(configMapBody),
  Secret: quiet(secretBody),
  ServiceAccount: plain(serviceAccountBody),
  PriorityClass: plain(priorityClassBody),
  PodDisruptionBudget: plain(disruptionBudgetBody),
  ResourceQuota: quiet(quotaBody),
  LimitRange: quiet(limitRangeBody),
  Namespace: {
    needs: 'quotas',
    hasEvents: false,
    body: (object, { quotas, limits }) => namespaceBody(object, quotas, limits),
  },
  HorizontalPodAutoscaler: plain(autoscalerBody),
  CertificateSigningRequest: plain(signingRequestBody),
  Role: quiet(roleBody),
  ClusterRole: quiet(roleBody),
  RoleBinding: quiet(bindingBody),
  ClusterRoleBinding: quiet(bindingBody),
});

const GENERIC = plain(genericBody);

/** The describer of a kind; one that kubectl has no words for shows its fields. */
export function describerOf(kind: string): Describer {
  return Object.hasOwn(BY_KIND, kind) ? (BY_KIND[kind] as Describer) : GENERIC;
}
