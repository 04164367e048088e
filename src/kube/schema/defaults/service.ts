/** Models the defaults of Service, EndpointSlice, Endpoints, Ingress, IngressClass and NetworkPolicy. */
import { policyTypesOf } from '../../api/network-policy.ts';
import type { BalancerIngress, Service, ServicePort, ServiceSpec } from '../../types/service.ts';
import { isExternallyAccessible } from '../validation/service.ts';
import type { KubeObject } from '../../json/value.ts';
import { alter, alterEach, fill, put } from './fill.ts';
import { withSpec } from './workloads.ts';

const HAS_CLUSTER_IP: ReadonlySet<string | undefined> = new Set(['ClusterIP', 'NodePort', 'LoadBalancer']);

function servicePort(port: ServicePort): ServicePort {
  const typed = fill(port, { protocol: 'TCP' });
  return typed.targetPort === undefined || typed.targetPort === 0 || typed.targetPort === ''
    ? put(typed, 'targetPort', typed.port)
    : typed;
}

function serviceSpec(spec: ServiceSpec): ServiceSpec {
  let out = fill(spec, { sessionAffinity: 'None', type: 'ClusterIP' });
  if (out.sessionAffinity === 'None') out = put(out, 'sessionAffinityConfig', undefined);
  if (out.sessionAffinity === 'ClientIP') {
    const clientIP = (out['sessionAffinityConfig'] as { clientIP?: object } | undefined)?.clientIP;
    out = put(out, 'sessionAffinityConfig', { clientIP: fill(clientIP, { timeoutSeconds: 10_800 }) });
  }
  out = alterEach(out, 'ports', servicePort);
  if (isExternallyAccessible(out)) out = fill(out, { externalTrafficPolicy: 'Cluster' });
  if (HAS_CLUSTER_IP.has(out.type)) out = fill(out, { internalTrafficPolicy: 'Cluster' });
  return out.type === 'LoadBalancer' ? fill(out, { allocateLoadBalancerNodePorts: true }) : out;
}

const balancerIngress = (place: BalancerIngress) => (place.ip ? fill(place, { ipMode: 'VIP' }) : place);

export function serviceDefaults(object: KubeObject): KubeObject {
  const out = fill(
    withSpec(object, (spec) => serviceSpec(spec as ServiceSpec)),
    { status: { loadBalancer: {} } },
  ) as Service;
  if (out.spec?.type !== 'LoadBalancer') return out;
  return alter(out, 'status', (status: object) =>
    alter(status, 'loadBalancer', (balancer: object) => alterEach(balancer, 'ingress', balancerIngress)),
  );
}

/** Go writes some lists whatever they hold; an empty one is none after its way through protobuf. */
function orNull(object: KubeObject, field: string): KubeObject {
  const list = object[field];
  return list === undefined || (Array.isArray(list) && list.length === 0) ? put(object, field, null) : object;
}

export function endpointSliceDefaults(object: KubeObject): KubeObject {
  const ports = alterEach(object, 'ports', (port: object) => fill(port, { name: '', protocol: 'TCP' }));
  const both = alterEach(ports, 'endpoints', (endpoint: object) => fill(endpoint, { conditions: {} }));
  return orNull(orNull(both, 'endpoints'), 'ports');
}

export function endpointsDefaults(object: KubeObject): KubeObject {
  return alterEach(object, 'subsets', (subset: object) =>
    alterEach(subset, 'ports', (port: object) => fill(port, { protocol: 'TCP' })),
  );
}

export function ingressDefaults(object: KubeObject): KubeObject {
  return fill(object, { status: { loadBalancer: {} } });
}

export function ingressClassDefaults(object: KubeObject): KubeObject {
  return alter(object, 'spec', (spec: object) =>
    alter(spec, 'parameters', (parameters: object) => fill(parameters, { scope: 'Cluster' })),
  );
}

const policyPort = (port: object) => fill(port, { protocol: 'TCP' });

export function networkPolicyDefaults(object: KubeObject): KubeObject {
  return withSpec(object, (spec) => {
    let out = fill(spec, { podSelector: {} });
    for (const direction of ['ingress', 'egress'])
      out = alterEach(out, direction, (rule: object) => alterEach(rule, 'ports', policyPort));
    return put(out, 'policyTypes', policyTypesOf(out));
  });
}
