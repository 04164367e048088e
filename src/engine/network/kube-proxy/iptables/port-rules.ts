/** The rules of one port of a Service. Models the loop over service ports of syncProxyRules in pkg/proxy/iptables/proxier.go, and writeServiceToEndpointRules. */
import type { EndpointInfo } from '../endpoints.ts';
import type { LocalDetector } from '../local-detector.ts';
import type { ProxierSettings } from '../proxier.ts';
import type { ServicePortInfo } from '../service-ports.ts';
import { usesClusterEndpoints, usesLocalEndpoints, isReachableFromOutside } from '../service-ports.ts';
import { type NodeTopology, type UsableEndpoints, usableEndpoints } from '../topology.ts';
import { cidrContains } from '../addresses.ts';
import { type ChainNames, chainNames, endpointChain } from './chain-names.ts';

/** Lines for iptables-restore. */
export interface PortRules {
  /** Rules in the chains that all ports share, by table: written in every sync. */
  readonly nat: readonly string[];
  readonly filter: readonly string[];
  /** The port's own chains in table nat, and their rules: written when they have changed. */
  readonly chains: readonly string[];
  readonly chainRules: readonly string[];
}

export const LOCALHOST_COUNTER = 'localhost_nps_accepted_pkts';

interface Plan {
  readonly port: ServicePortInfo;
  readonly settings: ProxierSettings;
  readonly protocol: string;
  readonly names: ChainNames;
  readonly usable: UsableEndpoints;
  /** Where traffic to the cluster address goes on, and that from outside after its special cases. */
  readonly internalChain: string;
  readonly externalChain: string;
  readonly hasInternal: boolean;
  readonly hasExternal: boolean;
  readonly isFirewalled: boolean;
}

function planOf(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  settings: ProxierSettings,
  node: NodeTopology,
): Plan {
  const names = chainNames(port);
  const usable = usableEndpoints(endpoints, port, node);
  const has = (isLocal: boolean) => usable.hasAny && (!isLocal || usable.local.length > 0);
  const chain = (isLocal: boolean) => (isLocal ? names.local : names.cluster);
  return {
    port,
    settings,
    protocol: port.protocol.toLowerCase(),
    names,
    usable,
    internalChain: chain(port.internalPolicyLocal),
    externalChain: chain(port.externalPolicyLocal),
    hasInternal: has(port.internalPolicyLocal),
    hasExternal: has(port.externalPolicyLocal),
    isFirewalled:
      usable.hasAny && port.loadBalancerVips.length > 0 && port.loadBalancerSourceRanges.length > 0,
  };
}

const comment = (text: string): string => `-m comment --comment "${text}"`;

/** Nobody at all: say so at once. Nobody here: be silent, so that a balancer tries another node. */
function refusal({ port, usable }: Plan): { readonly why: string; readonly target: string } {
  return usable.hasAny
    ? { why: comment(`${port.name} has no local endpoints`), target: 'DROP' }
    : { why: comment(`${port.name} has no endpoints`), target: 'REJECT' };
}

const toAddress = ({ port, protocol }: Plan, address: string): string =>
  `-m ${protocol} -p ${protocol} -d ${address} --dport ${port.port}`;

function clusterIpRules(plan: Plan, nat: string[], filter: string[]): void {
  const { port, internalChain } = plan;
  const match = toAddress(plan, port.clusterIp);
  if (plan.hasInternal)
    nat.push(`-A KUBE-SERVICES ${comment(`${port.name} cluster IP`)} ${match} -j ${internalChain}`);
  else {
    const { why, target } = refusal(plan);
    filter.push(`-A KUBE-SERVICES ${why} ${match} -j ${target}`);
  }
}

function outsideAddressRules(plan: Plan, nat: string[], filter: string[]): void {
  const { port, names, usable, hasExternal, isFirewalled } = plan;
  const { why, target } = refusal(plan);
  const refuse = (address: string) =>
    filter.push(`-A KUBE-EXTERNAL-SERVICES ${why} ${toAddress(plan, address)} -j ${target}`);
  const capture = (address: string, kind: string, chain: string) =>
    nat.push(
      `-A KUBE-SERVICES ${comment(`${port.name} ${kind} IP`)} ${toAddress(plan, address)} -j ${chain}`,
    );
  for (const address of port.externalIps) {
    if (usable.hasAny) capture(address, 'external', names.external);
    if (!hasExternal) refuse(address);
  }
  for (const address of port.loadBalancerVips) {
    if (usable.hasAny) capture(address, 'loadbalancer', isFirewalled ? names.firewall : names.external);
    if (isFirewalled)
      filter.push(
        `-A KUBE-PROXY-FIREWALL ${comment(`${port.name} traffic not accepted by ${names.firewall}`)} ${toAddress(plan, address)} -j DROP`,
      );
  }
  if (!hasExternal) port.loadBalancerVips.forEach(refuse);
}

function nodePortRules(plan: Plan, nat: string[], filter: string[]): void {
  const { port, protocol, names, settings } = plan;
  if (port.nodePort !== 0) {
    const begin = `-A KUBE-NODEPORTS -m comment --comment ${port.name} -m ${protocol} -p ${protocol}`;
    const end = `-j ${names.external}`;
    if (plan.usable.hasAny) {
      // Counted apart, so that it shows whether anybody still comes by way of localhost.
      if (settings.localhostNodePorts && settings.family === 'ipv4')
        nat.push(
          `${begin} -d 127.0.0.0/8 --dport ${port.nodePort} -m nfacct --nfacct-name ${LOCALHOST_COUNTER} ${end}`,
        );
      nat.push(`${begin} --dport ${port.nodePort} ${end}`);
    }
    if (!plan.hasExternal) {
      const { why, target } = refusal(plan);
      filter.push(
        `-A KUBE-EXTERNAL-SERVICES ${why} -m addrtype --dst-type LOCAL -m ${protocol} -p ${protocol} --dport ${port.nodePort} -j ${target}`,
      );
    }
  }
  if (port.healthCheckNodePort !== 0)
    filter.push(
      `-A KUBE-NODEPORTS ${comment(`${port.name} health check node port`)} -m tcp -p tcp --dport ${port.healthCheckNodePort} -j ACCEPT`,
    );
}

function sourceMatch(detector: LocalDetector): string {
  switch (detector.by) {
    case 'cidr':
      return `-s ${detector.cidr}`;
    case 'interface':
      return `-i ${detector.name}`;
    case 'interface-prefix':
      return `-i ${detector.prefix}+`;
  }
}

/** Traffic that did not begin in a Pod of the node may come back another way, unless the node puts its own address on it. */
function masqueradeRules(plan: Plan, rules: string[]): void {
  const { port, settings, internalChain } = plan;
  const { masqueradeAll, localDetector } = settings;
  if (!plan.hasInternal || (!masqueradeAll && localDetector === null)) return;
  const others = masqueradeAll || localDetector === null ? '' : ` ! ${sourceMatch(localDetector)}`;
  rules.push(
    `-A ${internalChain} ${comment(`${port.name} cluster IP`)} ${toAddress(plan, port.clusterIp)}${others} -j KUBE-MARK-MASQ`,
  );
}

function externalChainRules(plan: Plan, chains: string[], rules: string[]): void {
  const { port, settings, names, externalChain } = plan;
  if (!plan.usable.hasAny || !isReachableFromOutside(port)) return;
  const begin = `-A ${names.external}`;
  const destinations = `for ${port.name} external destinations`;
  chains.push(names.external);
  if (!port.externalPolicyLocal)
    rules.push(`${begin} ${comment(`masquerade traffic ${destinations}`)} -j KUBE-MARK-MASQ`);
  else {
    // The policy is for those outside: Pods and the node itself may use every endpoint.
    if (settings.localDetector !== null)
      rules.push(
        `${begin} ${comment(`pod traffic ${destinations}`)} ${sourceMatch(settings.localDetector)} -j ${names.cluster}`,
      );
    const own = '-m addrtype --src-type LOCAL -j';
    rules.push(
      `${begin} ${comment(`masquerade LOCAL traffic ${destinations}`)} ${own} KUBE-MARK-MASQ`,
      `${begin} ${comment(`route LOCAL traffic ${destinations}`)} ${own} ${names.cluster}`,
    );
  }
  if (plan.hasExternal) rules.push(`${begin} -j ${externalChain}`);
}

/** Only sources of the ranges go on to the Service; what comes to the end of the chain is dropped in table filter. */
function firewallRules(
  { port, settings, names, isFirewalled }: Plan,
  chains: string[],
  rules: string[],
): void {
  if (!isFirewalled) return;
  const ranges = port.loadBalancerSourceRanges;
  // A node that holds the balancer's address itself sends from it.
  const own = ranges.some((cidr) => cidrContains(cidr, settings.nodeIp)) ? port.loadBalancerVips : [];
  chains.push(names.firewall);
  for (const source of [...ranges, ...own])
    rules.push(
      `-A ${names.firewall} ${comment(`${port.name} loadbalancer IP`)} -s ${source} -j ${names.external}`,
    );
  rules.push(
    `-A ${names.firewall} ${comment(`other traffic to ${port.name} will be dropped by KUBE-PROXY-FIREWALL`)}`,
  );
}

/** First whoever this client was sent to before, then a fair choice: one in n, one in n - 1 of those left, and so on. */
function choiceRules(
  port: ServicePortInfo,
  chain: string,
  endpoints: readonly EndpointInfo[],
  isLarge: boolean,
  rules: string[],
): void {
  const names = endpoints.map((endpoint) => endpointChain(port, endpoint));
  const begins = endpoints.map(
    ({ address }) => `-A ${chain}${isLarge ? '' : ` ${comment(`${port.name} -> ${address}`)}`}`,
  );
  if (port.affinityInSeconds > 0)
    names.forEach((name, i) =>
      rules.push(
        `${begins[i]} -m recent --name ${name} --rcheck --seconds ${port.affinityInSeconds} --reap -j ${name}`,
      ),
    );
  names.forEach((name, i) => {
    const left = names.length - i;
    const chance =
      left === 1 ? '' : ` -m statistic --mode random --probability ${(1 / left).toFixed(PROBABILITY_DIGITS)}`;
    rules.push(`${begins[i]}${chance} -j ${name}`);
  });
}

const PROBABILITY_DIGITS = 10;

function endpointRules(
  { port, protocol, usable }: Plan,
  isLarge: boolean,
  chains: string[],
  rules: string[],
): void {
  const about = isLarge ? '' : ` -m comment --comment ${port.name}`;
  for (const endpoint of usable.reachable) {
    const chain = endpointChain(port, endpoint);
    const begin = `-A ${chain}${about}`;
    const remember = port.affinityInSeconds > 0 ? ` -m recent --name ${chain} --set` : '';
    chains.push(chain);
    rules.push(
      // A Pod that is given itself would see its own address come in, and not answer through the kernel.
      `${begin} -s ${endpoint.ip} -j KUBE-MARK-MASQ`,
      `${begin}${remember} -m ${protocol} -p ${protocol} -j DNAT --to-destination ${endpoint.address}`,
    );
  }
}

/** What was written last for a port, and from what. */
interface Written {
  readonly endpoints: readonly EndpointInfo[];
  readonly style: string;
  readonly rules: PortRules;
}

/** Most ports have the same rules on every node: what one has written serves all that write alike. */
const written = new WeakMap<ServicePortInfo, Written>();

/** Whether the rules differ from node to node: by what is near, or by whether the node's own address is let through a firewall. */
function isOfNode(port: ServicePortInfo, endpoints: readonly EndpointInfo[]): boolean {
  return (
    usesLocalEndpoints(port) ||
    port.loadBalancerSourceRanges.length > 0 ||
    endpoints.some(({ zoneHints, nodeHints }) => zoneHints.length + nodeHints.length > 0)
  );
}

/** All that rules depend on but for the port, its endpoints and the node's own place. */
export function ruleStyle(settings: ProxierSettings, isLarge: boolean): string {
  const { family, masqueradeAll, localDetector, localhostNodePorts } = settings;
  return JSON.stringify([family, masqueradeAll, localDetector, localhostNodePorts, isLarge]);
}

/** `isLarge`: with very many endpoints rules go without comments, which are almost half of their text. `style` is that of `ruleStyle`. */
export function portRules(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  settings: ProxierSettings,
  node: NodeTopology,
  isLarge: boolean,
  style: string,
): PortRules {
  const last = written.get(port);
  if (last !== undefined && last.endpoints === endpoints && last.style === style) return last.rules;
  const rules = writeRules(port, endpoints, settings, node, isLarge);
  if (!isOfNode(port, endpoints)) written.set(port, { endpoints, style, rules });
  return rules;
}

function writeRules(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  settings: ProxierSettings,
  node: NodeTopology,
  isLarge: boolean,
): PortRules {
  const plan = planOf(port, endpoints, settings, node);
  const { names, usable } = plan;
  const nat: string[] = [];
  const filter: string[] = [];
  clusterIpRules(plan, nat, filter);
  outsideAddressRules(plan, nat, filter);
  nodePortRules(plan, nat, filter);
  const chains: string[] = [];
  const chainRules: string[] = [];
  masqueradeRules(plan, chainRules);
  externalChainRules(plan, chains, chainRules);
  firewallRules(plan, chains, chainRules);
  if (usable.cluster.length > 0 && usesClusterEndpoints(port)) {
    chains.push(names.cluster);
    choiceRules(port, names.cluster, usable.cluster, isLarge, chainRules);
  }
  if (usable.local.length > 0 && usesLocalEndpoints(port)) {
    chains.push(names.local);
    choiceRules(port, names.local, usable.local, isLarge, chainRules);
  }
  endpointRules(plan, isLarge, chains, chainRules);
  return { nat, filter, chains, chainRules };
}
