/** Services that a container waits for or fails to reach, read from its command and its log. */
import { causeAt, linkAt } from '../../findings.ts';
import { namespaceFlag, titleOf } from '../../objects.ts';
import { specField } from '../../pod-rule.ts';
import type { Finding } from '../../rule.ts';
import { commandLineOf, type ContainerCase, programOf } from './container-case.ts';
import { text } from './text.ts';
import { requestsOfPod } from '../network/attempts.ts';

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
    const command = `kubectl get services${namespaceFlag(service.namespace)}`;
    const [field] = programOf(spec);
    const params = {
      ...specField(pod.source, `${path}.${field}`, service.name),
      container: spec.name,
      service: title,
    };
    if (next.length > 0) return { links: [], next };
    return {
      links: [
        { ...linkAt(key, text('reference.not-found', { object: title }), [], command), isMissing: true },
      ],
      rootCause: causeAt(pod.source.key, text('cause.no-service', params)),
    };
  }
  const dns = 'services/kube-system/kube-dns';
  if (objects.get(dns) !== undefined || next.length > 0) return { links: [], next: [key, dns, ...next] };
  const link = linkAt(dns, text('dns.absent'), [], 'kubectl get services -n kube-system');
  return {
    links: [{ ...link, isMissing: true }],
    rootCause: causeAt(dns, text('cause.no-dns', { service: title })),
  };
}
