import type { SmallMap } from '../../../base/collections/small-map.ts';
import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Traffic } from '../../../protocol/action.ts';
import type { OutboundConnection } from '../../os/clients/workstation.ts';
import type { SocketTable } from '../../os/net/sockets-table.ts';

export interface ClientsConfig {
  readonly id: PartId;
  /** Their own address, seen by servers when nothing on the way changes it. */
  readonly address: string;
  /** The kernel of the node that a packet for an address of the cluster goes to. */
  readonly routeTo: (address: string) => PartId | undefined;
  /** Addresses of load balancers, and the kernels among which they spread connections. */
  readonly balancers: readonly { readonly cidr: string; readonly kernels: readonly PartId[] }[];
}

export interface ClientsState {
  readonly traffic: Traffic | null;
  readonly sockets: SocketTable;
  readonly sent: number;
  /** Connections opened since the beginning: each has a name that no other ever had. */
  readonly opened: number;
  /** Requests under way by their socket, with the instant at which they are given up. */
  readonly waiting: SortedMap<number>;
  /** Open connections that nobody uses now. */
  readonly idle: readonly string[];
  readonly answers: SmallMap<string, number>;
  /** As in `ClientsDetail`. */
  readonly host: string;
  readonly recent: readonly string[];
  readonly recentAtUs: number;
  /** The terminal's open connections, by socket name. Absent until it makes one. */
  readonly outbound?: SmallMap<string, OutboundConnection> | undefined;
}
