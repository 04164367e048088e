/** For tests only: a network with every address on one machine, and fake servers and clients on it. */
import { scriptedPart } from '../../sim/testing/harness.ts';
import type { Context, Part } from '../../sim/part.ts';
import type { SocketEvent, Syscall } from '../../wires/syscall.ts';
import {
  isWebRequest,
  requestPayload,
  responsePayload,
  type WebRequest,
  type WebResponse,
} from '../../wires/web.ts';
import {
  callSocket,
  forgetOwner,
  NO_SOCKETS,
  nextWakeUs,
  receivePacket,
  wakeSockets,
} from '../net/sockets.ts';
import type { NetworkConditions, SocketStep, SocketTable } from '../net/sockets-table.ts';

const NETWORK = 'network';

/** Nothing gets lost on the way; an address that is silent does not answer. */
const lineAt = (nowUs: number): NetworkConditions => ({ nowUs, losesPackets: false });

/** One table has both ends of every connection. Packets to an address of `silent` are lost. */
export function fakeNetwork(silent: ReadonlySet<string> = new Set()): Part<SocketTable> {
  const settle = (first: SocketStep, context: Context): SocketTable => {
    let { table } = first;
    const heard = [...first.heard];
    const packets = [...first.packets];
    for (let packet = packets.shift(); packet !== undefined; packet = packets.shift()) {
      if (silent.has(packet.destination.address)) continue;
      const step = receivePacket(table, packet, lineAt(context.nowUs));
      table = step.table;
      heard.push(...step.heard);
      packets.push(...step.packets);
    }
    for (const { owner, event, flow } of heard)
      context.send({
        to: owner,
        wire: 'syscall',
        verb: event.event,
        label: event.socket,
        body: event,
        role: 'event',
        exchange: flow,
      });
    const dueUs = nextWakeUs(table);
    if (Number.isFinite(dueUs)) context.timer({ name: 'give-up', afterInUs: dueUs - context.nowUs });
    return table;
  };
  return {
    id: NETWORK,
    kind: 'node-kernel',
    sendsPackets: true,
    title: NETWORK,
    machine: '',
    start: () => NO_SOCKETS,
    handle: (table, delivery, context) => {
      if (delivery.kind === 'timer') return settle(wakeSockets(table, lineAt(context.nowUs)), context);
      if (delivery.kind === 'reset') return settle(forgetOwner(table, delivery.peer), context);
      if (delivery.kind !== 'message') return table;
      return settle(
        callSocket(table, delivery.from, delivery.body as Syscall, delivery.hop, lineAt(context.nowUs)),
        context,
      );
    },
    survive: () => undefined,
    viewState: () => {
      throw new Error('the network of a test has no face');
    },
  };
}

const syscall = (context: Context, body: Syscall) =>
  context.send({ to: NETWORK, wire: 'syscall', verb: body.call, label: '', body, role: 'event' });

/** A program at an address and port; what it hears lies in `heard`. */
export function fakeServer(
  address: string,
  port: number,
  answer: (request: WebRequest, atUs: number) => WebResponse | undefined,
): Part {
  const part = scriptedPart(`server/${address}:${port}`, (delivery, context) => {
    if (delivery.kind !== 'message') return;
    const event = delivery.body as SocketEvent;
    if (event.event !== 'data' || !isWebRequest(event.payload.body)) return;
    const response = answer(event.payload.body, context.nowUs);
    if (response === undefined) return;
    const payload = responsePayload(response, event.payload.body.path);
    syscall(context, { call: 'send', socket: event.socket, payload, ends: true });
  });
  return {
    ...part,
    start: (disk, context) => {
      syscall(context, { call: 'listen', protocol: 'tcp', address, port });
      return part.start(disk, context);
    },
  };
}

export interface FakeClientRequest {
  readonly atSeconds: number;
  /** `10.244.1.2:9090` */
  readonly to: string;
  readonly method?: string;
  readonly path: string;
  readonly body?: string;
}

/** Somebody outside who asks, and keeps what was answered in `got`, in the order of `asks`. */
export function fakeClient(asks: readonly FakeClientRequest[], got: (WebResponse | undefined)[]): Part {
  const part = scriptedPart('asker', (delivery, context) => {
    if (delivery.kind === 'timer') {
      const { to: place, method = 'GET', path, body = '' } = asks[Number(delivery.name)] as FakeClientRequest;
      const [address = '', port = ''] = place.split(':');
      const headers = [['Connection', 'close']] as const;
      const payload = requestPayload({ method, host: place, path, headers, body });
      const to = { address, port: Number(port) };
      const own = { socket: delivery.name, protocol: 'tcp', address: '198.51.100.7' } as const;
      syscall(context, { call: 'connect', ...own, to, payload });
      return;
    }
    if (delivery.kind !== 'message') return;
    const event = delivery.body as SocketEvent;
    if (event.event === 'data') got[Number(event.socket)] = event.payload.body as WebResponse;
  });
  return {
    ...part,
    start: (disk, context) => {
      asks.forEach(({ atSeconds }, i) => {
        context.timer({ name: String(i), afterInUs: atSeconds * 1_000_000 });
      });
      return part.start(disk, context);
    },
  };
}
