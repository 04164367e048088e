/** What a mode of kube-proxy is to the rest of it: the one interface that iptables, nftables and ipvs fill. Models proxy.Provider and the arguments of NewProxier. */
import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { ViewStateRow } from '../../../protocol/view-state.ts';
import type { IpFamily, RuleAnswer, RuleRequest } from '../../wires/netlink.ts';
import { addressesOf } from './addresses.ts';
import type { ProxiedService } from './change-tracker.ts';
import { PRIMARY, type ProxyConfig } from './configuration.ts';
import { type LocalDetector, localDetector } from './local-detector.ts';
import { type NodePortAddresses, nodePortAddresses } from './node-port-addresses.ts';
import type { NodeTopology } from './topology.ts';

/** What a process learns of its node when it begins, and then keeps to. */
export interface NodeFacts {
  readonly nodeName: string;
  /** The Node's addresses of both families, the first of each being its primary one. */
  readonly nodeIps: readonly string[];
  readonly podCidrs: readonly string[];
  /** Addresses of all interfaces of the machine, loopback too. */
  readonly interfaceAddresses: readonly string[];
}

/** What the rules of one family are written by. */
export interface ProxierSettings {
  readonly family: IpFamily;
  readonly nodeName: string;
  /** Empty when the Node has none of this family. */
  readonly nodeIp: string;
  readonly interfaceAddresses: readonly string[];
  readonly localDetector: LocalDetector | null;
  readonly nodePortAddresses: NodePortAddresses;
  readonly masqueradeAll: boolean;
  /** The bit of a packet's mark that has it masqueraded, as a number: `1 << masqueradeBit`. */
  readonly masqueradeMark: number;
  readonly localhostNodePorts: boolean;
  /** How often a mode may look after what is seldom wrong. */
  readonly syncPeriodInUs: number;
  readonly scheduler: string;
}

export function proxierSettings(config: ProxyConfig, family: IpFamily, node: NodeFacts): ProxierSettings {
  const primary = [addressesOf('ipv4', node.nodeIps)[0], addressesOf('ipv6', node.nodeIps)[0]];
  const ranges =
    config.nodePortAddresses.join() === PRIMARY
      ? primary.flatMap((ip) => (ip === undefined ? [] : [`${ip}/${ip.includes(':') ? 128 : 32}`]))
      : config.nodePortAddresses;
  const addresses = nodePortAddresses(family, ranges);
  return {
    family,
    nodeName: node.nodeName,
    nodeIp: primary[family === 'ipv4' ? 0 : 1] ?? '',
    interfaceAddresses: addressesOf(family, node.interfaceAddresses),
    localDetector: localDetector(config, family, node.podCidrs),
    nodePortAddresses: addresses,
    masqueradeAll: config.masqueradeAll,
    masqueradeMark: (1 << config.masqueradeBit) >>> 0,
    localhostNodePorts: config.localhostNodePorts && addresses.containsIpv4Loopback,
    syncPeriodInUs: config.syncPeriodInUs,
    scheduler: config.scheduler,
  };
}

export interface SyncInput {
  readonly services: SortedMap<ProxiedService>;
  /** Keys of Services that changed since the last sync that was asked for. */
  readonly changed: ReadonlySet<string>;
  readonly node: NodeTopology;
  /** Ranges from which Services get their addresses, of both families. */
  readonly serviceCidrs?: readonly string[];
  /** All anew, because somebody else has changed the rules, or the node its zone. */
  readonly isForced: boolean;
  readonly nowUs: number;
}

export interface SyncStep<State, Request = RuleRequest> {
  readonly state: State;
  /** To be carried out in this order; the answers go to `proceed` together. Empty when the sync is over. */
  readonly requests: readonly Request[];
  /** Why the sync has failed; null when it has not. */
  readonly error: string | null;
}

/** Pure steps over plain data. A sync begins with `sync` and goes on with `proceed` until a step has no requests. */
export interface Proxier<State, Request = RuleRequest> {
  create(settings: ProxierSettings): State;
  sync(state: State, input: SyncInput): SyncStep<State, Request>;
  proceed(state: State, answers: readonly RuleAnswer[]): SyncStep<State, Request>;
  /** What a person may want to know of the rules. */
  figures?(state: State): readonly ViewStateRow[];
  /** How the mode finds out that somebody has flushed its rules; left out by one that does not look. */
  readonly canary?: Canary<Request>;
}

export interface Canary<Request> {
  /** Leaves a mark where a flush would take it away. */
  place(family: IpFamily): readonly Request[];
  /** Is refused when the mark is gone. */
  look(family: IpFamily): Request;
}
