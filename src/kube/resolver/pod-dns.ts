/**
 * The files that a kubelet gives a container for its names: /etc/resolv.conf, /etc/hosts and the hostname. Models pkg/kubelet/network/dns/dns.go,
 * kubelet_pods.go (managedHostsFileContent, GeneratePodHostNameAndDomain) and util.go GetNodenameForKernel.
 */
import type { Pod } from '../types/pod.ts';

/** What of a Pod matters for names. */
type NamedPod = Pick<Pod, 'metadata' | 'spec'>;

export interface NodeDns {
  readonly clusterDns: readonly string[];
  readonly clusterDomain: string;
  /** Texts of the node's own /etc/resolv.conf and /etc/hosts. */
  readonly resolvConf: string;
  readonly hosts: string;
  readonly hostname: string;
}

/** Every node has kubeadm's `clusterDNS` and `clusterDomain`, and the name server of the nodes' network. */
export const nodeDnsOf = (hostname: string): NodeDns => ({
  clusterDns: ['10.96.0.10'],
  clusterDomain: 'cluster.local',
  resolvConf: 'nameserver 192.0.2.254\n',
  hosts: '127.0.0.1\tlocalhost\n',
  hostname,
});

interface DnsConfig {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  readonly options: readonly string[];
}

/** The file, and what the kubelet has to say about it in Events on the Pod: [reason, message]. */
export interface PodResolvConf {
  readonly text: string;
  readonly warnings: readonly (readonly [string, string])[];
}

const SERVERS_MAX = 3;
const SEARCHES_MAX = 32;
const SEARCH_LINE_MAX = 2048;
const SEARCH_MAX = 253;
const HOSTNAME_MAX = 63;
const KERNEL_NAME_MAX = 64;

const unique = (texts: readonly string[]) => [...new Set(texts)];

/** Options by name: a later one replaces an earlier one and keeps its place. */
function merged(options: readonly string[]): readonly string[] {
  return [...new Map(options.map((option) => [option.split(':', 1)[0] as string, option])).values()];
}

let lastRead: { readonly text: string; readonly conf: DnsConfig } | undefined;

/** Nodes of a cluster have the same file, and each Pod asks for it. */
function nodeConf(text: string): DnsConfig {
  if (lastRead?.text !== text) lastRead = { text, conf: readNodeConf(text) };
  return lastRead.conf;
}

function readNodeConf(text: string): DnsConfig {
  const servers: string[] = [];
  const options: string[] = [];
  let searches: readonly string[] = [];
  for (const line of text.split('\n')) {
    const [keyword, ...words] = line.trim().split(/\s+/);
    if (keyword === 'nameserver') servers.push(...words.slice(0, 1));
    if (keyword === 'options') options.push(...words);
    if (keyword === 'search')
      searches = words.filter((word) => word !== '.').map((word) => word.replace(/\.$/, ''));
  }
  return { servers, searches, options: merged(options) };
}

/** What the policy begins with, before the Pod's own `dnsConfig`. */
function policyConfig({ metadata, spec }: NamedPod, node: NodeDns, warnings: [string, string][]): DnsConfig {
  const { dnsPolicy = 'ClusterFirst' } = spec;
  if (dnsPolicy === 'None') return { servers: [], searches: [], options: [] };
  const own = nodeConf(node.resolvConf);
  const isCluster =
    dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && spec.hostNetwork !== true);
  if (!isCluster) return own;
  if (node.clusterDns.length === 0) {
    warnings.push([
      'MissingClusterDNS',
      `pod: "${metadata.name}_${metadata.namespace}(${metadata.uid})". kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy. Falling back to "Default" policy.`,
    ]);
    return own;
  }
  const { clusterDomain: domain } = node;
  const cluster = domain === '' ? [] : [`${metadata.namespace}.svc.${domain}`, `svc.${domain}`, domain];
  return { servers: node.clusterDns, searches: unique([...cluster, ...own.searches]), options: ['ndots:5'] };
}

/** The domains that fit: glibc and musl give up on more. */
function fittingSearches(searches: readonly string[]): readonly string[] {
  const kept = searches.slice(0, SEARCHES_MAX).filter((domain) => domain.length <= SEARCH_MAX);
  while (kept.join(' ').length > SEARCH_LINE_MAX) kept.pop();
  return kept;
}

export function podResolvConf(pod: NamedPod, node: NodeDns): PodResolvConf {
  const warnings: [string, string][] = [];
  const base = policyConfig(pod, node, warnings);
  const { nameservers = [], searches = [], options = [] } = pod.spec.dnsConfig ?? {};
  const allServers = unique([...base.servers, ...nameservers]);
  const allSearches = unique([...base.searches, ...searches]);
  const own = options.map(({ name = '', value }) => (value ? `${name}:${value}` : name));
  const servers = allServers.slice(0, SERVERS_MAX);
  const kept = fittingSearches(allSearches);
  if (servers.length < allServers.length)
    warnings.push([
      'DNSConfigForming',
      `Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: ${servers.join(' ')}`,
    ]);
  if (kept.length < allSearches.length)
    warnings.push([
      'DNSConfigForming',
      `Search Line limits were exceeded, some search paths have been omitted, the applied search line is: ${kept.join(' ')}`,
    ]);
  const lines = [
    ...(kept.length > 0 ? [`search ${kept.join(' ')}`] : []),
    ...servers.map((server) => `nameserver ${server}`),
    ...(base.options.length + own.length > 0
      ? [`options ${merged([...base.options, ...own]).join(' ')}`]
      : []),
  ];
  return { text: lines.map((line) => `${line}\n`).join(''), warnings };
}

/** The Pod's first name, and the domain that `subdomain` gives it; empty without one. */
function hostnameParts({ metadata, spec }: NamedPod, { clusterDomain }: NodeDns): readonly [string, string] {
  const override = spec['hostnameOverride'];
  const wanted = typeof override === 'string' ? override : ((spec.hostname || metadata.name) ?? '');
  const name = wanted.length > HOSTNAME_MAX ? wanted.slice(0, HOSTNAME_MAX).replace(/[-.]+$/, '') : wanted;
  const isBelow = typeof override !== 'string' && Boolean(spec.subdomain);
  return [name, isBelow ? `${spec.subdomain}.${metadata.namespace}.svc.${clusterDomain}` : ''];
}

/** What `hostname` prints in the Pod. With `setHostnameAsFQDN` a name that the kernel cannot hold keeps the Pod from starting: `error` says so. */
export function podHostname(
  pod: NamedPod,
  node: NodeDns,
): { readonly hostname: string } | { readonly error: string } {
  if (pod.spec.hostNetwork === true && typeof pod.spec['hostnameOverride'] !== 'string')
    return { hostname: node.hostname };
  const [name, domain] = hostnameParts(pod, node);
  if (domain === '' || pod.spec['setHostnameAsFQDN'] !== true) return { hostname: name };
  const full = `${name}.${domain}`;
  return full.length <= KERNEL_NAME_MAX
    ? { hostname: full }
    : {
        error: `failed to construct FQDN from pod hostname and cluster domain, FQDN ${full} is too long (${KERNEL_NAME_MAX} characters is the max, ${full.length} characters requested)`,
      };
}

export function podHosts(pod: NamedPod, ips: readonly string[], node: NodeDns): string {
  const aliases = pod.spec.hostAliases ?? [];
  const added =
    aliases.length === 0
      ? ''
      : `\n# Entries added by HostAliases.\n${aliases.map(({ ip, hostnames = [] }) => `${ip}\t${hostnames.join('\t')}\n`).join('')}`;
  if (pod.spec.hostNetwork === true)
    return `# Kubernetes-managed hosts file (host network).\n${node.hosts}${added}`;
  const [name, domain] = hostnameParts(pod, node);
  const names = domain === '' ? name : `${name}.${domain}\t${name}`;
  const lines = [
    '# Kubernetes-managed hosts file.',
    '127.0.0.1\tlocalhost',
    '::1\tlocalhost ip6-localhost ip6-loopback',
    'fe00::0\tip6-localnet',
    'fe00::0\tip6-mcastprefix',
    'fe00::1\tip6-allnodes',
    'fe00::2\tip6-allrouters',
    ...ips.map((ip) => `${ip}\t${names}`),
  ];
  return `${lines.join('\n')}\n${added}`;
}
