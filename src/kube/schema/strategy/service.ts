/** Models pkg/registry/core/service/strategy.go. */
import { each, put } from '../defaults/fill.ts';
import type { Service, ServicePort, ServiceSpec } from '../../types/service.ts';
import { jsonEqual } from '../../json/value.ts';
import { isExternallyAccessible, needsHealthCheck } from '../validation/service.ts';
import type { Strategy } from './kind-strategy.ts';

export const needsClusterIp = ({ type }: ServiceSpec) => type !== 'ExternalName';
/** Whether the server gives it ports of the nodes: a load balancer may do without. */
export const needsNodePorts = ({ type, allocateLoadBalancerNodePorts: allocate }: ServiceSpec) =>
  type === 'NodePort' || (type === 'LoadBalancer' && allocate !== false);

const mayHaveNodePorts = ({ type }: ServiceSpec) => type === 'NodePort' || type === 'LoadBalancer';
/** Whether no port of the nodes is there that was not there before. */
function hasOldNodePorts({ ports = [] }: ServiceSpec, old: ServiceSpec): boolean {
  const known = new Set((old.ports ?? []).map(({ nodePort }) => nodePort));
  return ports.every(({ nodePort }) => !nodePort || known.has(nodePort));
}
const isBalancer = ({ type }: ServiceSpec) => type === 'LoadBalancer';

/** Fields that only some types have: a change to another type takes them along, unless the user changed them too. */
const OF_TYPES: readonly (readonly [(spec: ServiceSpec) => boolean, readonly string[]])[] = [
  [needsClusterIp, ['clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy']],
  [needsHealthCheck, ['healthCheckNodePort']],
  [isBalancer, ['allocateLoadBalancerNodePorts', 'loadBalancerClass']],
  [isExternallyAccessible, ['externalTrafficPolicy']],
];

function withoutOldFields(next: ServiceSpec, old: ServiceSpec): ServiceSpec {
  let out = next;
  for (const [has, fields] of OF_TYPES) {
    if (!has(old) || has(next)) continue;
    for (const field of fields) if (jsonEqual(next[field], old[field])) out = put(out, field, undefined);
  }
  if (mayHaveNodePorts(old) && !mayHaveNodePorts(next) && hasOldNodePorts(next, old))
    out = put(
      out,
      'ports',
      each(out.ports ?? [], (port: ServicePort) => put(port, 'nodePort', undefined)),
    );
  return out;
}

/** Nothing inside the cluster leads to an external name. A policy that does not exist is left for validation to find. */
function withoutIdlePolicy(service: Service): Service {
  const { spec } = service;
  const policy = spec.internalTrafficPolicy;
  if (needsClusterIp(spec) || (policy !== 'Cluster' && policy !== 'Local')) return service;
  return put(service, 'spec', put(spec, 'internalTrafficPolicy', undefined));
}

export const serviceStrategy: Strategy = {
  prepareForCreate: (object) => withoutIdlePolicy(object as Service),
  prepareForUpdate: (next, old) => {
    const service = next as Service;
    const spec = withoutOldFields(service.spec, (old as Service).spec);
    const out = withoutIdlePolicy(put(service, 'spec', spec));
    return isBalancer(spec) ? out : put(out, 'status', { ...service.status, loadBalancer: {} });
  },
};
