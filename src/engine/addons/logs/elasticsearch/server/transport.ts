/** Connections between members, which stay open. A connection that breaks says at once that the other one has gone. */
import { CONNECTED, type SocketEvent, type Syscall } from '../../../../wires/syscall.ts';
import {
  type TransportResponse,
  type TransportRequest,
  type Message,
  type Problem,
  TRANSPORT_PORT,
} from './messages.ts';
import { problemOf } from './problem.ts';
import type { Dispatch } from './dispatch.ts';
import type { Peer, ReplyTo, Continuation } from './types.ts';

const SOCKET = 'member/';
export const CALL_TIMEOUT_TIMER = 'call/';

const NEW_PEER: Peer = { isOpen: false, waiting: [], name: '' };

export const GONE: Problem = problemOf(503, 'node_disconnected_exception', 'disconnected');

function sendSyscall(
  { options, context }: Dispatch,
  body: Syscall,
  verb: string,
  label: string,
  exchange = 0,
  afterInUs = 0,
): void {
  const { kernel: to } = options.place;
  context.send({ to, wire: 'syscall', verb, label, body, role: 'event', exchange, afterInUs });
}

const labelOf = (message: Message) => (message.says === 'ask' ? message.ask.do : `answer ${message.id}`);

function say(turn: Dispatch, socket: string, message: Message, exchange = 0, afterInUs = 0): void {
  const label = labelOf(message);
  const payload = { verb: message.says, label, body: message };
  sendSyscall(turn, { call: 'send', socket, payload, ends: false }, message.says, label, exchange, afterInUs);
}

/** Asks another member, or this one itself. Whoever does not answer in time is taken to have gone. */
export function sendTransportRequest(
  turn: Dispatch,
  address: string,
  body: TransportRequest,
  then: Continuation,
  timeoutInUs = 0,
): void {
  const { state, options, context } = turn;
  if (address === options.place.address) {
    turn.inbox.push({ ask: body, replyTo: { then } });
    return;
  }
  const id = state.lastCall + 1;
  const message: Message = { says: 'ask', id, ask: body };
  const known = state.peers.get(address);
  const peer = known ?? NEW_PEER;
  if (peer.isOpen) say(turn, SOCKET + address, message);
  const next = peer.isOpen ? peer : { ...peer, waiting: [...peer.waiting, message] };
  if (known === undefined) {
    const to = { address, port: TRANSPORT_PORT };
    const { address: own } = options.place;
    const call: Syscall = {
      call: 'connect',
      socket: SOCKET + address,
      protocol: 'tcp',
      address: own,
      to,
      payload: null,
    };
    sendSyscall(turn, call, 'connect', address);
  }
  if (timeoutInUs > 0) context.timer({ name: `${CALL_TIMEOUT_TIMER}${id}`, afterInUs: timeoutInUs });
  turn.set({
    lastCall: id,
    calls: state.calls.with(id, { address, then }),
    peers: state.peers.with(address, next),
  });
}

export function reply(turn: Dispatch, to: ReplyTo, answer: TransportResponse, afterInUs = 0): void {
  if ('then' in to) turn.inbox.push({ answer, then: to.then });
  else say(turn, to.socket, { says: 'answer', id: to.id, answer }, to.exchange, afterInUs);
}

function finish(turn: Dispatch, id: number, answer: TransportResponse): void {
  const call = turn.state.calls.get(id);
  if (call === undefined) return;
  turn.context.cancel(`${CALL_TIMEOUT_TIMER}${id}`);
  turn.set({ calls: turn.state.calls.without(id) });
  turn.inbox.push({ answer, then: call.then });
}

export function onCallTimeout(turn: Dispatch, id: number): void {
  finish(turn, id, { problem: problemOf(503, 'receive_timeout_transport_exception', 'timed out') });
}

/** All that was asked on a connection is lost with it. */
function lose(turn: Dispatch, address: string): void {
  turn.set({ peers: turn.state.peers.without(address) });
  for (const [id, call] of turn.state.calls)
    if (call.address === address) finish(turn, id, { problem: GONE });
}

/** Closes the connections to members that are no longer in the cluster: what waits for them need not wait on. */
export function disconnect(turn: Dispatch, addresses: readonly string[]): void {
  for (const address of addresses) {
    if (!turn.state.peers.has(address)) continue;
    sendSyscall(turn, { call: 'close', socket: SOCKET + address }, 'close', address);
    lose(turn, address);
  }
}

/** Hears the kernel. Gives the address of a member whose connection broke. */
export function onSocket(turn: Dispatch, event: SocketEvent, exchange: number): string | undefined {
  const { socket } = event;
  const address = socket.startsWith(SOCKET) ? socket.slice(SOCKET.length) : undefined;
  if (event.event !== 'data') {
    if (address !== undefined) lose(turn, address);
    return address;
  }
  const peer = turn.state.peers.get(address ?? '');
  if (event.payload.verb === CONNECTED && address !== undefined) {
    if (peer === undefined) return undefined;
    turn.set({ peers: turn.state.peers.with(address, { ...peer, isOpen: true, waiting: [] }) });
    for (const message of peer.waiting) say(turn, socket, message);
    return undefined;
  }
  const message = event.payload.body as Message | null;
  if (typeof message !== 'object' || message === null || !('says' in message)) return undefined;
  if (message.says === 'answer') finish(turn, message.id, message.answer);
  else turn.inbox.push({ ask: message.ask, replyTo: { socket, exchange, id: message.id } });
  return undefined;
}

/** Of the members that can be reached by name. */
export function addressOfMember({ state }: Dispatch, name: string): string | undefined {
  const members = (state.publication?.state ?? state.applied)?.members;
  return members?.find((member) => member.name === name)?.address;
}

/** Asks the master; false while there is none. */
export function sendToMaster(
  turn: Dispatch,
  task: Extract<TransportRequest, { do: 'task' }>['task'],
  then: Continuation,
): boolean {
  const { leader, applied } = turn.state;
  const address =
    leader === turn.name
      ? turn.options.place.address
      : (applied?.members.find(({ name }) => name === leader)?.address ?? '');
  if (leader === '' || address === '') return false;
  sendTransportRequest(turn, address, { do: 'task', task }, then);
  return true;
}
