/** The faults of a Service that show without any request. */
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { Service } from '../../../kube/types/service.ts';
import type { Deployment } from '../../../kube/types/workload.ts';
import { causeAt, linkAt, setField } from '../../findings.ts';
import { kubectl, secondsSince, SETTLE_IN_SECONDS, titleOf } from '../../objects.ts';
import { type Finding, objectRule, type Rule } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { endpointsFinding, type KeyedService } from './endpoints.ts';
import { portFinding, portsOf } from './ports.ts';

export const DNS_SERVICE = 'services/kube-system/kube-dns';
const DNS_DEPLOYMENT = 'deployments.apps/kube-system/coredns';
/** A cloud controller assigns an address well within this time. */
const BALANCER_IN_SECONDS = 10;

/** What keeps a Service from serving: its endpoints, or else the given ports. */
export function serviceFindings(
  service: KeyedService,
  snapshot: Snapshot,
  isNeeded: boolean,
  ports = portsOf(service),
): readonly Finding[] {
  const endpoints = endpointsFinding(service, snapshot, isNeeded);
  const atPorts = ports.flatMap((port) => portFinding(port, snapshot, isNeeded) ?? []);
  return endpoints === undefined ? atPorts : [endpoints, ...atPorts];
}

function pendingBalancer({ key, object }: KeyedService, snapshot: Snapshot): Finding | undefined {
  const { type, externalIPs = [] } = object.spec;
  if (type !== 'LoadBalancer' || externalIPs.length > 0 || object.status?.loadBalancer?.ingress?.length)
    return undefined;
  // The type may have been changed long after the Service was created.
  const times = [
    object.metadata.creationTimestamp,
    ...(object.metadata.managedFields ?? []).map(({ time }) => time),
  ];
  if (times.some((time) => secondsSince(time, snapshot) < BALANCER_IN_SECONDS)) return undefined;
  const params = { service: titleOf(object) };
  return {
    links: [
      linkAt(
        key,
        text('service.balancer-pending', params),
        kubectl('get', object),
        text('service.balancer-pending.why'),
      ),
    ],
    rootCause: {
      subject: key,
      field: 'spec.type',
      value: 'LoadBalancer',
      text: text('service.balancer-pending.cause', params),
    },
    fix: setField(object, 'spec.type', 'NodePort'),
  };
}

export const serviceRule: Rule = objectRule<Service>('services', (service, snapshot) => {
  const { key, object } = service;
  if (
    object.metadata.deletionTimestamp ||
    secondsSince(object.metadata.creationTimestamp, snapshot) < SETTLE_IN_SECONDS
  )
    return undefined;
  // Every Pod depends on the cluster's DNS, even before a lookup has failed.
  if (key === DNS_SERVICE) return endpointsFinding(service, snapshot, true);
  if (isSystemObject(object)) return undefined;
  return [...serviceFindings(service, snapshot, false), ...[pendingBalancer(service, snapshot) ?? []].flat()];
});

/** For a cluster in which the DNS Service does not exist. */
export function noClusterDns({ objects }: Snapshot): Finding {
  const link = linkAt(DNS_SERVICE, text('dns.missing'), 'kubectl get service kube-dns -n kube-system');
  const code = objects.get(DNS_DEPLOYMENT) === undefined ? 'dns.missing.cause' : 'dns.no-dns-service.cause';
  return { links: [{ ...link, isMissing: true }], rootCause: causeAt(DNS_SERVICE, text(code)) };
}

/** A cluster may have no DNS at all, but CoreDNS without its Service is a fault even before a lookup fails. */
export const dnsServiceRule: Rule = {
  resource: 'services',
  subjects: () => [DNS_SERVICE],
  check: (key, snapshot) => {
    if (key !== DNS_SERVICE || snapshot.objects.get(key) !== undefined) return undefined;
    const server = snapshot.objects.get<Deployment>(DNS_DEPLOYMENT);
    return server?.status?.readyReplicas ? noClusterDns(snapshot) : undefined;
  },
};
