/** Services that a container waits for or fails to reach, read from its command and its log. */
import { causeAt, missingLink } from '../../findings.ts';
import { titleOf } from '../../objects.ts';
import { specField } from '../../pod-rule.ts';
import type { Finding } from '../../rule.ts';
import { text } from '../../texts.ts';
import { requestsOfPod } from '../network/attempts.ts';
import { DNS_SERVICE, noClusterDns } from '../network/services.ts';
import { commandLineOf, type ContainerCase, programOf } from './container-case.ts';

const HOST_PATTERNS = [
  /(?:bad address|can't resolve|can't find|resolve host:?|host not found in upstream) ['"]?([a-z][\w.-]*)/,
  /\b(?:nslookup|getent hosts|nc(?: -[a-z]+\d*(?: \d+)?)*) ([a-z][\w.-]*)/,
  /https?:\/\/([a-z][\w.-]*)/,
];

/** The Service that a name such as `db`, `db.prod` or `db.prod.svc.cluster.local` stands for. */
function serviceNamed(host: string, { pod }: ContainerCase): { name: string; namespace: string } | undefined {
  const [name = '', second, third] = host.split('.').filter(Boolean);
  const own = pod.object.metadata.namespace ?? 'default';
  if (name === 'localhost') return undefined;
  if (second === undefined || second === 'svc' || second === 'cluster') return { name, namespace: own };
  const isNamespace = third === undefined && pod.snapshot.objects.get(`namespaces/${second}`) !== undefined;
  return third === 'svc' || isNamespace ? { name, namespace: second } : undefined;
}

/** Continues the chain at the Service that the container needs; undefined if it names none. */
export function explainDependency(container: ContainerCase, log: readonly string[]): Finding | undefined {
  const { pod, spec, path } = container;
  const { objects } = pod.snapshot;
  const haystack = `${commandLineOf(spec)}\n${log.join('\n')}`;
  const host = HOST_PATTERNS.map((pattern) => pattern.exec(haystack)?.[1]).find(
    (one) => one && serviceNamed(one, container),
  );
  const service = host === undefined ? undefined : serviceNamed(host, container);
  if (service === undefined) return undefined;
  const key = `services/${service.namespace}/${service.name}`;
  const title = titleOf({ kind: 'Service', metadata: service });
  // The requests that the Pod really made say more than its command and log do.
  const next = requestsOfPod(pod.key, pod.snapshot);
  if (objects.get(key) === undefined) {
    const [field] = programOf(spec);
    const params = {
      ...specField(pod.source, `${path}.${field}`, service.name),
      container: spec.name,
      service: title,
    };
    if (next.length > 0) return { links: [], next };
    return {
      links: [missingLink(key, { kind: 'Service', metadata: service })],
      rootCause: causeAt(pod.source.key, text('cause.no-service', params)),
    };
  }
  const isResolvable = objects.get(DNS_SERVICE) !== undefined || next.length > 0;
  return isResolvable ? { links: [], next: [key, DNS_SERVICE, ...next] } : noClusterDns(pod.snapshot);
}
