/**
 * netlink: how the programs of a node speak to its kernel. kube-proxy writes rules as the lines that it gives the real tools (iptables-restore, nft);
 * what the kernel made of them can be read back in the form that these tools print.
 */
export type IpFamily = 'ipv4' | 'ipv6';

/**
 * Prefix of the kernel's timers that fire when a Pod gets or loses its address. The data is
 * `ADD namespace/name address` or `DEL …`, followed by the Pod's port mappings as JSON if it has any.
 */
export const POD_LINK = 'pod-link';

export type RuleRequest =
  /** `iptables-restore --noflush --counters` (or ip6tables-restore) with these lines on its standard input. */
  | { readonly kind: 'iptables-restore'; readonly family: IpFamily; readonly lines: readonly string[] }
  /** One call of iptables: `-t nat -N KUBE-SERVICES`, `-t nat -C PREROUTING …`; arguments as the program gets them, without quotes. */
  | { readonly kind: 'iptables'; readonly family: IpFamily; readonly arguments: readonly string[] }
  | { readonly kind: 'iptables-save'; readonly family: IpFamily; readonly table: 'nat' | 'filter' | 'mangle' }
  /** `nft -f -` with these lines: one transaction, whole or not at all. */
  | { readonly kind: 'nft'; readonly lines: readonly string[] };

/** Asks for what `ip` and `ss` show. */
export interface DumpRequest {
  readonly kind: 'dump';
}

export interface NetworkDump {
  /** The bridge's address; empty until the node has had a Pod. */
  readonly bridge: string;
  /** The node's end of each Pod's veth pair. */
  readonly veths: readonly string[];
  /** The addresses on kube-ipvs0. */
  readonly serviceAddresses: readonly string[];
  /** The sockets that programs with `hostNetwork` listen on. */
  readonly listeners: readonly {
    readonly protocol: string;
    readonly port: number;
    readonly isLoopback: boolean;
    readonly owner: string;
  }[];
}

/** `lines`: what the tool prints on its standard output. `message`: its words when it fails; nothing has changed then. */
export type RuleAnswer =
  { readonly ok: true; readonly lines: readonly string[] } | { readonly ok: false; readonly message: string };

/**
 * Begins the names of timers that a kernel rings (`context.stir`) of a kube-proxy whose canary chain has vanished; the family follows: `flushed/ipv4`. So its next look finds
 * something, and looks that would find nothing need not be made.
 */
export const RULES_FLUSHED_TIMER = 'flushed/';

/** The chain in the filter table from which the NetworkPolicy agent's rules are reached. */
export const POLICY_CHAIN = 'KUBE-NETPOL';

/** The NetworkPolicy agent's timer that reports the node's Pods. The data is `[namespace/name, address][]` as JSON. */
export const LOCAL_PODS_TIMER = 'local-pods';
