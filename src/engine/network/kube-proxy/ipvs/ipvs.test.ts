import { describe, expect, test } from 'vitest';
import { type RandomStream, streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { PacketHead } from '../../node-kernel/netfilter.ts';
import { traverseWithSets } from '../../node-kernel/iptables/traverse.ts';
import { isInSet } from '../../node-kernel/ipvs/ip-sets.ts';
import { addressesOf } from '../../node-kernel/ipvs/requests.ts';
import { endConnection, traverseIpvs } from '../../node-kernel/ipvs/traverse.ts';
import { NODE, service, slice } from '../nftables/testing/objects.ts';
import { type HookEvaluator, tracePacket } from '../nftables/testing/trace-packet.ts';
import { Machine } from './testing/machine.ts';

const SECOND = 1_000_000;

const newMachine = () => new Machine('ipv4', { clusterCIDR: '10.244.0.0/16' }, NODE);

const HEAD: PacketHead = {
  protocol: 'tcp',
  source: '10.244.0.9',
  sourcePort: 40_000,
  destination: '10.96.0.1',
  destinationPort: 80,
};

function connect(machine: Machine): string | undefined {
  const { rules, destination } = traverseIpvs(
    machine.ipvs,
    {
      hook: 'input',
      head: HEAD,
      mark: 0,
      connection: 'NEW',
      isDestinationTranslated: false,
      from: '',
      to: '',
    },
    { nowUs: 0, chance: () => 0, isLocal: () => true },
  );
  machine.ipvs = rules;
  return destination?.address;
}

describe('a Service', () => {
  test('becomes a virtual server at an address of the node', () => {
    const machine = newMachine();
    const sessionAffinity = 'ClientIP';
    machine.observe([
      service('web', '10.96.0.1', { sessionAffinity }),
      slice('web', ['10.244.0.1', '10.244.1.1']),
    ]);
    machine.sync(0);
    expect(machine.list()).toEqual([
      'TCP  10.96.0.1:80 rr persistent 10800',
      '  -> 10.244.1.1:8080              Masq    1      0          0',
      '  -> 10.244.0.1:8080              Masq    1      0          0',
      'inet 10.96.0.1/32 scope global kube-ipvs0',
      'add KUBE-CLUSTER-IP 10.96.0.1,tcp:80',
      'add KUBE-IPVS-IPS 10.96.0.1',
      'add KUBE-LOOP-BACK 10.244.0.1,tcp:8080,10.244.0.1',
    ]);
    expect(machine.restored.filter((line) => /KUBE-(SERVICES|LOOP)/u.test(line))).toEqual([
      ':KUBE-SERVICES - [0:0]',
      '-A KUBE-SERVICES -s 127.0.0.0/8 -j RETURN',
      '-A KUBE-POSTROUTING -m comment --comment "Kubernetes endpoints dst ip:port, source ip for solving hairpin purpose" -m set --match-set KUBE-LOOP-BACK dst,dst,src -j MASQUERADE',
      '-A KUBE-SERVICES -m comment --comment "Kubernetes service cluster ip + port for masquerade purpose" -m set --match-set KUBE-CLUSTER-IP dst,dst ! -s 10.244.0.0/16 -j KUBE-MARK-MASQ',
      '-A KUBE-SERVICES -m addrtype --dst-type LOCAL -j KUBE-NODE-PORT',
      '-A KUBE-SERVICES -m set --match-set KUBE-CLUSTER-IP dst,dst -j ACCEPT',
    ]);
  });

  test('of type LoadBalancer has one for each address and node port, and only allowed sources', () => {
    const machine = newMachine();
    const spec = {
      type: 'LoadBalancer',
      externalTrafficPolicy: 'Local',
      healthCheckNodePort: 31_000,
      loadBalancerSourceRanges: ['192.0.2.0/24'],
      ports: [{ name: 'http', port: 80, nodePort: 30_080, protocol: 'TCP' }],
    };
    machine.observe([
      service('web', '10.96.0.1', spec, '203.0.113.7'),
      slice('web', ['10.244.0.1', '10.244.1.1']),
    ]);
    machine.sync(0);
    const server = (ip: string) => `  -> ${ip}:8080              Masq    1      0          0`;
    expect(machine.list()).toEqual([
      'TCP  10.0.0.1:30080 rr',
      server('10.244.0.1'),
      'TCP  10.96.0.1:80 rr',
      server('10.244.1.1'),
      server('10.244.0.1'),
      'TCP  203.0.113.7:80 rr',
      server('10.244.0.1'),
      'inet 10.96.0.1/32 scope global kube-ipvs0',
      'inet 203.0.113.7/32 scope global kube-ipvs0',
      'add KUBE-CLUSTER-IP 10.96.0.1,tcp:80',
      'add KUBE-HEALTH-CHECK-NODE-PORT 31000',
      'add KUBE-IPVS-IPS 10.96.0.1',
      'add KUBE-IPVS-IPS 203.0.113.7',
      'add KUBE-LOAD-BALANCER 203.0.113.7,tcp:80',
      'add KUBE-LOAD-BALANCER-FW 203.0.113.7,tcp:80',
      'add KUBE-LOAD-BALANCER-LOCAL 203.0.113.7,tcp:80',
      'add KUBE-LOAD-BALANCER-SOURCE-CIDR 203.0.113.7,tcp:80,192.0.2.0/24',
      'add KUBE-LOOP-BACK 10.244.0.1,tcp:8080,10.244.0.1',
      'add KUBE-NODE-PORT-LOCAL-TCP 30080',
      'add KUBE-NODE-PORT-TCP 30080',
    ]);
    expect(machine.restored).toContain(
      '-A KUBE-IPVS-OUT-FILTER -s 203.0.113.7 -m ipvs --vaddr 203.0.113.7 --vproto tcp --vport 80 -j DROP',
    );
  });
});

/** Rules of iptables come first, then IPVS looks whether the packet is for one of its virtual servers. */
function askKernel(machine: Machine, isLocal: (address: string) => boolean): HookEvaluator {
  const around = { nowUs: 0, chance: () => 0, isLocal };
  return (packet) => {
    const filtered = traverseWithSets(machine.iptables, packet, around, (name, sides, head) =>
      isInSet(machine.ipvs.sets, name, sides, head),
    );
    if (filtered.verdict !== 'accept') return filtered;
    const { verdict, destination } = traverseIpvs(machine.ipvs, packet, around);
    return { ...filtered, verdict, destination };
  };
}

describe('a connection', () => {
  const machine = newMachine();
  const ports = [{ name: 'http', port: 80, nodePort: 30_080, protocol: 'TCP' }];
  machine.observe([
    service('web', '10.96.0.1', { type: 'NodePort', ports }),
    slice('web', ['10.244.0.1']),
    service('none', '10.96.0.2'),
    service(
      'shut',
      '10.96.0.5',
      { type: 'LoadBalancer', loadBalancerSourceRanges: ['192.0.2.0/24'] },
      '203.0.113.8',
    ),
    slice('shut', ['10.244.1.1']),
  ]);
  machine.sync(0);
  const bound = addressesOf(machine.ipvs, 'kube-ipvs0');
  const isLocal = (address: string) => NODE.interfaceAddresses.includes(address) || bound.includes(address);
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
    ['to a port that no Service has is refused', pod, '10.96.0.1', 81, 'reject'],
    ['from a source that a balancer lets in', '192.0.2.1', '203.0.113.8', 80, '10.244.1.1:8080 masqueraded'],
    ['from another source vanishes', outside, '203.0.113.8', 80, 'drop'],
    ['to anybody else goes its way', pod, '198.51.100.1', 443, '198.51.100.1:443'],
  ])('%s', (_, source, destination, port, becomes) => {
    expect(tracePacket(askKernel(machine, isLocal), isLocal, source, destination, port)).toBe(becomes);
  });
});

test('an endpoint that goes keeps its connections and gets no new ones', () => {
  const machine = newMachine();
  const web = service('web', '10.96.0.1');
  machine.observe([web, slice('web', ['10.244.0.1', '10.244.1.1'])]);
  machine.sync(0);
  expect([connect(machine), connect(machine)]).toEqual(['10.244.1.1', '10.244.0.1']);
  machine.observe([web, slice('web', ['10.244.1.1'])]);
  machine.sync(SECOND);
  const left = (weight: number, connections: number) =>
    `  -> 10.244.0.1:8080              Masq    ${weight}      ${connections}          0`;
  expect(machine.list()).toContain(left(0, 1));
  expect([connect(machine), connect(machine)]).toEqual(['10.244.1.1', '10.244.1.1']);
  machine.sync(61 * SECOND);
  expect(machine.list()).toContain(left(0, 1));
  machine.ipvs = endConnection(machine.ipvs, HEAD, { address: '10.244.0.1', port: 8080 });
  machine.sync(100 * SECOND);
  expect(machine.list()).toContain(left(0, 0));
  machine.sync(121 * SECOND);
  expect(machine.list().join()).not.toContain('10.244.0.1:8080');
  // Back again before its last connection was over, it begins anew.
  machine.observe([web, slice('web', [])]);
  machine.sync(122 * SECOND);
  machine.observe([web, slice('web', ['10.244.1.1'])]);
  machine.sync(123 * SECOND);
  expect(machine.list()).toContain('  -> 10.244.1.1:8080              Masq    1      0          0');
});

test('a change asks the kernel for that change alone', () => {
  const machine = newMachine();
  const others = Array.from({ length: 50 }, (_, i) => service(`other-${i}`, `10.96.1.${i}`));
  machine.observe([...others, service('web', '10.96.0.1')]);
  machine.sync(0);
  machine.observe([...others, service('web', '10.96.0.1'), slice('web', ['10.244.1.1'])]);
  machine.sync(SECOND);
  const server = { address: '10.244.1.1', port: 8080, weight: 1 };
  const web = { protocol: 'tcp', address: '10.96.0.1', port: 80 };
  expect(machine.asked).toEqual([
    { kind: 'batch', messages: [{ kind: 'ipvs', verb: 'new-dest', service: web, server }] },
  ]);
});

/** A handful of Services that share Pods and outside addresses, each there or not. */
function someObjects(random: RandomStream): readonly KubeObject[] {
  const names = ['api', 'db', 'web', 'zoo'].filter(() => random.next() < 0.75);
  const pods = ['10.244.0.1', '10.244.0.2', '10.244.1.1'];
  return names.flatMap((name, i) => {
    const protocol = random.pick(['TCP', 'UDP']);
    const ports = [{ name: 'http', port: 80, nodePort: 30_080 + i, protocol }];
    const spec = random.pick<object>([
      {},
      { sessionAffinity: 'ClientIP' },
      { internalTrafficPolicy: 'Local' },
      { externalIPs: ['192.0.2.1'], externalTrafficPolicy: 'Local' },
      { type: 'NodePort' },
      { type: 'LoadBalancer', loadBalancerSourceRanges: ['192.0.2.0/24'] },
    ]);
    const ip = `10.96.0.${name.length}${name.charCodeAt(0) % 10}`;
    const vip = 'loadBalancerSourceRanges' in spec ? '203.0.113.7' : undefined;
    const chosen = pods.filter(() => random.next() < 0.5);
    return [service(name, ip, { ports, ...spec }, vip), slice(name, chosen, protocol)];
  });
}

/** In which order real servers came does not matter, but whose they are. */
function unordered(lines: readonly string[]): readonly string[] {
  let service = '';
  return lines
    .map((line) => {
      if (line.startsWith('  ->')) return service + line;
      service = line;
      return line;
    })
    .toSorted();
}

test('whatever changes, what is written bit by bit is what a new kube-proxy writes at once', () => {
  const random = new WordStream(new Int32Array(streamSeed(5, 'ipvs')), 0);
  const old = newMachine();
  for (let round = 1; round <= 25; round += 1) {
    const objects = someObjects(random);
    old.observe(objects);
    old.sync(round * SECOND);
    const fresh = newMachine();
    fresh.observe(objects);
    fresh.sync(round * SECOND);
    expect(unordered(old.list())).toEqual(unordered(fresh.list()));
    expect(old.restored).toEqual(fresh.restored);
    const successor = newMachine();
    successor.ipvs = old.ipvs;
    const next = someObjects(random);
    successor.observe(next);
    successor.sync(round * SECOND);
    const other = newMachine();
    other.observe(next);
    other.sync(round * SECOND);
    expect(unordered(successor.list())).toEqual(unordered(other.list()));
  }
});
