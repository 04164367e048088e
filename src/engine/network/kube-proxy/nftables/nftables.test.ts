import { describe, expect, test } from 'vitest';
import { streamSeed, WordStream, type RandomStream } from '../../../../base/hashing/random-stream.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { PacketHead } from '../../node-kernel/netfilter.ts';
import { traverseNftables } from '../../node-kernel/nftables/traverse.ts';
import { Machine } from './testing/machine.ts';
import { NODE, service, slice } from './testing/objects.ts';
import { type HookEvaluator, tracePacket } from './testing/trace-packet.ts';

const SECOND = 1_000_000;

const newMachine = () => new Machine('ipv4', { clusterCIDR: '10.244.0.0/16' }, NODE);

/** Where 300 connections of one client go, and how many rules the last one met. */
function connect(machine: Machine, random: RandomStream, destination: string) {
  const reached = new Map<string, number>();
  let asked = 0;
  for (let i = 0; i < 300; i += 1) {
    const head: PacketHead = {
      protocol: 'tcp',
      source: '10.244.0.9',
      sourcePort: 30_000 + i,
      destination,
      destinationPort: 80,
    };
    const passage = traverseNftables(
      machine.kernel,
      {
        hook: 'prerouting',
        head,
        mark: 0,
        connection: 'NEW',
        isDestinationTranslated: false,
        from: '',
        to: '',
      },
      { nowUs: 3 * SECOND, chance: () => random.next(), isLocal: () => false },
    );
    machine.kernel = passage.rules;
    const address = passage.destination?.address ?? passage.verdict;
    reached.set(address, (reached.get(address) ?? 0) + 1);
    asked = passage.asked.length;
  }
  return { reached, asked };
}

describe('connections through a Service with two endpoints', () => {
  const random = new WordStream(new Int32Array(streamSeed(1, 'connections')), 0);
  const endpoints = ['10.244.0.1', '10.244.1.1'];

  test('spread about evenly', () => {
    const machine = newMachine();
    machine.observe([service('web', '10.96.0.1'), slice('web', endpoints)]);
    machine.sync(0);
    const { reached } = connect(machine, random, '10.96.0.1');
    expect([...reached.keys()].toSorted()).toEqual(endpoints);
    for (const count of reached.values()) expect(Math.abs(count - 150)).toBeLessThan(40);
  });

  test('all go to one with session affinity', () => {
    const machine = newMachine();
    const sessionAffinity = 'ClientIP';
    machine.observe([service('web', '10.96.0.1', { sessionAffinity }), slice('web', endpoints)]);
    machine.sync(0);
    expect([...connect(machine, random, '10.96.0.1').reached.values()]).toEqual([300]);
  });

  test('meet as many rules among 500 Services as alone', () => {
    const asked = [1, 500].map((count) => {
      const machine = newMachine();
      const names = Array.from({ length: count }, (_, i) => `web-${i}`);
      machine.observe(
        names.flatMap((name, i) => [service(name, `10.96.${i >> 8}.${i & 255}`), slice(name, endpoints)]),
      );
      machine.sync(0);
      return connect(machine, random, `10.96.${(count - 1) >> 8}.${(count - 1) & 255}`).asked;
    });
    expect(asked[1]).toBe(asked[0]);
  });
});

describe('a connection', () => {
  const machine = newMachine();
  const ports = [{ name: 'http', port: 80, nodePort: 30_080, protocol: 'TCP' }];
  const external = { type: 'LoadBalancer', externalTrafficPolicy: 'Local', ports };
  machine.observe([
    service('web', '10.96.0.1', { type: 'NodePort', ports }),
    slice('web', ['10.244.0.1']),
    service('none', '10.96.0.2'),
    service('far', '10.96.0.3', { internalTrafficPolicy: 'Local' }),
    slice('far', ['10.244.1.1']),
    service('lb', '10.96.0.4', { ...external, ports: [{ ...ports[0], nodePort: 30_081 }] }, '203.0.113.7'),
    slice('lb', ['10.244.1.1']),
    service(
      'shut',
      '10.96.0.5',
      { type: 'LoadBalancer', loadBalancerSourceRanges: ['192.0.2.0/24'] },
      '203.0.113.8',
    ),
    slice('shut', ['10.244.1.1']),
  ]);
  machine.sync(0, '', ['10.96.0.0/16']);
  const [pod, node, outside] = ['10.244.0.9', '10.0.0.1', '198.51.100.1'];

  test.each([
    ['of a Pod reaches an endpoint', pod, '10.96.0.1', 80, '10.244.0.1:8080'],
    [
      'of an endpoint to itself gets the address of the node',
      '10.244.0.1',
      '10.96.0.1',
      80,
      '10.244.0.1:8080 masqueraded',
    ],
    ['of the node gets an address that is answered', node, '10.96.0.1', 80, '10.244.0.1:8080 masqueraded'],
    ['from outside comes in by a node port', outside, node, 30_080, '10.244.0.1:8080 masqueraded'],
    ['to a Service without endpoints is refused', pod, '10.96.0.2', 80, 'reject'],
    ['to a Service with none on this node vanishes when its policy says so', pod, '10.96.0.3', 80, 'drop'],
    ['to a port that no Service has is refused', pod, '10.96.0.1', 81, 'reject'],
    ['to an address that no Service has vanishes', pod, '10.96.0.99', 80, 'drop'],
    ['from outside to a balancer vanishes on a node without endpoints', outside, '203.0.113.7', 80, 'drop'],
    ['of a Pod to a balancer reaches every endpoint', pod, '203.0.113.7', 80, '10.244.1.1:8080'],
    ['from a source that a balancer lets in', '192.0.2.1', '203.0.113.8', 80, '10.244.1.1:8080 masqueraded'],
    ['from another source vanishes', outside, '203.0.113.8', 80, 'drop'],
    ['to anybody else goes its way', pod, '198.51.100.1', 443, '198.51.100.1:443'],
  ])('%s', (_, source, destination, port, becomes) => {
    const isLocal = (address: string) => NODE.interfaceAddresses.includes(address);
    const around = { nowUs: 0, chance: () => 0, isLocal };
    const ask: HookEvaluator = (packet) => traverseNftables(machine.kernel, packet, around);
    expect(tracePacket(ask, isLocal, source, destination, port)).toBe(becomes);
  });
});

describe('a sync', () => {
  test('of one change writes only that, and deletes what it emptied a second later', () => {
    const machine = newMachine();
    const web = service('web', '10.96.0.1');
    machine.observe([web, slice('web', ['10.244.0.1'])]);
    machine.sync(0);
    machine.observe([web, slice('web', ['10.244.1.1'])]);
    machine.sync(SECOND);
    const chain = 'service-Y6QD5CCT-ns/web/tcp/http';
    expect(machine.written).toEqual([
      [
        `add chain ip kube-proxy ${chain}`,
        `flush chain ip kube-proxy ${chain}`,
        `add rule ip kube-proxy ${chain} meta l4proto tcp dnat ip addr . port to numgen random mod 1 map { 0 : 10.244.1.1 . 8080 }`,
        'delete element ip kube-proxy hairpin-connections { 10.244.0.1 . 10.244.0.1 . tcp . 8080 }',
      ],
    ]);
    machine.observe([]);
    machine.sync(2 * SECOND);
    expect(machine.list(0)).toContain(`chain ${chain} {`);
    machine.sync(4 * SECOND);
    expect(machine.written[0]).toEqual([`delete chain ip kube-proxy ${chain}`]);
    expect(machine.list(0).join('\n')).not.toContain('ns/web');
  });
});

/** A handful of Services that share Pods and outside addresses, each there or not. */
function someObjects(random: RandomStream): readonly KubeObject[] {
  const names = ['api', 'db', 'web', 'zoo'].filter(() => random.next() < 0.75);
  const spec = () =>
    random.pick<object>([
      {},
      { sessionAffinity: 'ClientIP' },
      { internalTrafficPolicy: 'Local' },
      { externalIPs: [random.pick(['192.0.2.1', '192.0.2.2'])], externalTrafficPolicy: 'Local' },
      { externalIPs: ['192.0.2.1'] },
    ]);
  const pods = ['10.244.0.1', '10.244.0.2', '10.244.1.1'];
  return names.flatMap((name) => [
    service(name, `10.96.0.${name.length}${name.charCodeAt(0) % 10}`, spec()),
    slice(
      name,
      pods.filter(() => random.next() < 0.5),
    ),
  ]);
}

/** Chains that are empty may wait for their deletion; and a verdict that stays keeps the name of the Service that first wanted it. */
const lasting = (lines: readonly string[]): string =>
  lines
    .join('\n')
    .replaceAll(/chain \S*\/\S* \{\n\}\n/gu, '')
    .replaceAll(/ comment "ns[^"]*"/gu, '');

test('whatever changes, what is written bit by bit is what a new kube-proxy writes at once', () => {
  const random = new WordStream(new Int32Array(streamSeed(3, 'changes')), 0);
  const old = newMachine();
  for (let round = 1; round <= 40; round += 1) {
    const objects = someObjects(random);
    const nowUs = round * random.pick([SECOND / 2, SECOND]);
    old.observe(objects);
    old.sync(nowUs);
    const fresh = newMachine();
    fresh.observe(objects);
    fresh.sync(nowUs);
    expect(lasting(old.list(nowUs))).toBe(lasting(fresh.list(nowUs)));
    // One that begins where another has left off clears up behind it.
    const successor = newMachine();
    successor.kernel = old.kernel;
    const next = someObjects(random);
    successor.observe(next);
    successor.sync(nowUs);
    const other = newMachine();
    other.observe(next);
    other.sync(nowUs);
    expect(lasting(successor.list(nowUs))).toBe(lasting(other.list(nowUs)));
  }
});
