/** Reads a Service with its Pods, its EndpointSlices and its rules on one node. */
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../kube/types/service.ts';
import { desiredRulesAt, syncedAtUs } from './kernel-tables.ts';
import type { FormReading } from '../form.ts';

export const PODS_MAX = 4;

export const addressOfPod = ({ status }: Pod): string => status?.podIP ?? '';

export const selects = ({ spec: { selector } }: Service, { metadata }: Pod): boolean =>
  selector !== undefined && matchesLabelSelector({ matchLabels: selector }, metadata.labels);

/** The Pods in the Service's namespace, oldest first, so that a new one moves no other. */
export const neighboursOf = ({ cluster }: FormReading, { metadata }: Service): readonly Pod[] =>
  cluster.index
    .list<Pod>('pods', metadata.namespace)
    .map(({ object }) => object)
    .filter(isPodActive)
    .toSorted((a, b) =>
      (a.metadata.creationTimestamp ?? '').localeCompare(b.metadata.creationTimestamp ?? ''),
    );

export const slicesOf = ({ cluster }: FormReading, { metadata }: Service) =>
  cluster.index
    .list<EndpointSlice>('endpointslices.discovery.k8s.io', metadata.namespace)
    .filter(({ object }) => object.metadata.labels?.['kubernetes.io/service-name'] === metadata.name);

/** The `address:port` pairs that a node forwards the Service's first port to. They can lag behind the API. */
export const forwardedBy = ({ trace, us, key }: FormReading, node: string): readonly string[] | undefined =>
  desiredRulesAt(trace, { key, port: 0 }, node === '' ? us : syncedAtUs(trace, node, us))?.endpoints;
