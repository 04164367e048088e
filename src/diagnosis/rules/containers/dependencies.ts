/** Services that a container waits for or fails to reach, read from its command and its log. */
import type { Service } from '../../../kube/types/service.ts';
import { causeAt, missingLink } from '../../findings.ts';
import { pointerOf, secondsSince, titleOf } from '../../objects.ts';
import { specField, templateFix } from '../../pod-rule.ts';
import type { Finding } from '../../rule.ts';
import { imageNameOf } from '../../served-paths.ts';
import { text } from '../../texts.ts';
import { attemptsIn, requestsOfPod } from '../network/attempts.ts';
import { DNS_SERVICE, noClusterDns } from '../network/services.ts';
import { blame, commandLineOf, type ContainerCase, programOf } from './container-case.ts';

const UNRESOLVED_HOST =
  /(?:bad address|can't resolve|can't find|resolve host:?|host not found in upstream) ['"]?([a-z][\w.-]*)/;
const HOST_PATTERNS = [
  UNRESOLVED_HOST,
  /\b(?:nslookup|getent hosts|nc(?: -[a-z]+\d*(?: \d+)?)*) ([a-z][\w.-]*)/,
  /https?:\/\/([a-z][\w.-]*)/,
];

/** The command waits for a name to resolve, and connects to nothing. */
const isLookupOnly = (command: string): boolean =>
  /\b(nslookup|getent|dig)\b/.test(command) && !/\b(nc|curl|wget)\b/.test(command);

/** The Service that a name such as `db`, `db.prod` or `db.prod.svc.cluster.local` stands for. */
function serviceNamed(host: string, { pod }: ContainerCase): { name: string; namespace: string } | undefined {
  const [name = '', second, third] = host.split('.').filter(Boolean);
  const own = pod.object.metadata.namespace ?? 'default';
  if (name === 'localhost') return undefined;
  if (second === undefined || second === 'svc' || second === 'cluster') return { name, namespace: own };
  const isNamespace = third === undefined && pod.snapshot.objects.get(`namespaces/${second}`) !== undefined;
  return third === 'svc' || isNamespace ? { name, namespace: second } : undefined;
}

/** Only a headless Service loses its DNS records when it has no endpoints. */
const needsEndpointsToResolve = ({ spec }: Service): boolean => spec.clusterIP === 'None';

/** A wait loop needs this long to notice a new Service. */
const RETRY_IN_SECONDS = 15;

function fullNameFix(
  { pod, spec, path }: ContainerCase,
  list: 'command' | 'args',
  call: string,
  full: string,
) {
  const words = spec[list] ?? [];
  const index = words.findIndex((word) => word.includes(call));
  const value = words[index]?.replace(call, `nslookup ${full}`);
  const patch = { op: 'replace', path: pointerOf(`${path}.${list}[${index}]`), value } as const;
  return value === undefined ? {} : templateFix(pod, text('fix.full-name', { full }), patch);
}

/** Since BusyBox 1.29, a loop around `nslookup NAME` never ends. network/dns.ts explains names with a dot. */
export function explainShortLookup(container: ContainerCase, log: readonly string[]): Finding | undefined {
  const { pod, spec } = container;
  const isBusyBox =
    ['busybox', 'alpine'].includes(imageNameOf(spec)) && !/:1\.2[0-8]\b/.test(spec.image ?? '');
  const [call = '', host = ''] = /\bnslookup ([a-z][\w.-]*)(?=[\s;]|$)/.exec(commandLineOf(spec)) ?? [];
  const named = isBusyBox && /^[^.]+$/.test(host) ? serviceNamed(host, container) : undefined;
  const service = named && pod.snapshot.objects.get<Service>(`services/${named.namespace}/${named.name}`);
  if (named === undefined || service === undefined || needsEndpointsToResolve(service)) return undefined;
  const isSettled = secondsSince(service.metadata.creationTimestamp, pod.snapshot) > RETRY_IN_SECONDS;
  if (!isSettled || !log.some((line) => line.includes('NXDOMAIN'))) return undefined;
  const full = `${named.name}.${named.namespace}.svc.cluster.local`;
  const list = spec.command?.some((word) => word.includes(call)) ? 'command' : 'args';
  return {
    links: [],
    next: [DNS_SERVICE],
    rootCause: blame(container, 'cause.short-lookup', list, host, { full, service: titleOf(service) }),
    ...fullNameFix(container, list, call, full),
  };
}

/**
 * Continues the chain at the Service that the container needs; undefined if it names none. `errorLine` is the
 * line that the container logged before it exited, if it did.
 */
export function explainDependency(
  container: ContainerCase,
  log: readonly string[],
  errorLine?: string,
): Finding | undefined {
  const { pod, spec, path } = container;
  const { objects } = pod.snapshot;
  const command = commandLineOf(spec);
  const unresolved = UNRESOLVED_HOST.exec(errorLine ?? '')?.[1];
  const haystack = `${command}\n${log.join('\n')}`;
  const host =
    unresolved ??
    HOST_PATTERNS.map((pattern) => pattern.exec(haystack)?.[1]).find(
      (one) => one && serviceNamed(one, container),
    );
  const service = host === undefined ? undefined : serviceNamed(host, container);
  if (service === undefined) return undefined;
  const key = `services/${service.namespace}/${service.name}`;
  const object = objects.get<Service>(key);
  const names = { container: spec.name, service: titleOf({ kind: 'Service', metadata: service }) };
  const isLookup = errorLine === undefined ? isLookupOnly(command) : unresolved !== undefined;
  // The requests that the Pod really made say more than its command and log do.
  const requests = requestsOfPod(pod.key, pod.snapshot).filter(
    (subject) => !isLookup || attemptsIn(pod.snapshot).get(subject)?.lookup !== undefined,
  );
  if (object === undefined) {
    if (requests.length > 0) return { links: [], next: requests };
    const [field] = programOf(spec);
    const params = { ...specField(pod.source, `${path}.${field}`, service.name), ...names };
    return {
      links: [missingLink(key, { kind: 'Service', metadata: service })],
      rootCause: causeAt(pod.source.key, text('cause.no-service', params)),
    };
  }
  if (objects.get(DNS_SERVICE) === undefined && requests.length === 0) return noClusterDns(pod.snapshot);
  if (!isLookup || needsEndpointsToResolve(object))
    return { links: [], next: [key, DNS_SERVICE, ...requests] };
  const next = [DNS_SERVICE, ...requests];
  if (unresolved === undefined) return { links: [], next };
  const params = { ...names, object: pod.source.title, value: unresolved };
  return { links: [], next, rootCause: causeAt(pod.source.key, text('cause.lookup-failed', params)) };
}
