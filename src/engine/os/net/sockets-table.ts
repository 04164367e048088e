/** The table of connections at one end, and the few ways to change it. */
import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { EventId, PartId } from '../../../protocol/ids.ts';
import type { Endpoint, Packet, Payload, TransportProtocol } from '../../wires/packet.ts';
import type { SocketEvent } from '../../wires/syscall.ts';

/** What TCP remembers of a connection on which segments are numbered. */
export interface RetransmissionState {
  /** The number of the last segment sent, and of the last one that came with all before it. */
  readonly sent: number;
  readonly got: number;
  /** Sent and not acknowledged yet, the oldest first. */
  readonly unheard: readonly Packet[];
  /** How often they were sent again since the last acknowledgement. */
  readonly resentCount: number;
  /** 0 = nothing waits. */
  readonly resendAtUs: number;
  /** As the last acknowledgement showed it; 0 = unknown. */
  readonly roundTripInUs: number;
}

export interface Socket {
  readonly owner: PartId;
  /** The owner's name for it. */
  readonly name: string;
  readonly protocol: TransportProtocol;
  readonly local: Endpoint;
  readonly remote: Endpoint;
  /** `half-open`: the other end may not have heard yet that it was accepted. `closing`: its owner is done with it, and not all has arrived. */
  readonly state: 'connecting' | 'half-open' | 'open' | 'closing';
  /** What is said as soon as it is open. */
  readonly waiting: Payload | null;
  readonly flow: EventId;
  /** When it is given up; 0 = never. */
  readonly deadlineUs: number;
  /** Accepted from outside, not opened by its owner. */
  readonly isAccepted: boolean;
  /** Null while it has never kept a segment for retransmission. */
  readonly care: RetransmissionState | null;
}

export interface SocketTable {
  /** By `tcp 10.244.1.5:80`. */
  readonly listeners: SortedMap<PartId>;
  /** By protocol, local and remote end. */
  readonly sockets: SortedMap<Socket>;
  /** Keys of `sockets` by owner and name; what is closing has none. */
  readonly names: SortedMap<string>;
  /** Keys of `sockets` by the instant at which they are given up. */
  readonly deadlines: SortedMap<string>;
  /** Keys of `sockets` by the instant at which something of them is sent again. */
  readonly resends: SortedMap<string>;
  readonly lastPort: number;
}

/** Something that a program hears; `flow` is the request that it belongs to, and `isAnswer` tells whether this ends it. */
export interface SocketNotification {
  readonly owner: PartId;
  readonly event: SocketEvent;
  readonly flow: EventId;
  readonly isAnswer: boolean;
}

export interface SocketStep {
  readonly table: SocketTable;
  readonly packets: readonly Packet[];
  readonly heard: readonly SocketNotification[];
}

/** The network as an end of it sees it (Context has both). */
export interface NetworkConditions {
  readonly nowUs: number;
  readonly losesPackets: boolean;
}

export const emptySocketStep = (table: SocketTable): SocketStep => ({ table, packets: [], heard: [] });

export const endpointKey = ({ address, port }: Endpoint): string => `${address}:${port}`;
export const connectionKey = (protocol: TransportProtocol, local: Endpoint, remote: Endpoint): string =>
  `${protocol} ${endpointKey(local)} ${endpointKey(remote)}`;
export const socketNameKey = (owner: PartId, name: string): string => `${owner} ${name}`;

const DIGITS = 16;
const instantKey = (atUs: number, key: string): string => `${String(atUs).padStart(DIGITS, '0')} ${key}`;

/** Moves a socket to its new instant; 0 = none. */
function reschedule(
  instants: SortedMap<string>,
  key: string,
  beforeUs: number,
  afterUs: number,
): SortedMap<string> {
  if (beforeUs === afterUs) return instants;
  const without = beforeUs > 0 ? instants.without(instantKey(beforeUs, key)) : instants;
  return afterUs > 0 ? without.with(instantKey(afterUs, key), key) : without;
}

/** What is due up to and including an instant. */
export const socketsDueBy = (instants: SortedMap<string>, nowUs: number): readonly string[] =>
  [...instants.range('', instantKey(nowUs + 1, ''))].map(([, key]) => key);

/** The first instant, or infinity. */
export function earliestDueUs(instants: SortedMap<string>): number {
  const first = instants.keys().next();
  return first.done === true ? Number.POSITIVE_INFINITY : Number(first.value.slice(0, DIGITS));
}

export function withSocket(table: SocketTable, key: string, socket: Socket): SocketTable {
  const before = table.sockets.get(key);
  const { owner, name, state, deadlineUs, care } = socket;
  const isNew = state !== 'closing' && (before === undefined || before.state === 'closing');
  return {
    ...table,
    sockets: table.sockets.with(key, socket),
    names: isNew ? table.names.with(socketNameKey(owner, name), key) : table.names,
    deadlines: reschedule(table.deadlines, key, before?.deadlineUs ?? 0, deadlineUs),
    resends: reschedule(table.resends, key, before?.care?.resendAtUs ?? 0, care?.resendAtUs ?? 0),
  };
}

export function withoutSocket(table: SocketTable, key: string): SocketTable {
  const before = table.sockets.get(key);
  if (before === undefined) return table;
  const { owner, name, state, deadlineUs, care } = before;
  return {
    ...table,
    sockets: table.sockets.without(key),
    names: state === 'closing' ? table.names : table.names.without(socketNameKey(owner, name)),
    deadlines: reschedule(table.deadlines, key, deadlineUs, 0),
    resends: reschedule(table.resends, key, care?.resendAtUs ?? 0, 0),
  };
}

/** Its owner is done with it; the table keeps it until all has arrived. */
export function withClosing(table: SocketTable, key: string, socket: Socket): SocketTable {
  const now = withSocket(table, key, { ...socket, state: 'closing' });
  return { ...now, names: now.names.without(socketNameKey(socket.owner, socket.name)) };
}

export function packetOf(
  { protocol, local, remote, flow }: Socket,
  segment: Packet['segment'],
  payload: Payload | null = null,
  endsStream = false,
): Packet {
  return { protocol, source: local, destination: remote, segment, payload, endsStream, flow };
}

export const replyPacket = (packet: Packet, segment: Packet['segment']): Packet => ({
  protocol: packet.protocol,
  source: packet.destination,
  destination: packet.source,
  segment,
  payload: segment === 'echo-reply' ? packet.payload : null,
  endsStream: false,
  flow: packet.flow,
});
