/**
 * Connections from the user's own machine into the cluster. The terminal asks the part `clients`, which has
 * the sockets of everything outside, to make them. Both use timers for that, because they are one machine.
 */
import type { PartId } from '../../../protocol/ids.ts';
import type { Endpoint, Payload } from '../../wires/packet.ts';
import type { IoResult } from './script.ts';

/** Followed by the connection's id. The data is an `OutboundConnection` as JSON. */
export const OUTBOUND_TIMER = 'outbound/';
/** Followed by the connection's id. The data is an `OutboundResult` as JSON. */
export const OUTBOUND_RESULT_TIMER = 'outbound-result/';
/** Followed by the connection's id. The data is the address, to which no route leads from outside. */
export const NO_ROUTE_TIMER = 'outbound-no-route/';

export interface OutboundConnection {
  readonly id: number;
  readonly from: PartId;
  readonly to: Endpoint;
  readonly payload: Payload;
  readonly timeoutInUs: number;
}

export interface OutboundResult {
  readonly id: number;
  readonly result: IoResult;
}
