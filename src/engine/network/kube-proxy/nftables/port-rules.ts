/** What one port of a Service needs in the table, in the order in which kube-proxy writes it. Models the loop over svcPortMap in pkg/proxy/nftables/proxier.go. */
import { cidrContains } from '../addresses.ts';
import type { EndpointInfo } from '../endpoints.ts';
import type { ProxierSettings } from '../proxier.ts';
import {
  isReachableFromOutside,
  type ServicePortInfo,
  usesClusterEndpoints,
  usesLocalEndpoints,
} from '../service-ports.ts';
import { type NodeTopology, type UsableEndpoints, usableEndpoints } from '../topology.ts';
import { type EndpointNames, endpointNames, type PortNames, portNames } from './names.ts';
import { PortRuleCache } from '../port-rule-cache.ts';
import { localRule, masqueradeRule, familyKeywordsOf } from './rule-syntax.ts';

/** Sets and maps that the ports of all Services share. */
export const SHARED = {
  'cluster-ips': 'set',
  'service-ips': 'map',
  'firewall-ips': 'map',
  'no-endpoint-services': 'map',
  'no-endpoint-nodeports': 'map',
  'service-nodeports': 'map',
  'hairpin-connections': 'set',
} as const;
export type SharedSet = keyof typeof SHARED;

export interface NftElement {
  readonly kind: 'element';
  /** `service-ips 10.96.0.1 . tcp . 443`: the set and the key in it. */
  readonly name: string;
  /** The verdict; empty in sets. */
  readonly value: string;
  readonly comment?: string;
}

export type NftObject =
  | NftElement
  | { readonly kind: 'chain'; readonly name: string }
  | { readonly kind: 'rule'; readonly chain: string; readonly rule: string; readonly comment?: string }
  | { readonly kind: 'affinity-set'; readonly name: string; readonly timeoutInSeconds: number };

interface NamedEndpoint extends EndpointInfo {
  readonly names: EndpointNames;
}

/** What all that follows is decided by. */
interface Situation {
  readonly port: ServicePortInfo;
  readonly settings: ProxierSettings;
  readonly names: PortNames;
  readonly protocol: string;
  readonly usable: UsableEndpoints;
  readonly usesClusterChain: boolean;
  readonly usesLocalChain: boolean;
  readonly usesExternalChain: boolean;
  readonly usesFirewall: boolean;
  /** Whether the cluster address, and all others, have endpoints that their traffic policy lets them use. */
  readonly hasInternal: boolean;
  readonly hasExternal: boolean;
}

function situationOf(port: ServicePortInfo, usable: UsableEndpoints, settings: ProxierSettings): Situation {
  const hasLocal = usable.local.length > 0;
  return {
    port,
    settings,
    usable,
    names: portNames(port),
    protocol: port.protocol.toLowerCase(),
    usesClusterChain: usable.cluster.length > 0 && usesClusterEndpoints(port),
    usesLocalChain: hasLocal && usesLocalEndpoints(port),
    usesExternalChain: usable.hasAny && isReachableFromOutside(port),
    usesFirewall: port.loadBalancerVips.length > 0 && port.loadBalancerSourceRanges.length > 0,
    hasInternal: usable.hasAny && (hasLocal || !port.internalPolicyLocal),
    hasExternal: usable.hasAny && (hasLocal || !port.externalPolicyLocal),
  };
}

const chain = (name: string): NftObject => ({ kind: 'chain', name });

export function nftElement(set: SharedSet, key: string, value = '', comment?: string): NftElement {
  return { kind: 'element', name: `${set} ${key}`, value, comment };
}

/** Endpoints of the node may reach themselves through the Service: such connections need a new source. */
function hairpinParts(
  { protocol }: ServicePortInfo,
  { reachable }: UsableEndpoints,
  nodeName: string,
): readonly NftObject[] {
  return reachable
    .filter((endpoint) => endpoint.nodeName !== '' && endpoint.nodeName === nodeName)
    .map(({ ip, port }) =>
      nftElement('hairpin-connections', `${ip} . ${ip} . ${protocol.toLowerCase()} . ${port}`),
    );
}

/** Without any endpoint packets are refused; when only the traffic policy stands in the way they vanish. */
const refusal = ({ usable }: Situation): string => (usable.hasAny ? 'drop' : 'goto reject-chain');

function clusterIpParts(situation: Situation): readonly NftObject[] {
  const { port, names, protocol, hasInternal } = situation;
  const key = `${port.clusterIp} . ${protocol} . ${port.port}`;
  const target = port.internalPolicyLocal ? names.local : names.cluster;
  return [
    nftElement('cluster-ips', port.clusterIp),
    hasInternal
      ? nftElement('service-ips', key, `goto ${target}`)
      : nftElement('no-endpoint-services', key, refusal(situation), port.name),
  ];
}

/** Where a key of a map leads when there are endpoints. */
function served({ names, usable }: Situation, set: SharedSet, key: string): readonly NftObject[] {
  return usable.hasAny ? [nftElement(set, key, `goto ${names.external}`)] : [];
}

/** What becomes of packets from outside that none of the endpoints may get. Pods of the node may have got through before. */
function unserved(situation: Situation, set: SharedSet, key: string): readonly NftObject[] {
  const { port, hasExternal } = situation;
  return hasExternal ? [] : [nftElement(set, key, refusal(situation), port.name)];
}

function outsideParts(situation: Situation): readonly NftObject[] {
  const { port, names, protocol, usesFirewall } = situation;
  const keyOf = (ip: string) => `${ip} . ${protocol} . ${port.port}`;
  const vips = port.loadBalancerVips.map(keyOf);
  const firewalled = (key: string): readonly NftObject[] =>
    usesFirewall ? [nftElement('firewall-ips', key, `goto ${names.firewall}`)] : [];
  const nodePort = `${protocol} . ${port.nodePort}`;
  return [
    ...port.externalIps
      .map(keyOf)
      .flatMap((key) => [
        ...served(situation, 'service-ips', key),
        ...unserved(situation, 'no-endpoint-services', key),
      ]),
    ...(usesFirewall ? [chain(names.firewall)] : []),
    ...vips.flatMap((key) => [...served(situation, 'service-ips', key), ...firewalled(key)]),
    ...vips.flatMap((key) => unserved(situation, 'no-endpoint-services', key)),
    ...(port.nodePort === 0
      ? []
      : [
          ...served(situation, 'service-nodeports', nodePort),
          ...unserved(situation, 'no-endpoint-nodeports', nodePort),
        ]),
  ];
}

/** With policy Local the client's address is kept; the node itself and its Pods may use every endpoint all the same. */
function externalRules({ port, names, settings, hasExternal }: Situation): readonly NftObject[] {
  const rule = (text: string, comment?: string): NftObject => ({
    kind: 'rule',
    chain: names.external,
    rule: text,
    comment,
  });
  const masquerade = masqueradeRule(settings);
  const target = port.externalPolicyLocal ? names.local : names.cluster;
  const last = hasExternal ? [rule(`goto ${target}`)] : [];
  if (!port.externalPolicyLocal) return [rule(masquerade, 'masquerade'), ...last];
  const { localDetector } = settings;
  const fromPods =
    localDetector === null
      ? []
      : [rule(`${localRule(localDetector, '')} goto ${names.cluster}`, 'short-circuit pod traffic')];
  return [
    ...fromPods,
    rule(`fib saddr type local ${masquerade}`, 'masquerade local traffic'),
    rule(`fib saddr type local goto ${names.cluster}`, 'short-circuit local traffic'),
    ...last,
  ];
}

/** A node that may itself come in also comes with the balancer's address as its source. */
function firewallRule({ port, names, settings }: Situation): NftObject {
  const ranges = port.loadBalancerSourceRanges;
  const isNodeAllowed =
    settings.nodeIp !== '' && ranges.some((range) => cidrContains(range, settings.nodeIp));
  const sources = isNodeAllowed ? [...ranges, ...port.loadBalancerVips] : ranges;
  const { ip } = familyKeywordsOf(settings);
  return {
    kind: 'rule',
    chain: names.firewall,
    rule: `${ip} saddr != { ${sources.join(' , ')} } drop`,
  };
}

const numbered = (texts: readonly string[]): string => texts.map((text, i) => `${i} : ${text}`).join(' , ');

/** One endpoint by lot. */
function balanceRule(
  { protocol, settings }: Situation,
  name: string,
  endpoints: readonly EndpointInfo[],
): NftObject {
  const places = numbered(endpoints.map(({ ip, port }) => `${ip} . ${port}`));
  const { ip } = familyKeywordsOf(settings);
  const draw = `numgen random mod ${endpoints.length} map { ${places} }`;
  return { kind: 'rule', chain: name, rule: `meta l4proto ${protocol} dnat ${ip} addr . port to ${draw}` };
}

/** The endpoint that the client was sent to before, or one by lot. */
function affinityRules(
  { settings }: Situation,
  name: string,
  endpoints: readonly NamedEndpoint[],
): readonly NftObject[] {
  const { ip } = familyKeywordsOf(settings);
  const chains = numbered(endpoints.map(({ names }) => `goto ${names.chain}`));
  return [
    ...endpoints.map(
      ({ names }): NftObject => ({
        kind: 'rule',
        chain: name,
        rule: `${ip} saddr @${names.affinitySet} goto ${names.chain}`,
      }),
    ),
    { kind: 'rule', chain: name, rule: `numgen random mod ${endpoints.length} vmap { ${chains} }` },
  ];
}

function endpointRules({ protocol, settings }: Situation, endpoint: NamedEndpoint): readonly NftObject[] {
  const { chain: name, affinitySet } = endpoint.names;
  const { ip } = familyKeywordsOf(settings);
  return [
    { kind: 'rule', chain: name, rule: `update @${affinitySet} { ${ip} saddr }` },
    { kind: 'rule', chain: name, rule: `meta l4proto ${protocol} dnat to ${endpoint.address}` },
  ];
}

function policyRules(situation: Situation): readonly NftObject[] {
  const { port, names, usable, usesClusterChain, usesLocalChain } = situation;
  const policies = [
    ...(usesClusterChain ? [[names.cluster, usable.cluster] as const] : []),
    ...(usesLocalChain ? [[names.local, usable.local] as const] : []),
  ];
  if (port.affinityInSeconds === 0)
    return policies.map(([name, endpoints]) => balanceRule(situation, name, endpoints));
  const named = (endpoints: readonly EndpointInfo[]): readonly NamedEndpoint[] =>
    endpoints.map((endpoint) => ({ ...endpoint, names: endpointNames(port, endpoint) }));
  const reachable = named(usable.reachable);
  return [
    ...reachable.map(
      ({ names: { affinitySet } }): NftObject => ({
        kind: 'affinity-set',
        name: affinitySet,
        timeoutInSeconds: port.affinityInSeconds,
      }),
    ),
    ...policies.flatMap(([name, endpoints]) => affinityRules(situation, name, named(endpoints))),
    ...reachable.flatMap((endpoint) => endpointRules(situation, endpoint)),
  ];
}

/** All but what is only about the node's own endpoints. */
function sharedParts(situation: Situation): readonly NftObject[] {
  const { port, names, usable, usesClusterChain, usesLocalChain, usesExternalChain, usesFirewall } =
    situation;
  const endpointChains =
    port.affinityInSeconds === 0
      ? []
      : usable.reachable.map((endpoint) => chain(endpointNames(port, endpoint).chain));
  return [
    ...endpointChains,
    ...(usesClusterChain ? [chain(names.cluster)] : []),
    ...(usesLocalChain ? [chain(names.local)] : []),
    ...(usesExternalChain ? [chain(names.external)] : []),
    ...clusterIpParts(situation),
    ...outsideParts(situation),
    ...(usesExternalChain ? externalRules(situation) : []),
    ...(usesFirewall ? [firewallRule(situation)] : []),
    ...policyRules(situation),
  ];
}

const written = new PortRuleCache<readonly NftObject[]>();

/** All of the settings that rules of Services are written by. */
export const nftRuleStyle = ({ family, localDetector, masqueradeMark }: ProxierSettings): string =>
  JSON.stringify([family, localDetector, masqueradeMark]);

/** `style` is that of `nftRuleStyle`. */
export function portNftObjects(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  settings: ProxierSettings,
  node: NodeTopology,
  style: string,
): readonly NftObject[] {
  const usable = usableEndpoints(endpoints, port, node);
  const shared = written.of(port, endpoints, style, () => sharedParts(situationOf(port, usable, settings)));
  return [...hairpinParts(port, usable, node.nodeName), ...shared];
}
