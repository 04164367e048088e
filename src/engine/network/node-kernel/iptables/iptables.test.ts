import { describe, expect, test } from 'vitest';
import { STREAM_WORDS, streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import type { RuleAnswer } from '../../../wires/netlink.ts';
import type { PacketAtHook, HookEnv } from '../netfilter.ts';
import { answerIptables, createIptables, type Iptables } from './iptables.ts';
import { traverseIptables, traverseWithSets } from './traverse.ts';

const NODE = '10.10.0.10';

function streamOf(name: string): WordStream {
  const words = new Int32Array(STREAM_WORDS);
  words.set(streamSeed(7, name));
  return new WordStream(words, 0);
}

function around(name: string, nowUs = 1_000_000): HookEnv {
  const stream = streamOf(name);
  return {
    nowUs,
    chance: () => stream.next(),
    isLocal: (address) => address === NODE || address.startsWith('127.'),
  };
}

function restore(rules: Iptables, lines: readonly string[]): { rules: Iptables; answer: RuleAnswer } {
  return answerIptables(rules, { kind: 'iptables-restore', family: 'ipv4', lines });
}

function withRules(...lines: readonly string[]): Iptables {
  const { rules, answer } = restore(createIptables(), lines);
  expect(answer).toEqual({ ok: true, lines: [] });
  return rules;
}

function save(rules: Iptables, table: 'nat' | 'filter'): readonly string[] {
  const { answer } = answerIptables(rules, { kind: 'iptables-save', family: 'ipv4', table });
  return answer.ok ? answer.lines : [];
}

function call(rules: Iptables, ...words: readonly string[]): { rules: Iptables; answer: RuleAnswer } {
  return answerIptables(rules, { kind: 'iptables', family: 'ipv4', arguments: words });
}

function packet(hook: PacketAtHook['hook'], source: string, destination: string, port = 80): PacketAtHook {
  return {
    hook,
    head: { protocol: 'tcp', source, sourcePort: 40_000, destination, destinationPort: port },
    mark: 0,
    connection: 'NEW',
    isDestinationTranslated: false,
    from: '',
    to: '',
  };
}

/** What kube-proxy writes for one Service with a node port and two endpoints. */
const SERVICE = [
  '*nat',
  ':KUBE-SERVICES - [0:0]',
  ':KUBE-NODEPORTS - [0:0]',
  ':KUBE-POSTROUTING - [0:0]',
  ':KUBE-MARK-MASQ - [0:0]',
  ':EXT - [0:0]',
  ':SVC - [0:0]',
  ':SEP-1 - [0:0]',
  ':SEP-2 - [0:0]',
  '-A PREROUTING -j KUBE-SERVICES',
  '-A OUTPUT -j KUBE-SERVICES',
  '-A POSTROUTING -j KUBE-POSTROUTING',
  '-A KUBE-POSTROUTING -m mark ! --mark 0x00004000/0x00004000 -j RETURN',
  '-A KUBE-POSTROUTING -j MARK --xor-mark 0x00004000',
  '-A KUBE-POSTROUTING -j MASQUERADE --random-fully',
  '-A KUBE-MARK-MASQ -j MARK --or-mark 0x00004000',
  '-A KUBE-SERVICES -m comment --comment "ns/web cluster IP" -m tcp -p tcp -d 10.96.0.10 --dport 80 -j SVC',
  '-A KUBE-SERVICES -m addrtype --dst-type LOCAL -j KUBE-NODEPORTS',
  '-A KUBE-NODEPORTS -m tcp -p tcp --dport 30080 -j EXT',
  '-A EXT -j KUBE-MARK-MASQ',
  '-A EXT -j SVC',
  '-A SVC -m tcp -p tcp -d 10.96.0.10 --dport 80 ! -s 10.244.0.0/16 -j KUBE-MARK-MASQ',
  '-A SVC -m statistic --mode random --probability 0.5000000000 -j SEP-1',
  '-A SVC -j SEP-2',
  '-A SEP-1 -s 10.244.0.1 -j KUBE-MARK-MASQ',
  '-A SEP-1 -m tcp -p tcp -j DNAT --to-destination 10.244.0.1:8080',
  '-A SEP-2 -s 10.244.0.2 -j KUBE-MARK-MASQ',
  '-A SEP-2 -m tcp -p tcp -j DNAT --to-destination 10.244.0.2:8080',
  'COMMIT',
];

describe('packets', () => {
  /** Destinations and masquerading of many connections, counted. */
  function connect(rules: Iptables, head: PacketAtHook, count: number): Readonly<Record<string, number>> {
    const surroundings = around('connect');
    const counts: Record<string, number> = {};
    for (let i = 0; i < count; i += 1) {
      const first = traverseIptables(rules, head, surroundings);
      const leaving = { ...head, hook: 'postrouting', mark: first.mark } as const;
      const last = traverseIptables(first.rules, leaving, surroundings);
      const { address = 'none', port = 0 } = first.destination ?? {};
      const key = `${address}:${port}${last.isMasqueraded ? ' masqueraded' : ''}`;
      counts[key] = (counts[key] ?? 0) + 1;
    }
    return counts;
  }

  test('300 connections from the node spread over two endpoints, masqueraded', () => {
    const rules = withRules(...SERVICE);
    for (const to of [packet('output', NODE, '10.96.0.10'), packet('output', NODE, NODE, 30_080)]) {
      const counts = connect(rules, to, 300);
      const [one = 0, two = 0] = ['10.244.0.1', '10.244.0.2'].map((ip) => counts[`${ip}:8080 masqueraded`]);
      expect(one + two).toBe(300);
      expect(Math.abs(one - two)).toBeLessThan(60);
    }
  });

  test('a Pod keeps its address, unless it is given itself', () => {
    const counts = connect(withRules(...SERVICE), packet('prerouting', '10.244.0.1', '10.96.0.10'), 100);
    expect(Object.keys(counts).sort()).toEqual(['10.244.0.1:8080 masqueraded', '10.244.0.2:8080']);
  });

  test('rules are asked in order, and say so', () => {
    const passage = traverseIptables(
      withRules(...SERVICE),
      packet('prerouting', '10.0.0.9', '10.0.0.8'),
      around('x'),
    );
    expect(passage.asked.map(({ chain, index, matched }) => `${chain} ${index} ${matched}`)).toEqual([
      'PREROUTING 0 true',
      'KUBE-SERVICES 0 false',
      'KUBE-SERVICES 1 false',
    ]);
    expect(passage.asked[1]?.text).toContain('-d 10.96.0.10/32 -p tcp -m comment');
    expect(passage).toMatchObject({ verdict: 'accept', destination: null, isMasqueraded: false });
  });

  test('only the first packet of a connection is asked where it goes', () => {
    const later = { ...packet('prerouting', NODE, '10.96.0.10'), connection: 'ESTABLISHED' } as const;
    expect(traverseIptables(withRules(...SERVICE), later, around('x')).asked).toEqual([]);
  });

  test('a client is remembered for as long as its Service says', () => {
    let rules = withRules(
      '*nat',
      ':SEP - [0:0]',
      '-A PREROUTING -m recent --name SEP --rcheck --seconds 60 --reap -j SEP',
      '-A PREROUTING -p udp -j SEP',
      '-A SEP -m recent --name SEP --set -j DNAT --to-destination 10.244.0.1',
      'COMMIT',
    );
    const arrive = (protocol: 'tcp' | 'udp', seconds: number) => {
      const from = packet('prerouting', '10.0.0.9', '10.96.0.10');
      const passage = traverseIptables(
        rules,
        { ...from, head: { ...from.head, protocol } },
        around('x', seconds * 1_000_000),
      );
      ({ rules } = passage);
      return passage.destination;
    };
    expect(arrive('tcp', 100)).toBeNull();
    expect(arrive('udp', 101)).toEqual({ address: '10.244.0.1', port: 80 });
    expect(arrive('tcp', 160)).toEqual({ address: '10.244.0.1', port: 80 });
    expect(arrive('tcp', 221)).toBeNull();
  });

  test('table filter sees where table nat has sent the packet', () => {
    const rules = withRules(
      '*nat',
      '-A OUTPUT -d 10.96.0.10 -j DNAT --to-destination 10.244.0.1',
      'COMMIT',
      '*filter',
      '-A OUTPUT -d 10.244.0.1 -m conntrack --ctstate DNAT -j REJECT',
      'COMMIT',
    );
    expect(traverseIptables(rules, packet('output', NODE, '10.96.0.10'), around('x')).verdict).toBe('reject');
    expect(traverseIptables(rules, packet('output', NODE, '10.244.0.1'), around('x')).verdict).toBe('accept');
  });

  test('ipsets are asked for the ends that a rule names', () => {
    const rules = withRules(
      '*nat',
      '-A PREROUTING -m set ! --match-set KUBE-CLUSTER-IP dst,dst -j RETURN',
      '-A PREROUTING -j DNAT --to-destination 10.244.0.1',
      'COMMIT',
    );
    const go = (destination: string) =>
      traverseWithSets(
        rules,
        packet('prerouting', NODE, destination),
        around('x'),
        (name, sides, head) =>
          `${name} ${sides.join()} ${head.destination}` === 'KUBE-CLUSTER-IP dst,dst 10.96.0.10',
      ).destination;
    expect([go('10.96.0.10')?.address, go('10.96.0.11')]).toEqual(['10.244.0.1', null]);
  });

  test('what matched is counted until its chain is written anew', () => {
    const { rules } = traverseIptables(
      withRules(...SERVICE),
      packet('output', NODE, '10.96.0.10'),
      around('x'),
    );
    expect([...(rules.ipv4.packets.get('nat KUBE-MARK-MASQ') ?? [])]).toEqual([
      ['-j MARK --set-xmark 0x4000/0x4000', 1],
    ]);
    const again = restore(rules, ['*nat', ':KUBE-MARK-MASQ - [0:0]', 'COMMIT']).rules;
    expect(again.ipv4.packets.has('nat KUBE-MARK-MASQ')).toBe(false);
    expect(again.ipv4.packets.has('nat SVC')).toBe(true);
  });
});

describe('refusals', () => {
  const HELP = "Try `iptables-restore -h' or 'iptables-restore --help' for more information.";
  test.each([
    [
      ['*nat', '-A OUTPUT --dport 80 -j ACCEPT', 'COMMIT'],
      `iptables-restore v1.8.9 (nf_tables): unknown option "--dport"\nError occurred at line: 2\n${HELP}`,
    ],
    [
      ['*nat', '-A OUTPUT -j NOWHERE', 'COMMIT'],
      `iptables-restore v1.8.9 (nf_tables): Chain 'NOWHERE' does not exist\nError occurred at line: 3\n${HELP}`,
    ],
    [
      ['*filter', '-A NOWHERE -j DROP', 'COMMIT'],
      'iptables-restore: line 2 failed: No chain/target/match by that name.',
    ],
    [['*filter', ':A - [0:0]'], 'iptables-restore: COMMIT expected at line 3'],
    [
      ['*filter', ':A - [0:0]', ':B - [0:0]', '-A A -j B', '-A B -j A', 'COMMIT'],
      'iptables-restore v1.8.9 (nf_tables): \nline 5: RULE_APPEND failed (Too many links): rule in chain B',
    ],
  ])('%j', (lines, message) => {
    const before = withRules(...SERVICE);
    const { rules, answer } = restore(before, lines);
    expect(answer).toEqual({ ok: false, message });
    expect(rules).toBe(before);
  });

  test('a chain that is still led to stays', () => {
    const { answer } = restore(withRules(...SERVICE), ['*nat', ':SEP-1 - [0:0]', '-X SEP-1', 'COMMIT']);
    expect(answer).toMatchObject({ ok: false });
    expect(answer.ok ? '' : answer.message).toContain(
      'CHAIN_DEL failed (Device or resource busy): chain SEP-1',
    );
  });

  test('what kube-proxy asks to find out how things are', () => {
    const rules = withRules(...SERVICE);
    expect(call(rules, '-w', '5', '-N', 'SVC', '-t', 'nat').answer).toEqual({
      ok: false,
      message: 'iptables: Chain already exists.',
    });
    expect(call(rules, '-C', 'OUTPUT', '-t', 'nat', '-j', 'SVC').answer).toEqual({
      ok: false,
      message: 'iptables: Bad rule (does a matching rule exist in that chain?).',
    });
    expect(call(rules, '-C', 'OUTPUT', '-t', 'nat', '-j', 'KUBE-SERVICES').answer.ok).toBe(true);
    const inserted = call(
      rules,
      '-I',
      'OUTPUT',
      '-t',
      'nat',
      '-m',
      'comment',
      '--comment',
      'a b',
      '-j',
      'SVC',
    );
    expect(call(inserted.rules, '-S', 'OUTPUT', '-t', 'nat').answer).toEqual({
      ok: true,
      lines: [
        '-P OUTPUT ACCEPT',
        '-A OUTPUT -m comment --comment "a b" -j SVC',
        '-A OUTPUT -j KUBE-SERVICES',
      ],
    });
  });
});

test('what is listed can be read again, and is then listed the same', () => {
  const stream = streamOf('rules');
  const parts = [
    ['', '-s 10.0.0.0/8', '! -s 10.1.2.3', '-d 192.168.7.9/255.255.0.0'],
    ['', '-i eth0', '! -i veth+'],
    ['', '-m comment --comment "it\\"s \\\\ odd"', '-m comment --comment plain'],
    ['', '-p tcp --dport 80', '-p udp -m udp ! --sport 1:9', '-p tcp -m multiport --dports 80,90:99'],
    [
      '',
      '-m set ! --match-set A src,dst',
      '-m physdev ! --physdev-is-in',
      '-m ipvs --vaddr 1.2.3.4 --vport 5',
    ],
    ['', '-m mark --mark 0x4000/0x4000', '-m mark ! --mark 7', '-m conntrack --ctstate established,NEW'],
    ['', '-m addrtype ! --src-type LOCAL', '-m statistic --mode random --probability 0.3333333333'],
    [
      '',
      '-m recent --name a --set',
      '-m recent --update --seconds 5 --hitcount 3 --rdest',
      '-m nfacct --nfacct-name n_1',
    ],
    [
      '',
      '-j ACCEPT',
      '-j MARK --and-mark 0xff',
      '-j MARK --set-mark 3',
      '-j DNAT --to-destination 1.2.3.4:5',
      '-j X',
      '-g X',
    ],
  ] as const;
  const rules = Array.from({ length: 300 }, () =>
    ['-A PREROUTING', ...parts.map((choices) => stream.pick<string>(choices))].filter(Boolean).join(' '),
  );
  const first = save(withRules('*nat', ':X - [0:0]', ...rules, 'COMMIT'), 'nat');
  expect(first).toHaveLength(300 + 7);
  expect(save(withRules(...first), 'nat')).toEqual(first);
});
