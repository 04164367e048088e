/** Packets between the kernels of nodes, and to and from whoever is outside the cluster. */
import type { EventId } from '../../protocol/ids.ts';

export interface Endpoint {
  readonly address: string;
  /** 0 where the protocol has none. */
  readonly port: number;
}

export type TransportProtocol = 'tcp' | 'udp' | 'icmp';

/** What two programs say to each other, with the words under which a person sees it pass. */
export interface Payload {
  /** GET, 200, A?, NXDOMAIN, PING. */
  readonly verb: string;
  /** A path, a name. */
  readonly label: string;
  readonly body: unknown;
}

/** The TTL that Linux gives a new packet: net.ipv4.ip_default_ttl. */
export const DEFAULT_TTL = 64;

/** The payload body that a ping socket receives. */
export interface EchoReply {
  readonly ttl: number;
}

export interface Packet {
  readonly protocol: TransportProtocol;
  readonly source: Endpoint;
  readonly destination: Endpoint;
  /**
   * `data` may end the sender's stream, which saves a packet of its own. `unreachable` is ICMP's answer to what was refused. `ACK` is sent only for what is numbered.
   */
  readonly segment:
    | 'SYN'
    | 'SYN-ACK'
    | 'data'
    | 'ACK'
    | 'FIN'
    | 'RST'
    | 'datagram'
    | 'echo'
    | 'echo-reply'
    | 'unreachable';
  readonly payload: Payload | null;
  readonly endsStream: boolean;
  /** The hop with which a program began the request that this belongs to. */
  readonly flow: EventId;
  /** What the kernel that sent it on made of its addresses. */
  readonly translation?: Translation;
  /** The first packet of a connection to 127.0.0.1. Both addresses are those of its network namespace. */
  readonly isLoopback?: true;
  /** Only an echo reply has it, because only ping shows it. */
  readonly ttl?: number;
  /** What TCP needs to notice that something is missing. Left out while the network loses nothing: nobody would look at it. */
  readonly numbered?: SegmentSequence;
}

export interface SegmentSequence {
  /**
   * Counts from 1 in each direction. An ACK has the number of the last segment that arrived in order. The
   * retransmission of an unnumbered SYN has 0.
   */
  readonly number: number;
  /** When it was sent; an ACK gives it back, so that the sender learns how long the way is. */
  readonly sentAtUs: number;
  /** Sent before, and not acknowledged. */
  readonly isAgain: boolean;
}

/** Segments of which nobody waits for an answer. */
const UNACKNOWLEDGED_SEGMENTS: ReadonlySet<Packet['segment']> = new Set(['RST', 'FIN', 'unreachable']);

/** Whether nobody on the way sees to it that a packet arrives: it is no segment of TCP, one that its sender numbers, or one that nobody waits for. */
export const mayBeLost = ({ protocol, segment, numbered }: Packet): boolean =>
  protocol !== 'tcp' || numbered !== undefined || UNACKNOWLEDGED_SEGMENTS.has(segment);

/** Why a packet has other addresses than it had: the rules that matched, as their tool lists them, of all that were asked. */
export interface Translation {
  readonly source: Endpoint;
  readonly destination: Endpoint;
  readonly matched: readonly string[];
  readonly askedCount: number;
  /** What was drawn where a rule left it to chance, in [0, 1). */
  readonly drawn: readonly number[];
  /** The last of the rules rejected the packet, and this is attached to the ICMP error. */
  readonly isRejected?: true;
}

export const endpointText = ({ address, port }: Endpoint): string =>
  address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;

/** Whether dialling this address reaches the caller's own network namespace. */
export const isLoopbackAddress = (address: string): boolean =>
  address.startsWith('127.') || address === '::1' || address === '0.0.0.0';
