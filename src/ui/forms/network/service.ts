/** Reads a Service with its Pods, its EndpointSlices and its rules on one node. */
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../kube/types/service.ts';
import { lastSegmentOf } from '../../trace/hop-search.ts';
import { lastWriteOf } from './rule-sync.ts';
import type { Evidence } from '../../../protocol/evidence.ts';
import { addressOf, type Connection } from '../../trace/traffic/connection.ts';
import { foldPods, type FormPod } from '../parts/pods.ts';
import { recentRequestsOf } from '../parts/requests.ts';
import { desiredRulesAt, rulesEvidenceAt, syncedAtUs } from './kernel-tables.ts';
import type { FormReading } from '../form.ts';

/** If some Pods have to be folded, their count takes one of the places. */
export const fitPods = <One extends FormPod>(pods: readonly One[], places = 4) =>
  foldPods(pods, pods.length > places ? places - 1 : places);

/** A Pod's app and its suffix. An ellipsis stands for what is left out between them, such as its ReplicaSet's hash. */
export function replicaNameOf({ key, app, name }: FormPod, lettersMax: number): string {
  const whole = lastSegmentOf(key);
  if (whole.length <= lettersMax || !whole.endsWith(`-${name}`)) return whole;
  return `${whole.slice(0, Math.max(0, Math.min(app.length + 1, lettersMax - name.length - 1)))}…${name}`;
}

export const namespaceIn = (key: string): string => key.split('/')[1] ?? '';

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

export const selectedBy = (reading: FormReading, service: Service): readonly Pod[] =>
  neighboursOf(reading, service).filter((pod) => selects(service, pod));

/** The clients' recent requests, without those to another Service. */
export function requestsOf(reading: FormReading<'hide:requests'>): readonly Connection[] {
  const others = reading.cluster.index.list<Service>('services').filter(({ key }) => key !== reading.key);
  const leadsTo = (destination: string, { spec, status }: Service) =>
    spec.ports?.some(({ nodePort }) => destination.endsWith(`:${nodePort}`)) ||
    status?.loadBalancer?.ingress?.some(({ ip }) => ip === addressOf(destination));
  return recentRequestsOf(reading).filter(
    ({ destination }) => !others.some(({ object }) => leadsTo(destination, object)),
  );
}

export const slicesOf = ({ cluster }: FormReading, { metadata }: Service) =>
  cluster.index
    .list<EndpointSlice>('endpointslices.discovery.k8s.io', metadata.namespace)
    .filter(({ object }) => object.metadata.labels?.['kubernetes.io/service-name'] === metadata.name);

/** The `address:port` pairs that a node forwards the Service's first port to. They can lag behind the API. */
export const forwardedBy = ({ trace, us, key }: FormReading, node: string): readonly string[] | undefined =>
  desiredRulesAt(trace, { key, port: 0 }, node === '' ? us : syncedAtUs(trace, node, us))?.endpoints;

/** What `forwardedBy` rests on. */
export function rulesEvidenceOf({ trace, us, key }: FormReading, node: string): Evidence {
  if (node === '') return rulesEvidenceAt(trace, key, us);
  const write = lastWriteOf(trace, `kube-proxy/${node}`, us);
  return rulesEvidenceAt(trace, key, syncedAtUs(trace, node, us), write);
}
