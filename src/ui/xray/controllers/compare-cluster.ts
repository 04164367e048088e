/** Desired against actual state for the controllers of Services, nodes, autoscalers, volumes and ownership. */
import { type KubeObject, parseApiVersion } from '../../../kube/json/value.ts';
import { kindOf, qualifiedResource } from '../../../kube/kinds/kinds.ts';
import { formatLabels, matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { isPodActive, isPodReady } from '../../../kube/pods/pod-status.ts';
import type { HorizontalPodAutoscaler, MetricSource, MetricTarget } from '../../../kube/types/autoscaling.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../kube/types/service.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../../kube/types/storage.ts';
import { type Compare, counts, type Item, itemOf, ownedBy, plain, text } from './comparison.ts';

/** kube-controller-manager's --node-monitor-grace-period. */
const GRACE_IN_SECONDS = 50;

export const compareService: Compare<Service> = (service, snapshot) => {
  const { selector } = service.spec;
  const items = snapshot
    .list<Pod>(`pods/${service.metadata.namespace}/`)
    .filter(({ object }) =>
      matchesLabelSelector(selector && { matchLabels: selector }, object.metadata.labels),
    )
    .map((pod) => itemOf(pod, isPodReady(pod.object) && isPodActive(pod.object)));
  // A dual-stack Service lists each Pod once per address family.
  const endpoints = ownedBy<EndpointSlice>(service, snapshot, 'endpointslices.discovery.k8s.io')
    .flatMap(({ object }) => object.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false);
  const actual = new Set(endpoints.map(({ targetRef }) => targetRef?.name)).size;
  const desired = items.filter(({ isCounted }) => isCounted).length;
  const label = text('readyPods', { selector: formatLabels(selector) });
  return { ...counts(desired, label, actual, text('readyEndpoints')), items };
};

export const compareNode: Compare<Node> = (node, snapshot) => {
  const { name } = node.metadata;
  const lease = snapshot.get(`leases.coordination.k8s.io/kube-node-lease/${name}`);
  const seconds = Math.floor((snapshot.us - (lease?.atUs ?? 0)) / 1_000_000);
  const taints = (node.spec.taints ?? []).map(
    ({ key, effect }): Item => ({ key, glyph: 'warning', note: plain(effect), isCounted: true }),
  );
  return {
    desired: { value: `< ${GRACE_IN_SECONDS} s`, label: text('heartbeat') },
    actual: { value: `${seconds} s`, label: text('silence') },
    isMet: seconds < GRACE_IN_SECONDS,
    items: [itemOf({ key: `nodes/${name}`, atUs: 0, object: node }), ...taints],
    missing: 0,
  };
};

type Metric = Readonly<
  Record<string, (MetricSource & { readonly current?: MetricTarget }) | string | undefined>
>;

interface AutoscalerStatus {
  readonly currentReplicas?: number;
  readonly desiredReplicas?: number;
  readonly currentMetrics?: readonly Metric[] | null;
  readonly conditions?: readonly { readonly type: string; readonly status: string }[];
}

const sourceOf = (metric: Metric | undefined) =>
  Object.values(metric ?? {}).find((value) => typeof value === 'object');

const amountOf = (amount: MetricTarget | undefined): string | undefined =>
  amount?.averageUtilization === undefined
    ? (amount?.averageValue ?? amount?.value)
    : `${amount.averageUtilization}%`;

function measuredOf({ conditions, currentMetrics }: AutoscalerStatus): string | undefined {
  const hasNoMetrics = conditions?.some(({ type, status }) => type === 'ScalingActive' && status === 'False');
  return hasNoMetrics ? undefined : amountOf(sourceOf(currentMetrics?.[0])?.current);
}

/** Shows the first metric. */
export const compareAutoscaler: Compare<HorizontalPodAutoscaler> = (
  { spec, metadata },
  snapshot,
  outcome,
) => {
  const status = (outcome['status'] ?? {}) as AutoscalerStatus;
  const source = sourceOf(spec.metrics?.[0]);
  const measured = measuredOf(status);
  const replicas = { from: status.currentReplicas ?? 0, to: status.desiredReplicas ?? 0 };
  const target = snapshot.get(keyOfReference(spec.scaleTargetRef, metadata.namespace));
  const metric = source?.name ?? source?.metric?.name ?? '';
  return {
    desired: { value: amountOf(source?.target) ?? '–', label: text('target', { metric }) },
    actual: {
      value: measured ?? '?',
      label: text(measured === undefined ? 'unmeasured' : 'measured', replicas),
    },
    isMet: null,
    items: target === undefined ? [] : [itemOf(target)],
    missing: 0,
  };
};

export const compareBinding: Compare<PersistentVolumeClaim | PersistentVolume> = (object, snapshot) => {
  const phase = object.status?.phase ?? 'Pending';
  const isClaim = object.metadata.namespace !== undefined;
  const others = snapshot
    .list<PersistentVolumeClaim | PersistentVolume>(
      isClaim ? 'persistentvolumes/' : 'persistentvolumeclaims/',
    )
    .filter((other) => (other.object.spec.storageClassName ?? '') === (object.spec.storageClassName ?? ''));
  return {
    desired: { value: 'Bound', label: text('bound') },
    actual: { value: phase, label: text('phase') },
    isMet: phase === 'Bound',
    items: others.map((other) => itemOf(other)),
    missing: 0,
  };
};

function keyOfReference(
  { apiVersion = '', kind = '', name = '' }: { apiVersion?: string; kind?: string; name?: string },
  namespace: string | undefined,
): string {
  const { group } = parseApiVersion(apiVersion);
  const resource = kindOf(apiVersion, kind) ?? { group, plural: `${kind.toLowerCase()}s`, namespaced: true };
  return [qualifiedResource(resource), ...(resource.namespaced && namespace ? [namespace] : []), name].join(
    '/',
  );
}

export const compareOwners: Compare<KubeObject> = ({ metadata }, snapshot) => {
  const items = (metadata.ownerReferences ?? []).map((reference): Item => {
    const key = keyOfReference(reference, metadata.namespace);
    const owner = snapshot.get(key);
    return owner?.object.metadata.uid === reference.uid
      ? itemOf(owner, owner.object.metadata.deletionTimestamp === undefined)
      : { key, glyph: 'failed', note: text('note.deleted'), isCounted: false };
  });
  const living = items.filter(({ isCounted }) => isCounted).length;
  return { ...counts(items.length, text('owners'), living, text('livingOwners')), items };
};
