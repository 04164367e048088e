import { describe, expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import type { PacketAtHook, HookEnv } from '../netfilter.ts';
import { NO_RULES, type NftRules, type Table } from './rules.ts';
import { runNft } from './transaction.ts';
import { traverseNftables } from './traverse.ts';
import { setUseOf, verdictsOf } from './references.ts';

/** A small table of the same kind as kube-proxy's. */
const TABLE = [
  'add table ip t { comment "a table" ; }',
  'add chain ip t nat-in { type nat hook prerouting priority -100 ; }',
  'add chain ip t filter-in { type filter hook prerouting priority -110 ; }',
  'add chain ip t late { type filter hook prerouting priority 0 ; policy drop ; }',
  'add chain ip t out { type nat hook postrouting priority 100 ; }',
  'add chain ip t services',
  'add chain ip t web',
  'add chain ip t closed',
  'add map ip t ips { type ipv4_addr . inet_proto . inet_service : verdict ; comment "who serves" ; }',
  'add set ip t seen { type ipv4_addr ; flags dynamic,timeout ; timeout 90s ; }',
  'add rule ip t nat-in jump services',
  'add rule ip t services ip saddr != 10.244.0.0/16 mark set mark or 0x00004000 comment "from outside"',
  'add rule ip t services ip daddr . meta l4proto . th dport vmap @ips',
  'add rule ip t web update @seen { ip saddr }',
  'add rule ip t web meta l4proto tcp dnat ip addr . port to numgen random mod 2 map { 0 : 10.244.0.1 . 8080 , 1 : 10.244.0.2 . 8080 }',
  'add rule ip t closed counter drop',
  'add rule ip t late ct status dnat ip daddr { 10.244.0.0/24 } accept',
  'add rule ip t out mark and 0x00004000 != 0 mark set mark xor 0x00004000 masquerade fully-random',
  'add element ip t ips { 10.96.0.1 . tcp . 80 : goto web }',
  'add element ip t ips { 10.96.0.2 . tcp . 80 comment "ns/closed" : goto closed }',
];

const LISTED = `table ip t {
	comment "a table"
	chain closed {
		counter packets 0 bytes 0 drop
	}
	chain filter-in {
		type filter hook prerouting priority dstnat - 10; policy accept;
	}
	chain late {
		type filter hook prerouting priority filter; policy drop;
		ct status dnat ip daddr 10.244.0.0/24 accept
	}
	chain nat-in {
		type nat hook prerouting priority dstnat; policy accept;
		jump services
	}
	chain out {
		type nat hook postrouting priority srcnat; policy accept;
		meta mark & 0x00004000 != 0x00000000 meta mark set meta mark ^ 0x00004000 masquerade fully-random
	}
	chain services {
		ip saddr != 10.244.0.0/16 meta mark set meta mark | 0x00004000 comment "from outside"
		ip daddr . meta l4proto . th dport vmap @ips
	}
	chain web {
		update @seen { ip saddr }
		meta l4proto tcp dnat ip to numgen random mod 2 map { 0 : 10.244.0.1 . 8080, 1 : 10.244.0.2 . 8080 }
	}
	map ips {
		type ipv4_addr . inet_proto . inet_service : verdict
		comment "who serves"
		elements = {
			10.96.0.1 . tcp . 80 : goto web,
			10.96.0.2 . tcp . 80 comment "ns/closed" : goto closed,
		}
	}
	set seen {
		type ipv4_addr
		size 65535
		flags dynamic,timeout
		timeout 1m30s
	}
}`;

function load(lines: readonly string[], rules: NftRules = NO_RULES): NftRules {
  const done = runNft(rules, lines, 0);
  expect(done.answer).toEqual({ ok: true, lines: [] });
  return done.rules;
}

function refusalOf(rules: NftRules, ...lines: readonly string[]): string {
  const { rules: after, answer } = runNft(rules, lines, 0);
  expect(after).toBe(rules);
  return answer.ok ? 'accepted' : answer.message;
}

function listing(rules: NftRules, nowUs = 0): string {
  const { answer } = runNft(rules, ['list table ip t'], nowUs);
  return answer.ok ? answer.lines.join('\n') : answer.message;
}

/** The rule as it is listed. */
function listedRule(rule: string): string | undefined {
  const rules = load(['add table ip t', 'add chain ip t x', `add rule ip t x ${rule}`]);
  return rules.tables.get('ip t')?.chains.get('x')?.rules[0]?.text;
}

const around = (chance = 0, nowUs = 0): HookEnv => ({
  nowUs,
  chance: () => chance,
  isLocal: (address) => address === '192.0.2.1',
});

function packet(destination: string, change: Partial<PacketAtHook> = {}): PacketAtHook {
  return {
    hook: 'prerouting',
    head: { protocol: 'tcp', source: '10.244.0.9', sourcePort: 40_000, destination, destinationPort: 80 },
    mark: 0,
    connection: 'NEW',
    isDestinationTranslated: false,
    from: 'eth0',
    to: '',
    ...change,
  };
}

describe('a transaction', () => {
  test('is listed in the words of nft', () => {
    expect(listing(load(TABLE))).toBe(LISTED);
  });

  test('can be repeated, and unmade in the order in which nothing is in use any more', () => {
    const rules = load(TABLE);
    const flushes = ['services', 'web'].map((chain) => `flush chain ip t ${chain}`);
    const again = load(
      [...flushes, ...TABLE.filter((line) => !/add rule ip t (?!services|web)/u.test(line))],
      rules,
    );
    expect(listing(again)).toBe(LISTED);
    const bare = load(
      ['flush table ip t', 'flush map ip t ips', 'delete chain ip t web', 'delete map ip t ips'],
      rules,
    );
    expect(bare.tables.get('ip t')?.chains.has('web')).toBe(false);
    const { tables, hooked } = load(['delete table ip t'], bare);
    expect([tables.size, hooked]).toEqual([0, []]);
    expect(load(['delete table ip t', 'add table ip t'], rules).hooked).toEqual([]);
  });

  test('is refused whole, with the line and the place', () => {
    const rules = load(TABLE);
    expect(refusalOf(rules, 'add chain ip t new', 'flush chain ip t absent')).toBe(
      '/dev/stdin:2:18-23: Error: No such file or directory\nflush chain ip t absent\n                 ^^^^^^',
    );
    expect(refusalOf(rules, 'add rule ip t web ip daddr vmap @ips')).toContain(
      'datatype mismatch, expected concatenation of (IPv4 address, Internet protocol, internet network service), expression has type IPv4 address',
    );
    expect(refusalOf(rules, 'add rule ip t web jump closed', 'add rule ip t closed jump web')).toBe(
      '/dev/stdin:2:15-20: Error: Could not process rule: Too many links\nadd rule ip t closed jump web\n              ^^^^^^',
    );
  });

  test.each([
    ['delete chain ip t web', 'Device or resource busy'],
    ['delete map ip t ips', 'Device or resource busy'],
    ['create chain ip t web', 'File exists'],
    ['add chain ip t nat-in { type nat hook prerouting priority 0 ; }', 'File exists'],
    ['add element ip t ips { 10.96.0.1 . tcp . 80 : drop }', 'File exists'],
    ['delete element ip t ips { 10.96.0.9 . tcp . 80 }', 'No such file or directory'],
    ['add rule ip t web jump nowhere', 'No such file or directory'],
    ['add rule ip t web ip saddr @nobody drop', 'No such file or directory'],
    ['add element ip t ips { 10.96.0.300 . tcp . 80 : drop }', 'Could not resolve hostname'],
    ['add element ip t ips { 10.96.0.3 . tcp . 80', 'syntax error, unexpected newline'],
    ['add rule ip t web frobnicate', 'syntax error, unexpected "frobnicate"'],
    ['add chain ip t x { type nat hook sideways priority 0 ; }', 'syntax error, unexpected "sideways"'],
    ['add rule ip t web jump web', 'Too many links'],
    ['add rule ip t web ip daddr . meta l4proto . th dport vmap @ips', 'Too many links'],
  ])('refuses %s', (line, message) => {
    expect(refusalOf(load(TABLE), line)).toContain(message);
  });
});

describe('a rule', () => {
  test.each([
    [
      'ip saddr != { 10.0.0.0/8 , 10.1.0.0/16 , 192.0.2.7 } drop',
      'ip saddr != { 10.0.0.0/8, 192.0.2.7 } drop',
    ],
    ['ip saddr { 10.0.1.0/24 , 10.0.0.0/24 } drop', 'ip saddr { 10.0.0.0/23 } drop'],
    ['ip saddr { 10.0.1.0/24 , 10.0.2.0/24 } drop', 'ip saddr { 10.0.1.0-10.0.2.255 } drop'],
    ['ip saddr { 10.0.0.3 , 10.0.0.2 } drop', 'ip saddr { 10.0.0.2, 10.0.0.3 } drop'],
    ['iifname != veth* accept', 'iifname != "veth*" accept'],
    ['fib saddr type local return', 'fib saddr type local return'],
  ])('%s', (written, listed) => {
    expect(listedRule(written)).toBe(listed);
    // Read again, a single range loses its braces.
    expect(listedRule(listed)).toBe(listed.replace(/\{ ([^,]*) \}/u, '$1'));
  });
});

describe('a packet', () => {
  const rules = load(TABLE);

  test('finds its endpoint by a look into a map, and later chains see it there', () => {
    const passage = traverseNftables(rules, packet('10.96.0.1'), around(0.7));
    expect(passage).toMatchObject({
      verdict: 'accept',
      mark: 0,
      destination: { address: '10.244.0.2', port: 8080 },
      isMasqueraded: false,
    });
    expect(passage.asked.map(({ chain, index, matched }) => `${chain} ${index} ${matched}`)).toEqual([
      'nat-in 0 true',
      'services 0 false',
      'services 1 true',
      'web 0 true',
      'web 1 true',
      'late 0 true',
    ]);
  });

  test('from outside is marked on its way in, and masqueraded for that on its way out', () => {
    const head = { ...packet('10.96.0.1').head, source: '198.51.100.7' };
    const { mark } = traverseNftables(rules, packet('10.96.0.1', { head }), around());
    expect(mark).toBe(0x4000);
    const out = traverseNftables(rules, packet('10.244.0.1', { hook: 'postrouting', mark }), around());
    expect(out).toMatchObject({ isMasqueraded: true, mark: 0 });
  });

  test('of a known connection is not translated again', () => {
    const known = packet('10.96.0.1', { connection: 'ESTABLISHED' });
    const { destination, asked, verdict } = traverseNftables(rules, known, around());
    expect({ destination, chains: asked.map(({ chain }) => chain), verdict }).toEqual({
      destination: null,
      chains: ['late'],
      verdict: 'drop',
    });
  });

  test('is counted and remembered', () => {
    const dropped = traverseNftables(rules, packet('10.96.0.2'), around());
    expect(dropped.verdict).toBe('drop');
    expect(listing(dropped.rules)).toContain('counter packets 1 bytes 0 drop');
    const seen = traverseNftables(rules, packet('10.96.0.1'), around(0, 1_000_000)).rules;
    expect(listing(seen, 2_500_000)).toContain('10.244.0.9 expires 1m28s500ms,');
    expect(listing(seen, 91_000_000)).toContain('timeout 1m30s\n\t}');
    expect(listing(rules)).toBe(LISTED);
  });

  test('of IPv6 does not meet rules of IPv4', () => {
    const head = { ...packet('fd00::1').head, source: 'fd00::2' };
    expect(traverseNftables(rules, packet('fd00::1', { head }), around())).toMatchObject({
      verdict: 'accept',
      asked: [],
    });
  });
});

/** What is named how often, counted anew. */
function counted({ chains, sets }: Table): ReadonlyMap<string, number> {
  const uses = new Map<string, number>();
  const use = (name: string) => uses.set(name, (uses.get(name) ?? 0) + 1);
  for (const { rules } of chains.values())
    for (const statement of rules.flatMap(({ statements }) => statements)) {
      const set = setUseOf(statement);
      if (set !== undefined) use(set.name);
      for (const verdict of verdictsOf(statement)) if ('chain' in verdict) use(verdict.chain);
    }
  for (const { elements } of sets.values())
    for (const { verdict } of elements.values())
      if (verdict !== undefined && 'chain' in verdict) use(verdict.chain);
  return uses;
}

test('whatever is added and deleted, nothing in use ever goes', () => {
  const random = new WordStream(new Int32Array(streamSeed(7, 'nft')), 0);
  const chain = () => random.pick(['a', 'b', 'c', 'd']);
  const verdict = () => random.pick([`goto ${chain()}`, `jump ${chain()}`, 'drop']);
  const address = () => random.pick(['10.0.0.1', '10.0.0.2', '10.0.0.3']);
  const line = (): string =>
    random.pick([
      () => `${random.pick(['add', 'create', 'delete', 'destroy', 'flush'])} chain ip t ${chain()}`,
      () => `add chain ip t ${chain()} { type filter hook ${random.pick(['input', 'output'])} priority 0 ; }`,
      () => `add rule ip t ${chain()} ${verdict()}`,
      () => `add rule ip t ${chain()} ip daddr vmap @m`,
      () => `add rule ip t ${chain()} numgen random mod 2 vmap { 0 : ${verdict()} , 1 : ${verdict()} }`,
      () =>
        `${random.pick(['add', 'delete', 'flush'])} map ip t m${random.pick([' { type ipv4_addr : verdict ; }', ''])}`,
      () => `add element ip t m { ${address()} : ${verdict()} }`,
      () => `${random.pick(['delete', 'destroy'])} element ip t m { ${address()} }`,
    ])();
  let rules = load(['add table ip t']);
  let accepted = 0;
  for (let round = 0; round < 1500; round += 1) {
    const done = runNft(rules, Array.from({ length: random.between(1, 4) }, line), 0);
    if (!done.answer.ok) {
      expect(done.rules).toBe(rules);
      continue;
    }
    accepted += 1;
    ({ rules } = done);
    const table = rules.tables.get('ip t') as Table;
    const uses = counted(table);
    const things = [...table.chains.values(), ...table.sets.values()];
    for (const thing of things)
      expect([thing.name, thing.uses]).toEqual([thing.name, uses.get(thing.name) ?? 0]);
    expect([...uses.keys()].filter((name) => !things.some((thing) => thing.name === name))).toEqual([]);
    const hooked = [...table.chains.values()].filter(({ base }) => base !== null);
    expect(rules.hooked.map((each) => each.chain).toSorted()).toEqual(hooked.map(({ name }) => name));
  }
  expect(accepted).toBeGreaterThan(300);
});
