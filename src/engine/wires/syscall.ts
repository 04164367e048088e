/** What a program asks of the kernel below it, and what it hears of its sockets. */
import type { Endpoint, Payload, TransportProtocol } from './packet.ts';

export type Syscall =
  /** bind and listen. Port 0: every port of the address, for a program of which the model does not know where it listens. */
  | {
      readonly call: 'listen';
      readonly protocol: 'tcp' | 'udp';
      readonly address: string;
      readonly port: number;
      /** Bound to 127.0.0.1 in the network namespace that has `address`. */
      readonly isLoopback?: true;
      /** The name under which it is told EADDRINUSE. Without one, the runtime has checked the port already. */
      readonly socket?: string;
    }
  /**
   * connect, and the first thing to be said as soon as somebody listens; null: the program hears `CONNECTED` then, and says nothing. `socket` is its own name for it.
   */
  | {
      readonly call: 'connect';
      readonly socket: string;
      readonly protocol: TransportProtocol;
      /** The program's own address. */
      readonly address: string;
      readonly to: Endpoint;
      readonly payload: Payload | null;
      readonly timeoutInUs?: number;
      /** The program dialled 127.0.0.1. `to` has the address of its own network namespace. */
      readonly isLoopback?: true;
    }
  /** `ends`: nothing more will come; the connection is closed. */
  | {
      readonly call: 'send';
      readonly socket: string;
      readonly payload: Payload;
      readonly ends: boolean;
    }
  | { readonly call: 'close'; readonly socket: string }
  /** Closes all that it listens on; open connections stay. */
  | { readonly call: 'unlisten' };

/** Verb of what a program hears of a connection that it opened without a word. */
export const CONNECTED = 'connected';

/** Error numbers of Linux, as programs name them. */
export type SocketError =
  'EADDRINUSE' | 'ECONNREFUSED' | 'ECONNRESET' | 'ETIMEDOUT' | 'EHOSTUNREACH' | 'ENETUNREACH';

export type SocketEvent =
  | {
      readonly event: 'data';
      readonly socket: string;
      readonly from: Endpoint;
      /** Where it was sent to, as it arrived. */
      readonly to: Endpoint;
      readonly payload: Payload;
      readonly ended: boolean;
    }
  | { readonly event: 'failed'; readonly socket: string; readonly why: SocketError }
  | { readonly event: 'closed'; readonly socket: string };
