/** Words behind `-A CHAIN` become a rule. Models do_parse and command_default in iptables/xshared.c; what is listed follows save_ipv4_addr and save_rule_details. */
import { isAllDigits } from '../../../../base/go/digits.ts';
import { ipText, type IpRange, networkOf, parseCidr, parseIp } from '../../../../kube/notation/ip-address.ts';
import type { IpFamily } from '../../../wires/netlink.ts';
import { type GivenOption, not, type Options } from './module-options.ts';
import { MATCH_MODULES } from './match-modules.ts';
import { misuse, refuse } from './refusal.ts';
import type { AddressMatch, AddressWords, InterfaceMatch, Match, Rule, Target } from './rules.ts';
import { TARGET_MODULES } from './target-modules.ts';

const ADDRESS_BITS: Readonly<Record<IpFamily, number>> = { ipv4: 32, ipv6: 128 };
const PORT_MAX = 65_535;

/** Protocols by what they may be called, with the name under which they are listed. */
const PROTOCOLS: ReadonlyMap<string, string> = new Map([
  ...['tcp', 'udp', 'sctp', 'icmp', 'udplite', 'dccp', 'esp', 'ah', 'gre'].map(
    (name) => [name, name] as const,
  ),
  ['ipv6-icmp', 'ipv6-icmp'],
  ['icmpv6', 'ipv6-icmp'],
  ['1', 'icmp'],
  ['6', 'tcp'],
  ['17', 'udp'],
  ['58', 'ipv6-icmp'],
  ['132', 'sctp'],
  ['all', ''],
  ['0', ''],
]);

/** Options of iptables itself that say what a rule asks, by all their names. */
const GENERAL: ReadonlyMap<
  string,
  'protocol' | 'source' | 'destination' | 'from' | 'to' | 'match' | 'jump' | 'goto'
> = new Map([
  ['-p', 'protocol'],
  ['--protocol', 'protocol'],
  ['--proto', 'protocol'],
  ['-s', 'source'],
  ['--source', 'source'],
  ['--src', 'source'],
  ['-d', 'destination'],
  ['--destination', 'destination'],
  ['--dst', 'destination'],
  ['-i', 'from'],
  ['--in-interface', 'from'],
  ['-o', 'to'],
  ['--out-interface', 'to'],
  ['-m', 'match'],
  ['--match', 'match'],
  ['-j', 'jump'],
  ['--jump', 'jump'],
  ['-g', 'goto'],
  ['--goto', 'goto'],
]);

/** Bytes as 32-bit words. */
export function addressWords(bytes: readonly number[]): AddressWords {
  const words: number[] = [];
  for (let i = 0; i < bytes.length; i += 4)
    words.push(
      ((bytes[i] as number) << 24) |
        ((bytes[i + 1] as number) << 16) |
        ((bytes[i + 2] as number) << 8) |
        (bytes[i + 3] as number),
    );
  return words;
}

function maskWords(prefixLength: number, count: number): AddressWords {
  return Array.from({ length: count }, (_, i) => {
    const bits = Math.max(0, Math.min(32, prefixLength - i * 32));
    return bits === 0 ? 0 : (-1 << (32 - bits)) | 0;
  });
}

/** `10.0.0.0/255.0.0.0` is the same as `10.0.0.0/8`. */
function rangeOf(text: string, family: IpFamily): IpRange {
  const bits = ADDRESS_BITS[family];
  const [host = '', mask] = text.split('/');
  if (mask?.includes('.') === true) {
    const ones = (parseIp(mask) ?? misuse(`invalid mask \`${mask}' specified`))
      .map((byte) => byte.toString(2).padStart(8, '0'))
      .join('');
    if (!/^1*0*$/.test(ones)) misuse(`invalid mask \`${mask}' specified`);
    return rangeOf(`${host}/${ones.indexOf('0') < 0 ? bits : ones.indexOf('0')}`, family);
  }
  if (mask !== undefined && !(isAllDigits(mask) && mask !== '' && Number(mask) <= bits))
    misuse(`invalid mask \`${mask}' specified`);
  const range = parseCidr(mask === undefined ? `${host}/${bits}` : text);
  return range !== undefined && range.bytes.length * 8 === bits
    ? range
    : misuse(`host/network \`${host}' not found`);
}

interface ReadAddress {
  readonly match: AddressMatch;
  readonly text: string;
}

function readAddress({ value, isInverted }: GivenOption, family: IpFamily): ReadAddress {
  const range = rangeOf(value, family);
  const network = networkOf(range);
  const words = addressWords(network);
  const masks = maskWords(range.prefixLength, words.length);
  return { match: { words, masks, isInverted }, text: `${ipText(network)}/${range.prefixLength}` };
}

function readInterface({ value, isInverted }: GivenOption): InterfaceMatch {
  const isPrefix = value.endsWith('+');
  return { name: isPrefix ? value.slice(0, -1) : value, isPrefix, isInverted };
}

/** A module that was named, with what it was given so far. */
interface Loaded {
  readonly name: string;
  readonly options: Options;
  readonly given: GivenOption[];
}

/** What has been read so far; lives only while words are read. */
interface Draft {
  readonly general: Map<string, GivenOption>;
  readonly matches: Loaded[];
  target: Loaded | null;
  jump: { readonly kind: 'jump' | 'goto'; readonly chain: string } | null;
}

function loadMatch(draft: Draft, name: string): Loaded {
  const module =
    MATCH_MODULES.get(name) ?? misuse(`Couldn't load match \`${name}':No such file or directory\n`);
  const loaded = { name, options: module.options, given: [] };
  draft.matches.push(loaded);
  return loaded;
}

function setJump(draft: Draft, kind: 'jump' | 'goto', name: string): void {
  const module = kind === 'jump' ? TARGET_MODULES.get(name) : undefined;
  if (module === undefined) draft.jump = { kind, chain: name };
  else draft.target = { name, options: module.options, given: [] };
}

/** The module that knows an option; `-p tcp` brings its own without being asked. */
function knowerOf(draft: Draft, option: string): Loaded | undefined {
  const knows = (module: Loaded | null | undefined): module is Loaded =>
    module?.options[option] !== undefined;
  if (knows(draft.target)) return draft.target;
  const known = draft.matches.findLast(knows);
  if (known !== undefined) return known;
  const protocol = draft.general.get('protocol')?.value ?? '';
  const isLoaded = draft.matches.some(({ name }) => name === protocol);
  if (isLoaded || MATCH_MODULES.get(protocol)?.options[option] === undefined) return undefined;
  return loadMatch(draft, protocol);
}

/** Reads the option at `at`; gives the place of the next word. */
function readOption(draft: Draft, words: readonly string[], at: number, isInverted: boolean): number {
  const word = words[at] as string;
  if (!word.startsWith('-')) misuse(`Bad argument \`${word}'`);
  const general = GENERAL.get(word);
  const knower = general === undefined ? knowerOf(draft, word.replace(/^--/, '')) : undefined;
  if (general === undefined && (knower === undefined || !word.startsWith('--')))
    misuse(`unknown option "${word}"`);
  const option = general ?? word.slice(2);
  const values = VALUES[knower?.options[option] ?? 'value'];
  if (at + values >= words.length) misuse(`option "${word}" requires an argument`);
  const value = words.slice(at + 1, at + 1 + values).join(' ');
  if (knower !== undefined) {
    if (knower.given.some((given) => given.option === option))
      misuse(`${knower.name}: option "--${option}" can only be used once.\n`);
    knower.given.push({ option, value, isInverted });
  } else readGeneral(draft, option, { option: word, value, isInverted });
  return at + 1 + values;
}

const VALUES = { flag: 0, value: 1, pair: 2 } as const;

function readGeneral(draft: Draft, general: string, given: GivenOption): void {
  if (general === 'match') {
    if (given.isInverted) misuse('unexpected ! flag before --match');
    loadMatch(draft, given.value);
  } else if (general === 'jump' || general === 'goto') setJump(draft, general, given.value);
  else {
    if (draft.general.has(general)) misuse(`multiple ${given.option} flags not allowed`);
    draft.general.set(general, general === 'protocol' ? withProtocol(given) : given);
  }
}

function withProtocol(given: GivenOption): GivenOption {
  const value =
    PROTOCOLS.get(given.value.toLowerCase()) ?? misuse(`unknown protocol "${given.value}" specified`);
  return { ...given, value };
}

function draftOf(words: readonly string[]): Draft {
  const draft: Draft = { general: new Map(), matches: [], target: null, jump: null };
  let isInverted = false;
  for (let at = 0; at < words.length;) {
    if (words[at] === '!') {
      if (isInverted) misuse('multiple consecutive ! not allowed');
      isInverted = true;
      at += 1;
    } else {
      at = readOption(draft, words, at, isInverted);
      isInverted = false;
    }
  }
  if (isInverted) misuse('nothing appropriate following !');
  return draft;
}

/** Words such as `-p tcp -d 10.0.0.1 --dport 80 -j ACCEPT`. Throws a Refusal in iptables' own words; only there `chain` is named. */
export function readRule(words: readonly string[], family: IpFamily, chain: string): Rule {
  const draft = draftOf(words);
  const texts: string[] = [];
  const given = (name: string): GivenOption | undefined => draft.general.get(name);
  const address = (name: string, flag: string): AddressMatch | null => {
    const one = given(name);
    if (one === undefined) return null;
    const { match, text } = readAddress(one, family);
    texts.push(`${not(one.isInverted)}${flag} ${text}`);
    return match;
  };
  const plain = (name: string, flag: string): GivenOption | null => {
    const one = given(name);
    if (one === undefined || one.value === '') return null;
    texts.push(`${not(one.isInverted)}${flag} ${one.value}`);
    return one;
  };
  const source = address('source', '-s');
  const destination = address('destination', '-d');
  const from = plain('from', '-i');
  const to = plain('to', '-o');
  const protocol = plain('protocol', '-p');
  const matches = readMatches(draft, protocol, family, chain, texts);
  const target = readTarget(draft, family, texts);
  return {
    text: texts.join(' '),
    ...quickOf(destination, matches),
    source,
    destination,
    from: from === null ? null : readInterface(from),
    to: to === null ? null : readInterface(to),
    protocol: protocol === null ? '' : protocol.value,
    isProtocolInverted: protocol?.isInverted === true,
    matches,
    target,
  };
}

const NEEDS_PROTOCOL = ['tcp', 'udp', 'sctp'];

function readMatches(
  draft: Draft,
  protocol: GivenOption | null,
  family: IpFamily,
  chain: string,
  texts: string[],
): readonly Match[] {
  const matches: Match[] = [];
  for (const { name, given } of draft.matches) {
    // The kernel takes a module of ports only in a rule that says which protocol it is about.
    if (NEEDS_PROTOCOL.includes(name) && (protocol?.value !== name || protocol.isInverted))
      refuse('kernel', 'Invalid argument', { operation: 'RULE_APPEND', chain });
    const { match, text } = (MATCH_MODULES.get(name) as { read: MatchReader }).read(given, family);
    if (match !== null) matches.push(match);
    texts.push(`-m ${name}${text}`);
  }
  return matches;
}

type MatchReader = (
  given: readonly GivenOption[],
  family: IpFamily,
) => { readonly match: Match | null; readonly text: string };

function readTarget({ target, jump }: Draft, family: IpFamily, texts: string[]): Target {
  const module = target === null ? undefined : TARGET_MODULES.get(target.name);
  if (target !== null && module !== undefined) {
    const read = module.read(target.given, family);
    texts.push(`-j ${target.name}${read.text}`);
    return read.target;
  }
  if (jump === null) return { kind: 'none' };
  texts.push(`${jump.kind === 'jump' ? '-j' : '-g'} ${jump.chain}`);
  return jump;
}

function quickOf(
  destination: AddressMatch | null,
  matches: readonly Match[],
): Pick<Rule, 'quickWord' | 'quickMask' | 'portFrom' | 'portTo'> {
  const isAsked = destination !== null && !destination.isInverted;
  const ports = matches.find((match) => match.kind === 'ports')?.destination;
  const range = ports === undefined || ports === null || ports.isInverted ? { from: 0, to: PORT_MAX } : ports;
  return {
    quickWord: isAsked ? (destination.words.at(-1) as number) : 0,
    quickMask: isAsked ? (destination.masks.at(-1) as number) : 0,
    portFrom: range.from,
    portTo: range.to,
  };
}
