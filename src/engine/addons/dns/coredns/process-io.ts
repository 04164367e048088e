/**
 * The one interface that connects CoreDNS to the packet wires and to its container's files and output. It is
 * passed in the part's configuration, so that no other file here depends on them.
 */
import type { Context, Delivery } from '../../../sim/part.ts';
import type { DnsMessage } from '../../../wires/dns.ts';

/** Where a packet goes to or comes from: `ip` without brackets. */
export interface Endpoint {
  readonly ip: string;
  readonly port: number;
}

export type IncomingPacket =
  /** A question to one of the ports that the Corefile names. */
  | {
      readonly kind: 'request';
      readonly from: Endpoint;
      readonly port: number;
      readonly transport: 'udp' | 'tcp';
      readonly message: DnsMessage;
    }
  /** What a name server said to a question of ours; `message.id` is the question's. */
  | { readonly kind: 'reply'; readonly message: DnsMessage }
  /** The Corefile in the container has this text now. */
  | { readonly kind: 'corefile'; readonly text: string };

export interface OutgoingPacket {
  readonly kind: 'request' | 'reply';
  /** Our port: the one that was asked, or one of its own for a question. */
  readonly port: number;
  readonly to: Endpoint;
  readonly transport: 'udp' | 'tcp';
  readonly message: DnsMessage;
  /** The part's own work before it leaves. */
  readonly afterInUs: number;
}

export interface ProcessIo {
  /** What a delivery brings, or null when it is none of these things. */
  readonly receive: (delivery: Delivery) => IncomingPacket | null;
  readonly send: (packet: OutgoingPacket, context: Context) => void;
  /** Lines for the container's output, without a line break at the end. */
  readonly print: (text: string, context: Context) => void;
  /** Ends the process, with exit code 1 unless another is given. */
  readonly fail: (context: Context, exitCode?: number) => void;
}
