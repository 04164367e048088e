/** Why a Pod's DNS query failed. */
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Service } from '../../../kube/types/service.ts';
import { isFailedOutcome } from '../../../protocol/request-outcome.ts';
import { causeAt, linkAt, linkTo, setField, withConflict } from '../../findings.ts';
import { kubectl, nameOf, namespaceOf, titleOf } from '../../objects.ts';
import { settingFix } from '../../evidence/setting-fix.ts';
import { type ContainerSetting, podSettingsOf } from '../../evidence/settings.ts';
import { type PodSource, podSourceOf } from '../../pod-source.ts';
import { relationsFrom } from '../../relations.ts';
import type { Finding } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { explainStrayCharacter } from '../values/environment.ts';
import { type Attempt, podRequestsIn } from './attempts.ts';
import { connectionFindings } from './connections.ts';
import { corefileFindings } from './corefile.ts';
import { endpointsFinding, type KeyedService, readyEndpointsOf, serviceAt } from './endpoints.ts';
import { guessService, serviceInMalformed } from './host-names.ts';
import { unreadyPeerFinding } from './unready-peers.ts';
import { DNS_SERVICE, noClusterDns } from './services.ts';
import { isMadeBy } from './commands.ts';
import { containsWhole } from '../../evidence/matches.ts';

const DOMAIN = 'cluster.local';
/** The queries of one lookup are sent within this time, unless they time out. */
const LOOKUP_IN_US = 1_000_000;

type KeyedPod = KeyedObject<Pod>;

const searchDomainsOf = (pod: KeyedPod): readonly string[] => [
  `.${namespaceOf(pod)}.svc.${DOMAIN}`,
  `.svc.${DOMAIN}`,
  `.${DOMAIN}`,
];
const withoutDot = (name: string): string => name.replace(/\.$/, '');

/** The name that the program asked for, before the resolver added a search domain. */
export function askedName(query: string, pod: KeyedPod): string {
  const name = withoutDot(query);
  const domain = searchDomainsOf(pod).find((one) => name.endsWith(one)) ?? '';
  const asked = name.slice(0, name.length - domain.length);
  // A full name is also tried with each search domain; all those queries are one lookup.
  return asked.replace(new RegExp(`\\.svc(\\.${DOMAIN})?$`), '');
}

/** Whether the program asked for this very name. A resolver that adds search domains begins with the first. */
function isAsWritten(query: string, pod: KeyedPod, snapshot: Snapshot): boolean {
  const name = withoutDot(query);
  const domains = searchDomainsOf(pod);
  const domain = domains.find((one) => name.endsWith(one));
  if (domain === undefined) return true;
  const first = name.slice(0, -domain.length) + domains[0];
  return !podRequestsIn(snapshot).some(
    ({ pod: key, lookup = '' }) => key === pod.key && withoutDot(lookup) === first,
  );
}

/** Whether the Pod has resolved a name, with any search domain, since a time. */
function hasResolved(pod: KeyedPod, name: string, sinceUs: number, snapshot: Snapshot): boolean {
  const forms = [name, ...searchDomainsOf(pod).map((domain) => name + domain)];
  return podRequestsIn(snapshot).some(
    ({ pod: key, lookup = '', outcome, atUs }) =>
      key === pod.key && atUs >= sinceUs && !isFailedOutcome(outcome) && forms.includes(withoutDot(lookup)),
  );
}

/** `web`, `web.dev`, and a Pod's name under a headless Service: `web-0.web`, `web-0.web.dev`. */
function parseName(
  name: string,
  pod: KeyedPod,
  snapshot: Snapshot,
): { service: string; namespace: string; hostname?: string } {
  const [first = '', second, third] = name.split('.');
  const own = namespaceOf(pod);
  if (second === undefined) return { service: first, namespace: own };
  if (third !== undefined) return { hostname: first, service: second, namespace: third };
  const isHostname =
    snapshot.objects.get(`namespaces/${second}`) === undefined &&
    serviceAt(own, second, snapshot) !== undefined;
  return isHostname
    ? { hostname: first, service: second, namespace: own }
    : { service: first, namespace: second };
}

function wrongResolver(pod: KeyedPod, attempt: Attempt, snapshot: Snapshot): Finding | undefined {
  const { dnsPolicy = 'ClusterFirst', hostNetwork } = pod.object.spec;
  const usesClusterDns =
    dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork);
  if (usesClusterDns) return undefined;
  const source = podSourceOf(pod, snapshot);
  const field = `${source.specPath}.dnsPolicy`;
  const meant = hostNetwork ? 'ClusterFirstWithHostNet' : 'ClusterFirst';
  const params = { workload: source.title, field, value: dnsPolicy, meant, server: attempt.address };
  const command = `${kubectl('exec', pod.object)} -- cat /etc/resolv.conf`;
  return {
    links: [linkAt(pod.key, text('dns.policy', params), command)],
    rootCause: {
      subject: source.key,
      field,
      value: dnsPolicy,
      text: text(hostNetwork ? 'dns.policy.host.cause' : 'dns.policy.cause', params),
    },
    ...(source.key !== pod.key && { fix: setField(source.object, field, meant) }),
  };
}

/** In a file, a word counts as a host name only in a URL or with a port. */
const hostsIn = ({ kind }: ContainerSetting): RegExp =>
  kind === 'files' ? /(?<=\/\/)[\w.-]+|[\w.-]+(?=:\d)/g : /[\w.-]+/g;

const settingWith = (name: string, pod: KeyedPod, snapshot: Snapshot): ContainerSetting | undefined =>
  podSettingsOf(pod, snapshot).find((setting) =>
    setting.value.match(hostsIn(setting))?.some((word) => askedName(word, pod) === name),
  );

function hostFix(setting: ContainerSetting, name: string, meant: string, pod: KeyedPod, snapshot: Snapshot) {
  const value = setting.value.replace(hostsIn(setting), (word) =>
    askedName(word, pod) === name ? meant : word,
  );
  return settingFix(setting, { value, words: name, meant }, podSourceOf(pod, snapshot), snapshot);
}

/** ``Deployment `web` (`DB_HOST`)``, with the ConfigMap or Secret if the value comes from one. */
function userOf(source: PodSource, setting: ContainerSetting | undefined): string {
  if (setting === undefined) return source.title;
  const label = setting.name || setting.field.replace(/.*\.|\[\d+\]$/g, '');
  return `${source.title} (\`${label}\`${setting.subject === source.key ? '' : `, ${setting.object}`})`;
}

/** The Service, if it is the one in the wrong place: the Pods that it selects are in the client's namespace. */
function misplacedAmong(
  service: KeyedService | undefined,
  pod: KeyedPod,
  snapshot: Snapshot,
): readonly string[] {
  const broken = service && relationsFrom(service.key, 'selects', snapshot)[0]?.broken;
  return service && broken?.reason === 'no-match' && broken.otherNamespace === namespaceOf(pod)
    ? [service.key]
    : [];
}

const shortestNameOf = (service: KeyedService, pod: KeyedPod): string =>
  namespaceOf(service) === namespaceOf(pod) ? nameOf(service) : `${nameOf(service)}.${namespaceOf(service)}`;

/** The program on whose command line the user typed the name. Then it is no setting of the Pod. */
function programNaming(name: string, attempt: Attempt, { trace }: Snapshot): string | undefined {
  const call = trace?.commands
    .findLast((command) => isMadeBy(command, attempt) && containsWhole(command.line, name))
    ?.calls.find(({ command }) => command === 'kubectl exec');
  return call && `\`${call.command}\``;
}

function unknownName(name: string, pod: KeyedPod, attempt: Attempt, snapshot: Snapshot): Finding | undefined {
  const { service, namespace } = parseName(name, pod, snapshot);
  const {
    kind,
    service: meant,
    namesake,
    hostname,
  } = guessService(service, namespace, namespaceOf(pod), snapshot);
  const better = [hostname, meant && shortestNameOf(meant, pod)].filter(Boolean).join('.');
  const written = settingWith(name, pod, snapshot);
  const qualified = meant && [hostname, nameOf(meant), namespaceOf(meant)].filter(Boolean).join('.');
  if (qualified && written === undefined && hasResolved(pod, qualified, attempt.atUs, snapshot))
    return undefined;
  const source = podSourceOf(pod, snapshot);
  const params = {
    workload: programNaming(name, attempt, snapshot) ?? userOf(source, written),
    name,
    service,
    namespace,
    better,
    other: meant ? namespaceOf(meant) : '',
    namesake: namesake ? titleOf(namesake.object) : '',
  };
  const missing = linkAt(
    `services/${namespace}/${service}`,
    text('dns.no-service', params),
    'kubectl get services -A',
    text('dns.no-service.why'),
  );
  return {
    links: [{ ...missing, isMissing: true }],
    rootCause:
      explainStrayCharacter(pod, (value) => value.toLowerCase() === name.trim(), snapshot) ??
      withConflict(
        {
          subject: source.key,
          ...(written && { subject: written.subject, field: written.field }),
          value: name,
          text: text(`dns.${kind}.cause`, params),
        },
        'host',
        name,
        meant && better,
      ),
    next: misplacedAmong(meant, pod, snapshot),
    ...(written && meant && hostFix(written, name, better, pod, snapshot)),
  };
}

/** The name is that of an existing Service, yet DNS has no record for it. */
function recordFindings(
  service: KeyedService,
  hostname: string | undefined,
  snapshot: Snapshot,
): readonly Finding[] {
  const { key, object } = service;
  const { clusterIP, type, externalName = '' } = object.spec;
  if (type === 'ExternalName') {
    const [name = '', namespace = ''] = externalName.split('.');
    if (serviceAt(namespace, name, snapshot) && externalName.includes(`.svc.${DOMAIN}`)) return [];
    const params = {
      service: titleOf(object),
      externalName,
      field: 'spec.externalName',
      value: externalName,
    };
    return [
      {
        links: [linkTo(service, text('dns.external-name', params))],
        rootCause: causeAt(key, text('dns.external-name.cause', params)),
      },
    ];
  }
  // CoreDNS answers for an endpoint's hostname under any Service, headless or not.
  if (clusterIP !== 'None' && hostname === undefined) return [];
  const empty = endpointsFinding(service, snapshot, true);
  if (empty !== undefined) return [empty];
  if (hostname === undefined || readyEndpointsOf(service, snapshot).some((one) => one.hostname === hostname))
    return [];
  return hostnameFindings(service, hostname, snapshot);
}

/** A Service has ready endpoints, but none with this hostname. */
function hostnameFindings(service: KeyedService, hostname: string, snapshot: Snapshot): readonly Finding[] {
  const params = { service: titleOf(service.object), hostname };
  const podKey = `pods/${namespaceOf(service)}/${hostname}`;
  const named = snapshot.objects.get<Pod>(podKey);
  if (named === undefined || named.spec.subdomain === nameOf(service)) return [{ links: [], next: [podKey] }];
  const source = podSourceOf({ key: podKey, object: named }, snapshot);
  const field = source.object.kind === 'StatefulSet' ? 'spec.serviceName' : `${source.specPath}.subdomain`;
  const more = { ...params, workload: source.title, field, value: named.spec.subdomain ?? '<unset>' };
  return [
    {
      links: [linkTo(service, text('dns.no-hostname', params))],
      rootCause: causeAt(source.key, text('dns.no-hostname.cause', more)),
    },
  ];
}

/** A partial name with a dot that was never tried with a search domain. */
function unsearchedFindings(query: string, pod: KeyedPod, snapshot: Snapshot): readonly Finding[] {
  const name = withoutDot(query);
  const isSearched = podRequestsIn(snapshot).some(
    ({ pod: key, lookup = '' }) => key === pod.key && lookup !== query && lookup.startsWith(`${name}.`),
  );
  if (isSearched || !name.includes('.') || name.endsWith('cluster.local')) return [];
  const { service, namespace, hostname } = parseName(name, pod, snapshot);
  const full = [hostname, service, namespace, 'svc.cluster.local'].filter(Boolean).join('.');
  const cause = text('dns.unsearched.cause', { pod: titleOf(pod.object), name, full });
  return [{ links: [], rootCause: { subject: pod.key, value: name, text: cause } }];
}

function malformedFinding(query: string, pod: KeyedPod, snapshot: Snapshot): Finding | undefined {
  const name = withoutDot(query);
  const host = /^(?:\w+:\/\/)?([\w.-]+)(?::\d+|\/|$)/.exec(name)?.[1] ?? '';
  if (/[:/]/.test(name) && host !== '') {
    const { key: subject, title: workload } = podSourceOf(pod, snapshot);
    const value = askedName(query, pod);
    return {
      links: [],
      rootCause: causeAt(
        subject,
        text('dns.not-a-host.cause', { workload, value, host: askedName(host, pod) }),
      ),
    };
  }
  const meant = isAsWritten(query, pod, snapshot) && serviceInMalformed(name, namespaceOf(pod), snapshot);
  if (!meant) return undefined;
  const source = podSourceOf(pod, snapshot);
  const full = `${nameOf(meant)}.${namespaceOf(meant)}.svc.${DOMAIN}`;
  const cause = text('dns.malformed.cause', { workload: source.title, name, full });
  return { links: [], rootCause: { subject: source.key, value: name, text: cause } };
}

/** DNS answered NXDOMAIN, and no Service has the name. */
function missingServiceFindings(
  query: string,
  pod: KeyedPod,
  attempt: Attempt,
  snapshot: Snapshot,
): readonly Finding[] {
  const name = askedName(query, pod);
  const { service: serviceName, namespace } = parseName(name, pod, snapshot);
  // An external name is known to have failed only once the query without a search domain has.
  const isExternal =
    name.includes('.') &&
    !(withoutDot(query).endsWith(`.svc.${DOMAIN}`) && isAsWritten(query, pod, snapshot)) &&
    snapshot.objects.get(`namespaces/${namespace}`) === undefined &&
    guessService(serviceName, namespace, namespaceOf(pod), snapshot).kind !== 'elsewhere';
  if (!isExternal) return [unknownName(name, pod, attempt, snapshot) ?? []].flat();
  if (withoutDot(query) !== name) return [];
  const source = podSourceOf(pod, snapshot);
  return [
    {
      links: [],
      rootCause: {
        subject: source.key,
        value: name,
        text: text('dns.external.cause', { workload: source.title, name }),
      },
    },
  ];
}

export function lookupFindings(
  query: string,
  pod: KeyedPod,
  attempt: Attempt,
  snapshot: Snapshot,
): readonly Finding[] {
  const name = askedName(query, pod);
  // A resolver tries the search domains in turn, so a lookup that succeeds can include queries that fail.
  if (hasResolved(pod, name, attempt.atUs - LOOKUP_IN_US, snapshot)) return [];
  const { service: serviceName, namespace, hostname } = parseName(name, pod, snapshot);
  const service = serviceAt(namespace, serviceName, snapshot);
  const isAnswered = attempt.outcome === 'NXDOMAIN';
  const resolver = service !== undefined || !isAnswered ? wrongResolver(pod, attempt, snapshot) : undefined;
  const server = snapshot.objects.get<Service>(DNS_SERVICE);
  if (resolver !== undefined && (service !== undefined || attempt.address !== server?.spec.clusterIP))
    return [resolver];
  if (server === undefined) return [noClusterDns(snapshot)];
  const corefile = corefileFindings(attempt, snapshot);
  if (service !== undefined && corefile.length > 0) return corefile;
  if (!isAnswered) return connectionFindings(attempt, snapshot);
  const malformed = malformedFinding(query, pod, snapshot);
  if (malformed !== undefined) return [malformed];
  if (service === undefined) return missingServiceFindings(query, pod, attempt, snapshot);
  const peers = unreadyPeerFinding(service, hostname, pod, snapshot);
  if (peers !== undefined) return [peers];
  return [...recordFindings(service, hostname, snapshot), ...unsearchedFindings(query, pod, snapshot)];
}
