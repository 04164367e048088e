import { describe, expect, test } from 'vitest';
import type { IpvsMessage, IpvsRequest } from '../../../wires/ipvs.ts';
import type { PacketAtHook, PacketHead } from '../netfilter.ts';
import { isInSet } from './ip-sets.ts';
import { answerIpvs } from './requests.ts';
import { type Ipvs, NO_IPVS } from './servers.ts';
import { endConnection, traverseIpvs } from './traverse.ts';

const WEB = { protocol: 'tcp', address: '10.96.0.1', port: 80 } as const;
const SECOND = 1_000_000;

function load(requests: readonly IpvsRequest[], from = NO_IPVS): Ipvs {
  let ipvs = from;
  for (const request of requests) {
    const done = answerIpvs(ipvs, request);
    expect(done.answer).toEqual({ ok: true, lines: [] });
    ({ ipvs } = done);
  }
  return ipvs;
}

function linesOf(ipvs: Ipvs, request: IpvsRequest): readonly string[] {
  const { answer } = answerIpvs(ipvs, request);
  return answer.ok ? answer.lines : [answer.message];
}

const dest = (verb: 'new-dest' | 'set-dest' | 'del-dest', last: number, weight = 1): IpvsRequest => ({
  kind: 'ipvs',
  verb,
  service: WEB,
  server: { address: `10.244.0.${last}`, port: 8080, weight },
});

const web = (scheduler = 'rr', persistenceInSeconds = 0): readonly IpvsRequest[] => [
  { kind: 'ipvs', verb: 'new-service', service: { ...WEB, scheduler, persistenceInSeconds } },
  dest('new-dest', 3),
  dest('new-dest', 2),
  dest('new-dest', 1),
];

const head = (source = '10.244.0.9', destination: string = WEB.address): PacketHead => ({
  protocol: 'tcp',
  source,
  sourcePort: 40_000,
  destination,
  destinationPort: 80,
});

function packet(change: Partial<PacketAtHook> = {}): PacketAtHook {
  const still = { mark: 0, connection: 'NEW', isDestinationTranslated: false, from: '', to: '' } as const;
  return { hook: 'input', head: head(), ...still, ...change };
}

/** The last parts of the addresses that one connection after another is sent to. */
function targets(from: Ipvs, count: number, nowUs = 0, source?: string): readonly [Ipvs, string] {
  let ipvs = from;
  let reached = '';
  for (let i = 0; i < count; i += 1) {
    const around = { nowUs, chance: () => 0, isLocal: () => true };
    const passage = traverseIpvs(ipvs, packet({ head: head(source) }), around);
    ipvs = passage.rules;
    reached += passage.destination?.address.slice(-1) ?? passage.verdict;
  }
  return [ipvs, reached];
}

describe('a virtual server', () => {
  test('is listed as ipvsadm does', () => {
    const [ipvs] = targets(load(web('rr', 10_800)), 1);
    expect(linesOf(ipvs, { kind: 'ipvs', verb: 'list' })).toEqual([
      'IP Virtual Server version 1.2.1 (size=4096)',
      'Prot LocalAddress:Port Scheduler Flags',
      '  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn',
      'TCP  10.96.0.1:80 rr persistent 10800',
      '  -> 10.244.0.1:8080              Masq    1      1          0',
      '  -> 10.244.0.2:8080              Masq    1      0          0',
      '  -> 10.244.0.3:8080              Masq    1      0          0',
    ]);
  });

  test('takes turns, whoever comes and goes', () => {
    const [once, first] = targets(load(web()), 4);
    expect(first).toBe('1231');
    const [twice, second] = targets(load([dest('del-dest', 1)], once), 3);
    expect(second).toBe('232');
    const [thrice, third] = targets(load([dest('new-dest', 4)], twice), 3);
    expect(third).toBe('342');
    expect(targets(load([dest('set-dest', 4, 0)], thrice), 3)[1]).toBe('323');
  });

  test('of scheduler lc takes the server with the fewest connections', () => {
    const [busy, reached] = targets(load(web('lc')), 4);
    expect(reached).toBe('1231');
    const freed = endConnection(busy, head(), { address: '10.244.0.3', port: 8080 });
    expect(targets(freed, 2)[1]).toBe('32');
  });

  test('keeps a client at its server as long as it is said to', () => {
    const [first, reached] = targets(load(web('rr', 60)), 3, 0, '10.244.0.7');
    expect(reached).toBe('111');
    const [second, other] = targets(first, 2, 30 * SECOND, '10.244.0.8');
    expect(other).toBe('22');
    const [third, again] = targets(second, 1, 59 * SECOND, '10.244.0.7');
    expect(again).toBe('1');
    expect(targets(third, 1, 118 * SECOND, '10.244.0.7')[1]).toBe('1');
    expect(targets(third, 1, 119 * SECOND, '10.244.0.7')[1]).toBe('3');
    expect(targets(load([dest('set-dest', 1, 0)], third), 1, 60 * SECOND, '10.244.0.7')[1]).toBe('3');
  });

  test('without a server refuses; what is meant for others passes', () => {
    const bare = load(web().slice(0, 1));
    const around = { nowUs: 0, chance: () => 0, isLocal: () => true };
    expect(traverseIpvs(bare, packet(), around)).toMatchObject({ verdict: 'reject', destination: null });
    const ipvs = load(web());
    for (const other of [
      packet({ head: head('10.244.0.9', '10.96.0.2') }),
      packet({ connection: 'ESTABLISHED' }),
      packet({ hook: 'postrouting' }),
    ])
      expect(traverseIpvs(ipvs, other, around)).toMatchObject({ verdict: 'accept', asked: [], rules: ipvs });
    expect(traverseIpvs(ipvs, packet(), around).asked).toHaveLength(1);
  });

  test.each<readonly [string, IpvsRequest]>([
    ['Service already exists', web()[0] as IpvsRequest],
    ['Destination already exists', dest('new-dest', 1)],
    ['No such destination', dest('set-dest', 9)],
    ['No such service', { kind: 'ipvs', verb: 'del-service', service: { ...WEB, port: 81 } }],
    ['Scheduler or persistence engine not found: magic', web('magic')[0] as IpvsRequest],
    [
      'The set with the given name does not exist: X',
      { kind: 'ipset', verb: 'add', name: 'X', entry: '10.0.0.1' },
    ],
    [
      'Device "kube-ipvs0" does not exist.',
      { kind: 'link', verb: 'add-address', device: 'kube-ipvs0', address: '10.0.0.1' },
    ],
  ])('%s', (message, request) => {
    const ipvs = load(web());
    expect(answerIpvs(ipvs, request)).toEqual({ ipvs, answer: { ok: false, message } });
  });
});

test('messages that come together are carried out up to the first that is refused', () => {
  const [create, first, second] = web();
  const messages = [create, first, first, second] as IpvsMessage[];
  const { ipvs, answer } = answerIpvs(NO_IPVS, { kind: 'batch', messages });
  expect(answer).toEqual({ ok: false, message: 'Destination already exists' });
  expect(targets(ipvs, 2)[1]).toBe('33');
});

test('ipsets hold addresses, ports and ranges together', () => {
  const ipvs = load([
    { kind: 'ipset', verb: 'create', set: { name: 'A', type: 'hash:ip,port', family: 'inet' } },
    { kind: 'ipset', verb: 'create', set: { name: 'B', type: 'hash:ip,port,net', family: 'inet' } },
    { kind: 'ipset', verb: 'create', set: { name: 'C', type: 'bitmap:port', family: 'inet' } },
    { kind: 'ipset', verb: 'add', name: 'A', entry: '10.96.0.1,tcp:80' },
    { kind: 'ipset', verb: 'add', name: 'B', entry: '10.96.0.1,tcp:80,10.244.0.0/16' },
    { kind: 'ipset', verb: 'add', name: 'B', entry: '10.96.0.1,tcp:80,192.0.2.0/24' },
    { kind: 'ipset', verb: 'add', name: 'C', entry: '80' },
  ]);
  const asked = (name: string, sides: readonly ('src' | 'dst')[], from: string) =>
    isInSet(ipvs.sets, name, sides, head(from));
  expect(asked('A', ['dst', 'dst'], '10.244.0.9')).toBe(true);
  expect(asked('A', ['src', 'dst'], '10.244.0.9')).toBe(false);
  expect(asked('B', ['dst', 'dst', 'src'], '192.0.2.7')).toBe(true);
  expect(asked('B', ['dst', 'dst', 'src'], '198.51.100.1')).toBe(false);
  expect(asked('C', ['dst'], '10.244.0.9')).toBe(true);
  expect(linesOf(ipvs, { kind: 'ipset', verb: 'save' })).toContain('add B 10.96.0.1,tcp:80,192.0.2.0/24');
  expect(linesOf(ipvs, { kind: 'ipset', verb: 'add', name: 'A', entry: '10.96.0.1' })[0]).toBe(
    'Syntax error: 10.96.0.1 is no entry of a hash:ip,port set',
  );
});
