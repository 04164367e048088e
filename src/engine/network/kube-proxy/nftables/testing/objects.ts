/** Services and EndpointSlices as kube-proxy comes to know them, and small ones to try it with. */
import {
  fieldValueOf,
  matchesFields,
  parseFieldSelector,
} from '../../../../../kube/notation/field-selector.ts';
import { matchesLabels, parseSelector } from '../../../../../kube/notation/labels.ts';
import type { EndpointSlice, Service } from '../../../../../kube/types/service.ts';
import { type KubeObject, keyOf } from '../../../../../kube/json/value.ts';
import type { InformerConfig } from '../../../../client-go/informer.ts';
import {
  type ChangeTracker,
  withoutService,
  withoutSlice,
  withService,
  withSlice,
} from '../../change-tracker.ts';
import { ENDPOINT_SLICES, SERVICES } from '../../informers.ts';
import type { NodeFacts } from '../../proxier.ts';

/** Whether the informer would have brought the object. */
function isWatched(object: KubeObject, { labelSelector = '', fieldSelector = '' }: InformerConfig): boolean {
  const labels = parseSelector(labelSelector);
  const fields = parseFieldSelector(fieldSelector);
  if (typeof labels === 'string' || typeof fields === 'string') throw new Error(`${labels} ${fields}`);
  return (
    matchesLabels(labels, object.metadata.labels) &&
    matchesFields(fields, (field) => fieldValueOf(object, field))
  );
}

const isService = (object: KubeObject): object is Service =>
  object.kind === 'Service' && isWatched(object, SERVICES);
const isSlice = (object: KubeObject): object is EndpointSlice =>
  object.kind === 'EndpointSlice' && isWatched(object, ENDPOINT_SLICES);

/** The tracker when there were the objects `before`, and there are those of `after` now. */
export function observed(
  tracker: ChangeTracker,
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): ChangeTracker {
  const nameOf = (object: KubeObject) => `${object.kind} ${keyOf(object)}`;
  const kept = new Set(after.map(nameOf));
  let next = tracker;
  for (const object of before.filter((old) => !kept.has(nameOf(old)))) {
    if (isService(object)) next = withoutService(next, object);
    if (isSlice(object)) next = withoutSlice(next, object);
  }
  for (const object of after) {
    if (isService(object)) next = withService(next, object);
    if (isSlice(object)) next = withSlice(next, object);
  }
  return next;
}

/** The node on which it runs. Its Pods have addresses that begin with 10.244.0. */
export const NODE: NodeFacts = {
  nodeName: 'a',
  nodeIps: ['10.0.0.1'],
  podCidrs: [],
  interfaceAddresses: ['127.0.0.1', '10.0.0.1'],
};

/** `ns/NAME` with port 80. `vip`: the address of its load balancer. */
export function service(name: string, ip: string, spec: object = {}, vip?: string): Service {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace: 'ns' },
    spec: {
      type: 'ClusterIP',
      clusterIP: ip,
      clusterIPs: [ip],
      ipFamilies: ['IPv4'],
      ports: [{ name: 'http', port: 80, protocol: 'TCP' }],
      ...spec,
    },
    status: vip === undefined ? {} : { loadBalancer: { ingress: [{ ip: vip }] } },
  };
}

/** Ready endpoints of `ns/NAME` at port 8080. */
export function slice(name: string, addresses: readonly string[], protocol = 'TCP'): EndpointSlice {
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: `${name}-1`, namespace: 'ns', labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    ports: [{ name: 'http', port: 8080, protocol }],
    endpoints: addresses.map((ip) => ({
      addresses: [ip],
      conditions: { ready: true },
      nodeName: ip.startsWith('10.244.0.') ? 'a' : 'b',
    })),
  };
}
