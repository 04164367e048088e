/**
 * TCP, UDP and ping at one end: who listens, which connections are open, what is said on them. Whoever has programs or speaks for itself on the network
 * keeps such a table: the kernel of a node for all its Pods, people outside for themselves. Every function gives the next table, the packets that leave, and what programs are to hear.
 */
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { EventId, PartId } from '../../../protocol/ids.ts';
import {
  DEFAULT_TTL,
  type EchoReply,
  type Endpoint,
  type Packet,
  type Payload,
  type TransportProtocol,
} from '../../wires/packet.ts';
import { CONNECTED, type SocketError, type SocketEvent, type Syscall } from '../../wires/syscall.ts';
import {
  handleAcknowledgement,
  acknowledgementOf,
  acceptInOrder,
  retransmit,
  sendSegment,
} from './tcp-retransmission.ts';
import {
  replyPacket,
  socketsDueBy,
  earliestDueUs,
  type SocketNotification,
  connectionKey,
  type NetworkConditions,
  socketNameKey,
  emptySocketStep,
  packetOf,
  endpointKey,
  type Socket,
  type SocketStep,
  type SocketTable,
  withClosing,
  withoutSocket,
  withSocket,
} from './sockets-table.ts';

/** Linux gives a connection up after six attempts, doubling from one second. */
const CONNECT_TIMEOUT_IN_US = 127_000_000;
/** Ends the key of a listener that is bound to 127.0.0.1. */
export const LOOPBACK = ' lo';
const FIRST_PORT = 32_768;
const LAST_PORT = 60_999;

export const NO_SOCKETS: SocketTable = {
  listeners: SortedMap.empty(),
  sockets: SortedMap.empty(),
  names: SortedMap.empty(),
  deadlines: SortedMap.empty(),
  resends: SortedMap.empty(),
  lastPort: FIRST_PORT - 1,
};

/** The next port that no connection of this address to the same end has. */
function freePort(
  table: SocketTable,
  protocol: TransportProtocol,
  address: string,
  remote: Endpoint,
): number {
  let port = table.lastPort;
  do port = port >= LAST_PORT ? FIRST_PORT : port + 1;
  while (table.sockets.has(connectionKey(protocol, { address, port }, remote)) && port !== table.lastPort);
  return port;
}

const OPEN: Payload = { verb: CONNECTED, label: '', body: null };

/** Sends a packet of a socket and keeps what is to be remembered of it. */
function emit(
  table: SocketTable,
  key: string,
  socket: Socket,
  packet: Packet,
  line: NetworkConditions,
): SocketStep {
  if (socket.protocol !== 'tcp')
    return { table: withSocket(table, key, socket), packets: [packet], heard: [] };
  const sent = sendSegment(socket, packet, line);
  return { table: withSocket(table, key, sent.socket), packets: [sent.packet], heard: [] };
}

/** The same for the last that is said on it. */
function emitLast(
  table: SocketTable,
  key: string,
  socket: Socket,
  packet: Packet,
  line: NetworkConditions,
): SocketStep {
  const sent = socket.protocol === 'tcp' ? sendSegment(socket, packet, line) : { socket, packet };
  const isCertain = sent.packet.numbered === undefined;
  const next = isCertain ? withoutSocket(table, key) : withClosing(table, key, sent.socket);
  return { table: next, packets: [sent.packet], heard: [] };
}

const FIRST_SEGMENT = { tcp: 'SYN', udp: 'datagram', icmp: 'echo' } as const;

function connect(
  table: SocketTable,
  owner: PartId,
  call: Extract<Syscall, { call: 'connect' }>,
  flow: EventId,
  line: NetworkConditions,
): SocketStep {
  const { protocol, address, to: remote, payload, socket: name } = call;
  const port = freePort(table, protocol, address, remote);
  const isTcp = protocol === 'tcp';
  const socket: Socket = {
    owner,
    name,
    protocol,
    local: { address, port },
    remote,
    state: isTcp ? 'connecting' : 'open',
    waiting: isTcp ? payload : null,
    flow,
    deadlineUs: isTcp ? line.nowUs + (call.timeoutInUs ?? CONNECT_TIMEOUT_IN_US) : 0,
    isAccepted: false,
    care: null,
  };
  const first = packetOf(socket, FIRST_SEGMENT[protocol], isTcp ? null : payload);
  const packet: Packet = call.isLoopback ? { ...first, isLoopback: true } : first;
  return emit(
    { ...table, lastPort: port },
    connectionKey(protocol, socket.local, remote),
    socket,
    packet,
    line,
  );
}

interface Named {
  readonly key: string;
  readonly socket: Socket;
}

function named(table: SocketTable, owner: PartId, name: string): Named | undefined {
  const key = table.names.get(socketNameKey(owner, name));
  const socket = key === undefined ? undefined : table.sockets.get(key);
  return key === undefined || socket === undefined ? undefined : { key, socket };
}

function send(
  table: SocketTable,
  owner: PartId,
  { socket: name, payload, ends }: Extract<Syscall, { call: 'send' }>,
  flow: EventId,
  line: NetworkConditions,
): SocketStep {
  const found = named(table, owner, name);
  if (found === undefined) return emptySocketStep(table);
  const { key, socket } = found;
  // Whoever opened a connection begins a new request with it; whoever accepted one goes on with the one that it heard.
  const speaking = socket.isAccepted ? socket : { ...socket, flow };
  const packet = packetOf(speaking, socket.protocol === 'udp' ? 'datagram' : 'data', payload, ends);
  return (ends ? emitLast : emit)(table, key, speaking, packet, line);
}

function close(table: SocketTable, owner: PartId, name: string, line: NetworkConditions): SocketStep {
  const found = named(table, owner, name);
  if (found === undefined) return emptySocketStep(table);
  const { key, socket } = found;
  if (socket.protocol === 'tcp' && socket.state !== 'connecting')
    return emitLast(table, key, socket, packetOf(socket, 'FIN'), line);
  const packets = socket.protocol === 'tcp' ? [packetOf(socket, 'FIN')] : [];
  return { table: withoutSocket(table, key), packets, heard: [] };
}

function listen(
  table: SocketTable,
  owner: PartId,
  { protocol, address, port, isLoopback, socket }: Extract<Syscall, { call: 'listen' }>,
  flow: EventId,
): SocketStep {
  const { listeners } = table;
  const key = `${protocol} ${address}:${port}`;
  if (socket !== undefined && (listeners.get(key) ?? listeners.get(key + LOOPBACK) ?? owner) !== owner) {
    const event: SocketEvent = { event: 'failed', socket, why: 'EADDRINUSE' };
    return { table, packets: [], heard: [{ owner, event, flow, isAnswer: true }] };
  }
  return emptySocketStep({ ...table, listeners: listeners.with(isLoopback ? key + LOOPBACK : key, owner) });
}

/** A program asks something of its sockets; `flow` is the hop that brought it. */
export function callSocket(
  table: SocketTable,
  owner: PartId,
  call: Syscall,
  flow: EventId,
  line: NetworkConditions,
): SocketStep {
  switch (call.call) {
    case 'listen':
      return listen(table, owner, call, flow);
    case 'connect':
      return connect(table, owner, call, flow, line);
    case 'send':
      return send(table, owner, call, flow, line);
    case 'close':
      return close(table, owner, call.socket, line);
    case 'unlisten':
      return emptySocketStep(withoutListeners(table, owner));
  }
}

function listenerAt({ listeners }: SocketTable, packet: Packet): PartId | undefined {
  const { protocol, destination, isLoopback } = packet;
  const key = `${protocol} ${endpointKey(destination)}`;
  return (
    listeners.get(key) ??
    (isLoopback ? listeners.get(key + LOOPBACK) : undefined) ??
    listeners.get(`${protocol} ${destination.address}:0`)
  );
}

/** Whether a socket with this name was opened from the other end. */
export const isAccepted = (name: string): boolean => name.includes('<');

/** Somebody knocks, or sends the first datagram. */
function accept(table: SocketTable, packet: Packet, key: string, line: NetworkConditions): SocketStep {
  const { protocol, source, destination, payload, flow } = packet;
  const owner = listenerAt(table, packet);
  if (owner === undefined)
    return { table, packets: [replyPacket(packet, protocol === 'tcp' ? 'RST' : 'unreachable')], heard: [] };
  const isTcp = protocol === 'tcp';
  const socket: Socket = {
    owner,
    name: `${protocol}:${destination.port}<${endpointKey(source)}`,
    protocol,
    local: destination,
    remote: source,
    state: isTcp && line.losesPackets ? 'half-open' : 'open',
    waiting: null,
    flow,
    deadlineUs: 0,
    isAccepted: true,
    care: null,
  };
  if (isTcp)
    return emit(table, key, acceptInOrder(socket, packet) ?? socket, replyPacket(packet, 'SYN-ACK'), line);
  const heard = payload === null ? [] : [hear(socket, payload, false)];
  return { table: withSocket(table, key, socket), packets: [], heard };
}

/** A SYN that was sent again: whoever sent it has not heard that it was accepted, and is told at once. */
function acceptAgain(
  table: SocketTable,
  packet: Packet,
  key: string,
  socket: Socket,
  { nowUs }: NetworkConditions,
): SocketStep {
  const again = socket.state === 'half-open' ? retransmit(socket, nowUs) : null;
  if (again === null) return { ...emptySocketStep(table), packets: [replyPacket(packet, 'SYN-ACK')] };
  return { table: withSocket(table, key, again.socket), packets: again.packets, heard: [] };
}

function hear(socket: Socket, payload: Payload, ended: boolean): SocketNotification {
  const { owner, name, remote, local, flow, isAccepted } = socket;
  const event: SocketEvent = { event: 'data', socket: name, from: remote, to: local, payload, ended };
  return { owner, event, flow, isAnswer: !isAccepted };
}

function fail(table: SocketTable, key: string, socket: Socket, why: SocketError): SocketStep {
  const event: SocketEvent = { event: 'failed', socket: socket.name, why };
  const { owner, flow, isAccepted, state } = socket;
  // Of a connection that was never quite open, or that it is done with, a program hears nothing.
  const isSilent = state === 'half-open' || state === 'closing';
  return {
    table: withoutSocket(table, key),
    packets: [],
    heard: isSilent ? [] : [{ owner, event, flow, isAnswer: !isAccepted }],
  };
}

/** For no connection that there is: the last word of one that is over was heard, and all else is refused. */
function stray(table: SocketTable, packet: Packet): SocketStep {
  const { segment, endsStream, numbered } = packet;
  if (numbered !== undefined && (segment === 'FIN' || endsStream))
    return { ...emptySocketStep(table), packets: [acknowledgementOf(packet, numbered.number)] };
  const isRefused = segment === 'data' || (numbered !== undefined && segment === 'SYN-ACK');
  return isRefused
    ? { ...emptySocketStep(table), packets: [replyPacket(packet, 'RST')] }
    : emptySocketStep(table);
}

/** The other end says how far all has arrived. */
function hearAcknowledgement(
  table: SocketTable,
  { numbered }: Packet,
  key: string,
  socket: Socket,
  { nowUs }: NetworkConditions,
): SocketStep {
  if (numbered === undefined) return emptySocketStep(table);
  const now = handleAcknowledgement(socket, numbered.number, nowUs - numbered.sentAtUs, nowUs);
  if (now === socket) return emptySocketStep(table);
  if (now.state === 'closing' && now.care?.unheard.length === 0)
    return emptySocketStep(withoutSocket(table, key));
  return emptySocketStep(withSocket(table, key, now.state === 'half-open' ? { ...now, state: 'open' } : now));
}

/** Somebody listens: what waited for that is said. */
function established(
  table: SocketTable,
  { flow }: Packet,
  key: string,
  socket: Socket,
  line: NetworkConditions,
): SocketStep {
  const { nowUs } = line;
  const syn = socket.care?.resentCount === 0 ? socket.care.unheard[0] : undefined;
  const roundTripInUs = syn?.numbered === undefined ? 0 : nowUs - syn.numbered.sentAtUs;
  const heard = handleAcknowledgement(socket, Number.POSITIVE_INFINITY, roundTripInUs, nowUs);
  const open: Socket = {
    ...heard,
    state: 'open',
    waiting: null,
    deadlineUs: 0,
    // Who is no node's program has its request numbered by the first kernel that sees it.
    flow: socket.flow === 0 ? flow : socket.flow,
  };
  if (socket.waiting !== null) return emit(table, key, open, packetOf(open, 'data', socket.waiting), line);
  return { table: withSocket(table, key, open), packets: [], heard: [hear(open, OPEN, false)] };
}

/** What a program reads from a packet. A ping socket also gets the TTL from the IP header. */
function receivedData({ payload, ttl }: Packet): Packet['payload'] {
  if (payload === null || ttl === undefined) return payload;
  return { ...payload, body: { ttl } satisfies EchoReply };
}

/** A segment or datagram on a connection that there is, in its turn; `socket` knows that it has come. */
function take(
  table: SocketTable,
  packet: Packet,
  key: string,
  socket: Socket,
  line: NetworkConditions,
): SocketStep {
  const { protocol, segment, endsStream, flow } = packet;
  switch (segment) {
    case 'SYN-ACK':
      // A second copy says nothing new.
      return socket.state === 'connecting'
        ? established(table, packet, key, socket, line)
        : emptySocketStep(table);
    case 'data':
    case 'datagram':
    case 'echo-reply': {
      const now = socket.isAccepted ? { ...socket, flow } : socket;
      const isChanged = socket.isAccepted || packet.numbered !== undefined;
      const next = endsStream ? withoutSocket(table, key) : isChanged ? withSocket(table, key, now) : table;
      const data = receivedData(packet);
      return { table: next, packets: [], heard: data === null ? [] : [hear(now, data, endsStream)] };
    }
    case 'RST':
    case 'unreachable': {
      const isRefused = socket.state === 'connecting' || protocol === 'udp';
      return fail(table, key, socket, isRefused ? 'ECONNREFUSED' : 'ECONNRESET');
    }
    case 'FIN': {
      const event: SocketEvent = { event: 'closed', socket: socket.name };
      const heard = [{ owner: socket.owner, event, flow: socket.flow, isAnswer: false }];
      return { table: withoutSocket(table, key), packets: [], heard };
    }
    default:
      return emptySocketStep(table);
  }
}

/** A packet for one of the table's addresses has arrived. */
export function receivePacket(table: SocketTable, packet: Packet, line: NetworkConditions): SocketStep {
  const { protocol, source, destination, segment, numbered } = packet;
  if (segment === 'echo')
    return { table, packets: [{ ...replyPacket(packet, 'echo-reply'), ttl: DEFAULT_TTL }], heard: [] };
  const key = connectionKey(protocol, destination, source);
  const socket = table.sockets.get(key);
  if (segment === 'SYN')
    return socket?.isAccepted === true && numbered?.isAgain === true
      ? acceptAgain(table, packet, key, socket, line)
      : accept(table, packet, key, line);
  if (socket === undefined)
    return segment === 'datagram' ? accept(table, packet, key, line) : stray(table, packet);
  if (segment === 'ACK') return hearAcknowledgement(table, packet, key, socket, line);
  // Nobody reads any more what is new; what was read before is only acknowledged once more.
  const isNew = numbered === undefined || numbered.number > (socket.care?.got ?? 0);
  const isOver = socket.state === 'closing' && isNew && segment !== 'RST';
  return isOver ? stray(table, packet) : takeInTurn(table, packet, key, socket, line);
}

/** Hands over a segment that is the next one, and says how far all has come. */
function takeInTurn(
  table: SocketTable,
  packet: Packet,
  key: string,
  socket: Socket,
  line: NetworkConditions,
): SocketStep {
  const now = acceptInOrder(socket, packet);
  const step =
    now === null ? emptySocketStep(table) : take(table, packet, key, opened(now, packet, line), line);
  if (packet.numbered === undefined) return step;
  const got = (now ?? socket).care?.got ?? 0;
  return { ...step, packets: [acknowledgementOf(packet, got), ...step.packets] };
}

/** Whoever speaks on a connection has heard that it was accepted. */
function opened(socket: Socket, { segment }: Packet, { nowUs }: NetworkConditions): Socket {
  if (socket.state !== 'half-open' || segment === 'RST') return socket;
  return { ...handleAcknowledgement(socket, 1, 0, nowUs), state: 'open' };
}

/**
 * Who begins a request by its first packet knows its number only when that has left; what is sent again belongs to it, too.
 */
export function withFlow(table: SocketTable, packet: Packet, flow: EventId): SocketTable {
  const key = connectionKey(packet.protocol, packet.source, packet.destination);
  const socket = table.sockets.get(key);
  if (socket === undefined || socket.care === null) return table;
  const unheard = socket.care.unheard.map((sent) => (sent.flow === 0 ? { ...sent, flow } : sent));
  return withSocket(table, key, { ...socket, flow, care: { ...socket.care, unheard } });
}

/** When something is sent again or a connection given up next, or infinity. */
export const nextWakeUs = ({ deadlines, resends }: SocketTable): number =>
  Math.min(earliestDueUs(deadlines), earliestDueUs(resends));

/** When something is sent again next, or infinity. */
export const nextRetransmitUs = ({ resends }: SocketTable): number => earliestDueUs(resends);

/** Gives up what nobody has answered in time, and sends again what nobody has acknowledged. */
export function wakeSockets(table: SocketTable, { nowUs }: NetworkConditions): SocketStep {
  let now = table;
  const heard: SocketNotification[] = [];
  const packets: Packet[] = [];
  const giveUp = (key: string, socket: Socket) => {
    const step = fail(now, key, socket, 'ETIMEDOUT');
    now = step.table;
    heard.push(...step.heard);
  };
  for (const key of socketsDueBy(table.deadlines, nowUs)) {
    const socket = now.sockets.get(key);
    if (socket !== undefined) giveUp(key, socket);
  }
  for (const key of socketsDueBy(now.resends, nowUs)) {
    const socket = now.sockets.get(key);
    if (socket === undefined) continue;
    const again = retransmit(socket, nowUs);
    if (again === null) giveUp(key, socket);
    else {
      now = withSocket(now, key, again.socket);
      packets.push(...again.packets);
    }
  }
  return { table: now, packets, heard };
}

function withoutListeners(table: SocketTable, owner: PartId): SocketTable {
  let { listeners } = table;
  for (const [key, who] of table.listeners) if (who === owner) listeners = listeners.without(key);
  return listeners === table.listeners ? table : { ...table, listeners };
}

/** A program has ended: nobody listens any more where it did, and whoever is connected to it gets a reset. */
export function forgetOwner(table: SocketTable, owner: PartId): SocketStep {
  let now = table;
  const packets: Packet[] = [];
  for (const [, key] of table.names.range(`${owner} `, `${owner}!`)) {
    const socket = now.sockets.get(key);
    if (socket === undefined) continue;
    now = withoutSocket(now, key);
    if (socket.protocol === 'tcp')
      packets.push(packetOf(socket, socket.state === 'connecting' ? 'FIN' : 'RST'));
  }
  return { table: withoutListeners(now, owner), packets, heard: [] };
}
