import { describe, expect, test } from 'vitest';
import type { Simulator } from '../../sim/simulator.ts';
import { runUntil, scriptedPart, testSimulator } from '../../sim/testing/harness.ts';
import type { Delivery, Part } from '../../sim/part.ts';
import { POD_LINK, type RuleRequest } from '../../wires/netlink.ts';
import type { Packet } from '../../wires/packet.ts';
import type { SocketEvent, Syscall } from '../../wires/syscall.ts';
import { createNodeKernel } from './node-kernel.ts';
import type { NodeKernelState } from './types.ts';

/** A Service 10.96.0.9:80 with a Pod on each node behind it, as kube-proxy writes it. */
const RULES = `*nat
:KUBE-SERVICES - [0:0]
:KUBE-SVC-A - [0:0]
:KUBE-SEP-1 - [0:0]
:KUBE-SEP-2 - [0:0]
:KUBE-POSTROUTING - [0:0]
:KUBE-MARK-MASQ - [0:0]
-A PREROUTING -j KUBE-SERVICES
-A OUTPUT -j KUBE-SERVICES
-A POSTROUTING -j KUBE-POSTROUTING
-A KUBE-MARK-MASQ -j MARK --or-mark 0x4000
-A KUBE-POSTROUTING -m mark ! --mark 0x4000/0x4000 -j RETURN
-A KUBE-POSTROUTING -j MASQUERADE
-A KUBE-SERVICES -m tcp -p tcp -d 10.96.0.9/32 --dport 80 -j KUBE-SVC-A
-A KUBE-SVC-A -m statistic --mode random --probability 0.5 -j KUBE-SEP-1
-A KUBE-SVC-A -j KUBE-SEP-2
-A KUBE-SEP-1 -s 10.244.1.5/32 -j KUBE-MARK-MASQ
-A KUBE-SEP-1 -m tcp -p tcp -j DNAT --to-destination 10.244.1.5:8080
-A KUBE-SEP-2 -s 10.244.2.5/32 -j KUBE-MARK-MASQ
-A KUBE-SEP-2 -m tcp -p tcp -j DNAT --to-destination 10.244.2.5:8080
COMMIT`.split('\n');

const SERVICE = { address: '10.96.0.9', port: 80 };
const say = (verb: string) => ({ verb, label: '/', body: verb });

/** Answers every word with its own name and who it thinks has asked. */
function server(id: string, node: string, address: string): Part {
  const part = scriptedPart(id, (delivery, context) => {
    if (delivery.kind !== 'message' || (delivery.body as SocketEvent).event !== 'data') return;
    const event = delivery.body as Extract<SocketEvent, { event: 'data' }>;
    const body: Syscall = {
      call: 'send',
      socket: event.socket,
      payload: say(`${id} ${event.from.address}`),
      ends: false,
    };
    context.send({
      to: node,
      wire: 'syscall',
      verb: 'send',
      label: '',
      body,
      role: 'event',
      exchange: delivery.exchange,
    });
  });
  return {
    ...part,
    start: (_disk: unknown, context) => {
      const body: Syscall = { call: 'listen', protocol: 'tcp', address, port: 8080 };
      context.send({ to: node, wire: 'syscall', verb: 'listen', label: '', body, role: 'event' });
      context.stir(node, `${POD_LINK}/${address}`, `ADD default/${id} ${address}`);
      context.stir('kernel/a', `${POD_LINK}/client`, 'ADD default/client 10.244.1.7');
      return [];
    },
  } as Part as Part<unknown>;
}

const ROUTES: Readonly<Record<string, string>> = {
  '10.244.1': 'kernel/a',
  '10.244.2': 'kernel/b',
  '192.0.2': '',
};
const routeTo = (address: string) =>
  address === '192.0.2.1'
    ? 'kernel/a'
    : address === '192.0.2.2'
      ? 'kernel/b'
      : ROUTES[address.slice(0, address.lastIndexOf('.'))];

function rig() {
  const nodes = [
    createNodeKernel({ id: 'kernel/a', machine: 'a', address: '192.0.2.1', routeTo }),
    createNodeKernel({ id: 'kernel/b', machine: 'b', address: '192.0.2.2', routeTo }),
  ] as readonly unknown[] as readonly Part[];
  const parts = [
    ...nodes,
    server('web-1', 'kernel/a', '10.244.1.5'),
    server('web-2', 'kernel/b', '10.244.2.5'),
    scriptedPart('client') as Part as Part<unknown>,
  ];
  const simulator = testSimulator(parts);
  runUntil(simulator, 1_000);
  const deliver = (to: string, wire: 'syscall' | 'netlink', body: Syscall | RuleRequest, from = 'client') => {
    simulator.dispatch(
      simulator.indexOf(to),
      { kind: 'message', from, wire, verb: '', body, exchange: 0, hop: simulator.trace.length },
      simulator.trace.length,
      false,
    );
  };
  const heard = () =>
    (simulator.states[4] as readonly Delivery[]).flatMap((d) =>
      d.kind === 'message' && d.wire === 'syscall' ? [d.body as SocketEvent] : [],
    );
  const ask = (socket: string, to = SERVICE, address = '10.244.1.7', timeoutInUs?: number) => {
    const call: Syscall = { call: 'connect', socket, protocol: 'tcp', address, to, payload: say('GET') };
    deliver('kernel/a', 'syscall', timeoutInUs === undefined ? call : { ...call, timeoutInUs });
    runUntil(simulator, simulator.nowUs + 5_000);
  };
  return { simulator, deliver, heard, ask };
}

const write = ({ deliver }: ReturnType<typeof rig>) => {
  for (const node of ['kernel/a', 'kernel/b'])
    deliver(node, 'netlink', { kind: 'iptables-restore', family: 'ipv4', lines: RULES });
};
const stateOf = (simulator: Simulator, part: number) => simulator.states[part] as NodeKernelState;
const answersOf = (events: readonly SocketEvent[]) =>
  events.flatMap((event) =>
    event.event === 'data' ? [event.payload.verb] : [event.event === 'failed' ? event.why : 'closed'],
  );

describe('the way of a connection through the kernels of two nodes', () => {
  test('from Pod to Pod by address, with a handshake between the nodes', () => {
    const { simulator, heard, ask } = rig();
    ask('s1', { address: '10.244.2.5', port: 8080 });
    expect(answersOf(heard())).toEqual(['web-2 10.244.1.7']);
    const packets = simulator.trace
      .events()
      .flatMap((event) =>
        event.kind === 'hop' && event.wire === 'packet' ? [`${event.from} ${event.verb}`] : [],
      );
    expect(packets).toEqual([
      'kernel/a SYN',
      'kernel/b SYN-ACK',
      'kernel/a GET',
      'kernel/b web-2 10.244.1.7',
    ]);
  });

  test('to a Service: the rules choose a Pod for each connection, and its later words go the same way', () => {
    const world = rig();
    write(world);
    for (let i = 0; i < 100; i += 1) world.ask(`s${i}`);
    const counts = new Map<string, number>();
    for (const answer of answersOf(world.heard())) counts.set(answer, (counts.get(answer) ?? 0) + 1);
    expect([...counts.keys()].sort()).toEqual(['web-1 10.244.1.7', 'web-2 10.244.1.7']);
    expect(Math.min(...counts.values())).toBeGreaterThan(35);
    const first = answersOf(world.heard())[0];
    for (let i = 0; i < 5; i += 1)
      world.deliver('kernel/a', 'syscall', { call: 'send', socket: 's0', payload: say('GET'), ends: false });
    runUntil(world.simulator, world.simulator.nowUs + 5_000);
    expect(answersOf(world.heard()).slice(-5)).toEqual(Array(5).fill(first));
  });

  test('a packet says what it was before, and which rules made it so', () => {
    const world = rig();
    write(world);
    for (let i = 0; i < 8; i += 1) world.ask(`s${i}`);
    const { trace } = world.simulator;
    const syn = trace.events().find((event) => event.kind === 'hop' && event.verb === 'SYN');
    const { destination, translation } = trace.payloadOf(syn?.id ?? 0) as Packet;
    expect([destination.address, translation?.destination]).toEqual(['10.244.2.5', SERVICE]);
    expect(translation?.matched).toContainEqual(expect.stringContaining('--to-destination 10.244.2.5:8080'));
    expect(translation?.drawn[0]).toBeGreaterThan(0.5);
  });

  test('a Pod that reaches itself through its Service sees the bridge as its client', () => {
    const world = rig();
    write(world);
    for (let i = 0; i < 20; i += 1) world.ask(`s${i}`, SERVICE, '10.244.1.5');
    expect(new Set(answersOf(world.heard()))).toEqual(new Set(['web-1 10.244.1.1', 'web-2 10.244.1.5']));
  });

  test('refused where nobody listens, given up where nobody is, reset when the server ends', () => {
    const world = rig();
    world.ask('closed', { address: '10.244.2.5', port: 81 });
    world.ask('nobody', { address: '10.96.7.7', port: 80 }, '10.244.1.7', 2_000_000);
    runUntil(world.simulator, world.simulator.nowUs + 3_000_000);
    world.ask('open', { address: '10.244.2.5', port: 8080 });
    world.simulator.inject({ kind: 'fault', fault: { kind: 'crash', part: 'web-2' } });
    runUntil(world.simulator, world.simulator.nowUs + 5_000);
    expect(answersOf(world.heard())).toEqual(['ECONNREFUSED', 'ETIMEDOUT', 'web-2 10.244.1.7', 'ECONNRESET']);
    expect(stateOf(world.simulator, 0).sockets.sockets.size).toBe(0);
    expect(stateOf(world.simulator, 1).sockets.sockets.size).toBe(0);
  });
});
