/** The modules of `-m`: what they read, and how they are listed. Models extensions/libxt_*.c of iptables 1.8.9. */
import type { IpFamily } from '../../../wires/netlink.ts';
import {
  find,
  type GivenOption,
  hex,
  integerOf,
  markOf,
  not,
  type Options,
  portsOf,
  UINT32_MAX,
} from './module-options.ts';
import { misuse } from './refusal.ts';
import type { AddressType, ConnectionState, Match, PortRange, RecentMatch } from './rules.ts';
import { quoted } from './argv.ts';

export interface ReadMatch {
  /** Null for what asks nothing. */
  readonly match: Match | null;
  /** As iptables-save lists it behind `-m NAME`; empty or beginning with a blank. */
  readonly text: string;
}

export interface MatchModule {
  readonly options: Options;
  read(given: readonly GivenOption[], family: IpFamily): ReadMatch;
}

function rangeOf(given: GivenOption | undefined): PortRange | null {
  if (given === undefined) return null;
  const [from, to] = portsOf(given.value);
  return { from, to, isInverted: given.isInverted };
}

function rangeText(option: string, range: PortRange | null): string {
  if (range === null) return '';
  const ports = range.from === range.to ? range.from : `${range.from}:${range.to}`;
  return ` ${not(range.isInverted)}--${option} ${ports}`;
}

const ports: MatchModule = {
  options: { sport: 'value', 'source-port': 'value', dport: 'value', 'destination-port': 'value' },
  read(given) {
    const source = rangeOf(find(given, 'sport', 'source-port'));
    const destination = rangeOf(find(given, 'dport', 'destination-port'));
    const text = rangeText('sport', source) + rangeText('dport', destination);
    return { match: text === '' ? null : { kind: 'ports', source, destination }, text };
  },
};

const comment: MatchModule = {
  options: { comment: 'value' },
  read(given) {
    const { value } = find(given, 'comment') ?? misuse('comment: option "--comment" must be specified');
    return { match: null, text: ` --comment ${quoted(value)}` };
  },
};

const MULTIPORT_MAX = 15;
const SIDES = { sports: 'source', dports: 'destination', ports: 'either' } as const;

const multiport: MatchModule = {
  options: {
    sports: 'value',
    'source-ports': 'value',
    dports: 'value',
    'destination-ports': 'value',
    ports: 'value',
  },
  read(given) {
    const [first] = given;
    if (first === undefined) return misuse('no ports specified');
    const option = first.option.replace('source-', 's').replace('destination-', 'd') as keyof typeof SIDES;
    const list = first.value.split(',');
    if (list.length > MULTIPORT_MAX) misuse('too many ports specified');
    const ranges = list.map((text) => {
      const [from, to] = portsOf(text);
      return { from, to, isInverted: false };
    });
    return {
      match: { kind: 'multiport', side: SIDES[option], ranges, isInverted: first.isInverted },
      text: ` ${not(first.isInverted)}--${option} ${first.value}`,
    };
  },
};

const mark: MatchModule = {
  options: { mark: 'value' },
  read(given) {
    const one = find(given, 'mark') ?? misuse('mark: option "--mark" must be specified');
    const [value, mask] = markOf('mark', one);
    const text = mask === UINT32_MAX ? hex(value) : `${hex(value)}/${hex(mask)}`;
    return {
      match: { kind: 'mark', value, mask, isInverted: one.isInverted },
      text: ` ${not(one.isInverted)}--mark ${text}`,
    };
  },
};

/** In the order in which they are listed. */
const STATES: readonly ConnectionState[] = [
  'INVALID',
  'NEW',
  'RELATED',
  'ESTABLISHED',
  'UNTRACKED',
  'SNAT',
  'DNAT',
];

const conntrack: MatchModule = {
  options: { ctstate: 'value' },
  read(given) {
    const one = find(given, 'ctstate') ?? misuse('conntrack: At least one option is required');
    const words = one.value.toUpperCase().split(',');
    const unknown = words.find((word) => !(STATES as readonly string[]).includes(word));
    if (unknown !== undefined) misuse(`Bad ctstate "${one.value}"`);
    const states = STATES.filter((state) => words.includes(state));
    return {
      match: { kind: 'conntrack', states, isInverted: one.isInverted },
      text: ` ${not(one.isInverted)}--ctstate ${states.join(',')}`,
    };
  },
};

const ADDRESS_TYPES: readonly AddressType[] = ['UNICAST', 'LOCAL', 'BROADCAST', 'MULTICAST'];

function typesOf(given: GivenOption | undefined): readonly AddressType[] | null {
  if (given === undefined) return null;
  const words = given.value.toUpperCase().split(',');
  if (words.some((word) => !(ADDRESS_TYPES as readonly string[]).includes(word)))
    misuse(`addrtype: bad type \`${given.value}'`);
  return ADDRESS_TYPES.filter((type) => words.includes(type));
}

const addrtype: MatchModule = {
  options: { 'src-type': 'value', 'dst-type': 'value' },
  read(given) {
    const from = find(given, 'src-type');
    const to = find(given, 'dst-type');
    if (given.length === 0) misuse('addrtype: you must specify --src-type or --dst-type');
    const [source, destination] = [typesOf(from), typesOf(to)];
    const [isSourceInverted, isDestinationInverted] = [from?.isInverted === true, to?.isInverted === true];
    const text = (option: string, types: readonly AddressType[] | null, isInverted: boolean) =>
      types === null ? '' : ` ${not(isInverted)}--${option} ${types.join(',')}`;
    return {
      match: { kind: 'addrtype', source, destination, isSourceInverted, isDestinationInverted },
      text: text('src-type', source, isSourceInverted) + text('dst-type', destination, isDestinationInverted),
    };
  },
};

/** The kernel keeps a probability in 31 bits; listed again it shows what they can hold. */
const CHANCES = 0x80000000;
const CHANCE_DIGITS = 11;

const statistic: MatchModule = {
  options: { mode: 'value', probability: 'value' },
  read(given) {
    const mode = find(given, 'mode')?.value ?? misuse('statistic: option "--mode" must be specified');
    if (mode !== 'random') misuse(`Bad mode "${mode}"`);
    const one =
      find(given, 'probability') ?? misuse('--probability must be specified when using random mode');
    const probability = /^[\d.]+$/.test(one.value) ? Number(one.value) : Number.NaN;
    if (!(probability >= 0 && probability <= 1))
      misuse('statistic: bad value for option "--probability", or out of range (0-1).\n');
    const threshold = Math.round(CHANCES * probability);
    const text = (threshold / CHANCES).toFixed(CHANCE_DIGITS);
    return {
      match: { kind: 'random', threshold, isInverted: one.isInverted },
      text: ` --mode random ${not(one.isInverted)}--probability ${text}`,
    };
  },
};

const RECENT_ACTIONS = ['set', 'rcheck', 'update', 'remove'] as const;
const HIT_COUNT_MAX = 20;
const WHOLE_MASKS: Readonly<Record<IpFamily, string>> = {
  ipv4: '255.255.255.255',
  ipv6: 'ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff',
};

const recent: MatchModule = {
  options: {
    set: 'flag',
    rcheck: 'flag',
    update: 'flag',
    remove: 'flag',
    seconds: 'value',
    reap: 'flag',
    hitcount: 'value',
    name: 'value',
    mask: 'value',
    rsource: 'flag',
    rdest: 'flag',
  },
  read(given, family) {
    const act = find(given, ...RECENT_ACTIONS);
    if (act === undefined)
      return misuse("recent: you must specify one of `--set', `--rcheck' `--update' or `--remove'");
    const [seconds, hits] = [find(given, 'seconds'), find(given, 'hitcount')];
    const reap = find(given, 'reap') !== undefined;
    if (reap && seconds === undefined) misuse('recent: option "--reap" also requires "--seconds".\n');
    const mask = find(given, 'mask')?.value ?? WHOLE_MASKS[family];
    if (mask !== WHOLE_MASKS[family])
      misuse(`recent: only whole addresses are kept here, not those of --mask ${mask}`);
    const match: RecentMatch = {
      kind: 'recent',
      action: act.option as RecentMatch['action'],
      list: find(given, 'name')?.value ?? 'DEFAULT',
      side: find(given, 'rdest') === undefined ? 'source' : 'destination',
      seconds: seconds === undefined ? 0 : integerOf('recent', seconds, 1),
      hitCount: hits === undefined ? 0 : integerOf('recent', hits, 1, HIT_COUNT_MAX),
      reap,
      isInverted: act.isInverted,
    };
    const words = [
      `${not(act.isInverted)}--${match.action}`,
      ...(match.seconds > 0 ? [`--seconds ${match.seconds}`] : []),
      ...(reap ? ['--reap'] : []),
      ...(match.hitCount > 0 ? [`--hitcount ${match.hitCount}`] : []),
      `--name ${match.list} --mask ${WHOLE_MASKS[family]}`,
      match.side === 'source' ? '--rsource' : '--rdest',
    ];
    return { match, text: ` ${words.join(' ')}` };
  },
};

const nfacct: MatchModule = {
  options: { 'nfacct-name': 'value' },
  read(given) {
    const { value } =
      find(given, 'nfacct-name') ?? misuse('nfacct: option "--nfacct-name" must be specified');
    // Two blanks, as the real one lists it.
    return { match: { kind: 'nfacct', name: value }, text: ` --nfacct-name  ${quoted(value)}` };
  },
};

const SIDES_MAX = 6;

const set: MatchModule = {
  options: { 'match-set': 'pair' },
  read(given) {
    const one = find(given, 'match-set') ?? misuse("You must specify `--match-set' with proper arguments");
    const [name = '', list = ''] = one.value.split(' ');
    const sides = list.split(',');
    if (sides.some((side) => side !== 'src' && side !== 'dst'))
      misuse("You must specify (the comma separated list of) 'src' or 'dst'.");
    if (sides.length > SIDES_MAX) misuse(`Can't be more src/dst options than ${SIDES_MAX}.`);
    return {
      match: { kind: 'set', name, sides: sides as ('src' | 'dst')[], isInverted: one.isInverted },
      text: ` ${not(one.isInverted)}--match-set ${name} ${list}`,
    };
  },
};

/** A module whose question nobody can answer here: it is read and listed, and what it asks for is never so. */
function unknown(options: Options): MatchModule {
  return {
    options,
    read: (given) => ({
      match: { kind: 'unknown', isInverted: given.length > 0 && given.every(({ isInverted }) => isInverted) },
      text: given
        .map(
          ({ option, value, isInverted }) =>
            ` ${not(isInverted)}--${option}${value === '' ? '' : ` ${value}`}`,
        )
        .join(''),
    }),
  };
}

export const MATCH_MODULES: ReadonlyMap<string, MatchModule> = new Map([
  ['tcp', ports],
  ['udp', ports],
  ['sctp', ports],
  ['comment', comment],
  ['multiport', multiport],
  ['mark', mark],
  ['conntrack', conntrack],
  ['addrtype', addrtype],
  ['statistic', statistic],
  ['recent', recent],
  ['nfacct', nfacct],
  ['set', set],
  ['physdev', unknown({ 'physdev-is-in': 'flag', 'physdev-is-out': 'flag', 'physdev-is-bridged': 'flag' })],
  ['ipvs', unknown({ ipvs: 'flag', vproto: 'value', vaddr: 'value', vport: 'value' })],
]);
