/**
 * TCP's reliable, in-order delivery: sequence numbers, acknowledgements and retransmission with back-off. It
 * is skipped while the network loses no packets, since the result would be the same. The exception is a SYN,
 * which a firewall rule may drop at any time. Models net/ipv4/tcp_timer.c and tcp_input.c of Linux 6.1.
 */
import type { Packet } from '../../wires/packet.ts';
import {
  replyPacket,
  type RetransmissionState,
  type NetworkConditions,
  type Socket,
} from './sockets-table.ts';

/** TCP_TIMEOUT_INIT, TCP_RTO_MIN, TCP_RTO_MAX. */
const HANDSHAKE_PAUSE_IN_US = 1_000_000;
const PAUSE_MIN_IN_US = 200_000;
const PAUSE_MAX_IN_US = 120_000_000;
/** net.ipv4.tcp_retries2: 924.6 s on a way that takes no time. */
const RESENT_MAX = 15;
/** The same in other states. Who connects is given up by its own deadline; tcp_synack_retries (63 s); what tcp_orphan_retries stands for when it is 0 (102 s). */
const RESENT_MAX_IN: Readonly<Partial<Record<Socket['state'], number>>> = {
  connecting: Number.POSITIVE_INFINITY,
  'half-open': 5,
  closing: 8,
};

const FRESH: RetransmissionState = {
  sent: 0,
  got: 0,
  unheard: [],
  resentCount: 0,
  resendAtUs: 0,
  roundTripInUs: 0,
};

const isHandshake = ({ state }: Socket): boolean => state === 'connecting' || state === 'half-open';

/** How long is waited before the oldest segment is sent again. */
function pauseOf(socket: Socket, { resentCount, roundTripInUs }: RetransmissionState): number {
  const first = isHandshake(socket) ? HANDSHAKE_PAUSE_IN_US : PAUSE_MIN_IN_US + roundTripInUs;
  return Math.min(PAUSE_MAX_IN_US, first * 2 ** resentCount);
}

export interface SentSegment {
  readonly socket: Socket;
  readonly packet: Packet;
}

/** Numbers a segment if it might get lost or one before it has. An unnumbered SYN is still kept for retransmission. */
export function sendSegment(
  socket: Socket,
  packet: Packet,
  { nowUs, losesPackets }: NetworkConditions,
): SentSegment {
  const care = socket.care ?? FRESH;
  if (!losesPackets && care.unheard.length === 0) {
    if (packet.segment !== 'SYN') return { socket, packet };
    const resendAtUs = nowUs + HANDSHAKE_PAUSE_IN_US;
    return { socket: { ...socket, care: { ...care, unheard: [packet], resendAtUs } }, packet };
  }
  const number = care.sent + 1;
  const numbered: Packet = { ...packet, numbered: { number, sentAtUs: nowUs, isAgain: false } };
  const next: RetransmissionState = {
    ...care,
    sent: number,
    unheard: [...care.unheard, numbered],
    resendAtUs: care.resendAtUs > 0 ? care.resendAtUs : nowUs + pauseOf(socket, care),
  };
  return { socket: { ...socket, care: next }, packet: numbered };
}

/** The other end has everything up to a number. `roundTripInUs` is 0 where it cannot be told. */
export function handleAcknowledgement(
  socket: Socket,
  number: number,
  roundTripInUs: number,
  nowUs: number,
): Socket {
  const { care } = socket;
  const unheard = care?.unheard.filter((packet) => (packet.numbered?.number ?? 0) > number);
  if (care === null || unheard?.length === care.unheard.length) return socket;
  const next = { ...care, unheard: unheard ?? [], resentCount: 0, roundTripInUs };
  const resendAtUs = next.unheard.length > 0 ? nowUs + pauseOf(socket, next) : 0;
  return { ...socket, care: { ...next, resendAtUs } };
}

/** Tells the sender of a numbered segment how far all has arrived. */
export function acknowledgementOf(packet: Packet, got: number): Packet {
  const { sentAtUs = 0 } = packet.numbered ?? {};
  return { ...replyPacket(packet, 'ACK'), numbered: { number: got, sentAtUs, isAgain: false } };
}

/** Takes a segment in if it is the next one; null when it was here before, or one before it is missing. What has no number comes in order. */
export function acceptInOrder(socket: Socket, { numbered }: Packet): Socket | null {
  if (numbered === undefined) return socket;
  const care = socket.care ?? FRESH;
  return numbered.number === care.got + 1 ? { ...socket, care: { ...care, got: numbered.number } } : null;
}

/** What is sent again when nobody has acknowledged it in time; null when the kernel has had enough of it. */
export function retransmit(
  socket: Socket,
  nowUs: number,
): { readonly socket: Socket; readonly packets: readonly Packet[] } | null {
  const { care, state } = socket;
  if (care === null) return null;
  if (care.resentCount >= (RESENT_MAX_IN[state] ?? RESENT_MAX)) return null;
  const packets = care.unheard.map((packet): Packet => {
    const { number = 0 } = packet.numbered ?? {};
    return { ...packet, numbered: { number, sentAtUs: nowUs, isAgain: true } };
  });
  const next = { ...care, unheard: packets, resentCount: care.resentCount + 1 };
  return { socket: { ...socket, care: { ...next, resendAtUs: nowUs + pauseOf(socket, next) } }, packets };
}
