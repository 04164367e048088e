import type { SmallMap } from '../../../base/collections/small-map.ts';
import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { SocketTable } from '../../os/net/sockets-table.ts';
import type { CriPortMapping } from '../../wires/cri.ts';
import type { Endpoint, Translation, TransportProtocol } from '../../wires/packet.ts';
import type { Rules } from './rules.ts';
import type { LoggedRequest } from './request-log.ts';

export interface NodeKernelConfig {
  readonly id: PartId;
  readonly machine: string;
  /** The node's own address. */
  readonly address: string;
  /** Where the addresses of other nodes' Pods are, and other nodes: the kernel that a packet for them goes to. Undefined: not in this cluster. */
  readonly routeTo: (address: string) => PartId | undefined;
  /** The kube-proxy of the node, which wants to know when its rules were flushed. */
  readonly proxy?: PartId;
  /** The node's NetworkPolicy agent, which is told the addresses of new Pods. */
  readonly policyAgent?: PartId;
  /** Who gets what is for no address of the cluster; without one nobody answers. */
  readonly outside?: PartId;
  /** The API servers, by address. */
  readonly apiservers?: ReadonlyMap<string, PartId>;
}

/** What conntrack remembers of one direction of a connection: the addresses that its packets get. */
export interface Tracked {
  readonly source: Endpoint;
  readonly destination: Endpoint;
  /** Key of the other direction. */
  readonly other: string;
  readonly protocol: TransportProtocol;
  readonly isReply: boolean;
  /** Whether this kernel changed an address. */
  readonly isTranslated: boolean;
  /** Why, for whoever asks it of a later packet. */
  readonly translation?: Translation;
  /** Forgotten then, unless another packet comes; 0 = it lives as long as its connection. */
  readonly expiresAtUs: number;
  /** The connection was closed, and is only remembered for segments that are sent again. */
  readonly isOver?: boolean;
}

/** A Pod's end of its veth pair. */
export interface PodLink {
  /** namespace/name */
  readonly pod: string;
  readonly device: string;
  readonly hostPorts?: readonly CriPortMapping[];
}

/** A request from a Pod that waits for the API server's response. */
export interface ApiCall {
  readonly server: PartId;
  readonly socket: string;
  readonly path: string;
}

export interface NodeKernelState {
  /** By address. */
  readonly pods: SortedMap<PodLink>;
  /** Address of the bridge that the Pods hang on: the first of the node's range, once there is a Pod. */
  readonly bridge: string;
  readonly sockets: SocketTable;
  /** By `tcp 10.244.1.5:40000 10.96.0.10:80`. */
  readonly tracked: SortedMap<Tracked>;
  readonly rules: Rules;
  /** Addresses of Services that IPVS mode has bound to this node. */
  readonly bound: ReadonlySet<string>;
  /** Connections that this kernel translated, since it began. */
  readonly translations: number;
  /** The last connections that began here, the newest first. */
  readonly recent: readonly RecentConnection[];
  readonly requests: readonly LoggedRequest[];
  /** By request id. Absent until a Pod calls the API. */
  readonly apiCalls?: SmallMap<number, ApiCall> | undefined;
}

export interface RecentConnection {
  readonly protocol: TransportProtocol;
  readonly asked: Endpoint;
  readonly became: { readonly source: Endpoint; readonly destination: Endpoint };
}

export const RECENT_MAX = 8;
