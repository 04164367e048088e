/**
 * What the GNU C library asks. Models resolv/res_query.c (search list), resolv/res_send.c (servers, attempts, TCP), resolv/nss_dns/dns-host.c and the
 * buffers of nss/getaddrinfo.c, which ask everything again when the addresses do not fit.
 */
import { parseIp } from '../notation/ip-address.ts';
import { followCnameChain, type FoundAddresses } from './answers.ts';
import { fullyQualified, reverseNameOf } from './domain-name.ts';
import { findAddressInHosts, findInHosts } from './hosts-file.ts';
import type { ResolvConf } from './resolv-conf.ts';
import {
  type LookupGenerator,
  failed,
  isAnswer,
  type LookupResult,
  type ResolverAnswer,
  type ResolverQuestion,
  type ResolverReply,
} from './types.ts';

const EDNS_SIZE_IN_BYTES = 1200;
const NAME_MAX = 1024;
const BUFFER_IN_BYTES = 1024;
/** struct gaih_addrtuple: what getaddrinfo keeps of an address when it asks for both families. */
const TUPLE_IN_BYTES = 40;
const POINTER_IN_BYTES = 8;

type Failure = 'not-found' | 'no-data' | 'servfail' | 'timeout' | 'refused' | 'no-recovery';
type Queried =
  | { readonly asked: string; readonly replies: readonly (ResolverAnswer | undefined)[] }
  | { readonly failure: Failure };

const ERRORS: Readonly<Record<Failure, string>> = {
  'not-found': 'Name or service not known',
  'no-data': 'No address associated with hostname',
  servfail: 'Temporary failure in name resolution',
  timeout: 'Temporary failure in name resolution',
  refused: 'Temporary failure in name resolution',
  'no-recovery': 'Non-recoverable failure in name resolution',
};

/** Answers that make it go on to the next server. */
const USELESS = new Set(['SERVFAIL', 'NOTIMP', 'REFUSED']);

const isUseful = (reply: ResolverReply | undefined) => isAnswer(reply) && !USELESS.has(reply.rcode);

/** Asks one server for every type: together, or one after the other; all again over TCP when an answer was cut off. */
function* askServer(
  conf: ResolvConf,
  server: string,
  name: string,
  types: readonly string[],
): LookupGenerator<readonly ResolverReply[]> {
  const question = (type: string, transport: ResolverQuestion['transport']): ResolverQuestion => ({
    name,
    type,
    server,
    transport,
    ednsSizeInBytes: conf.usesEdns ? EDNS_SIZE_IN_BYTES : null,
    isAuthenticDataAsked: conf.trustsAuthenticData,
    timeoutInUs: conf.timeoutInUs,
  });
  const overTcp = types.map((type) => question(type, 'tcp'));
  if (conf.usesTcp) return yield overTcp;
  const replies: ResolverReply[] = [];
  const rounds = conf.isSingleRequest ? types.map((type) => [type]) : [types];
  for (const round of rounds) {
    replies.push(...(yield round.map((type) => question(type, 'udp'))));
    if (replies.some((reply) => isAnswer(reply) && reply.isTruncated)) return yield overTcp;
  }
  return replies;
}

function failureOf(reply: ResolverReply | undefined): Failure {
  if (reply === 'refused' || reply === undefined) return 'refused';
  if (reply === 'timeout') return 'timeout';
  if (reply.rcode === 'SERVFAIL') return 'servfail';
  if (reply.rcode === 'NXDOMAIN') return 'not-found';
  return reply.rcode === 'NOERROR' ? 'no-data' : 'no-recovery';
}

/** One name, as it is: every server in turn, as often as there are attempts. */
function* query(conf: ResolvConf, name: string, types: readonly string[]): LookupGenerator<Queried> {
  if (name.length >= NAME_MAX) return { failure: 'no-recovery' };
  let last: ResolverReply | undefined;
  for (let attempt = 0; attempt < conf.attempts; attempt += 1)
    for (const server of conf.servers) {
      const replies = yield* askServer(conf, server, name, types);
      const useful = replies.map((reply) => (isUseful(reply) ? (reply as ResolverAnswer) : undefined));
      const heard = useful.filter((reply) => reply !== undefined);
      if (heard.some((reply) => reply.answers.length > 0)) return { asked: name, replies: useful };
      if (heard.length > 0)
        return { failure: failureOf(heard.find((reply) => reply.rcode !== 'NOERROR') ?? heard[0]) };
      last = replies[0];
    }
  return { failure: failureOf(last) };
}

/** Failures after which the next domain of the search list is tried. */
const GOES_ON = new Set<Failure>(['not-found', 'no-data', 'servfail']);

/** The names below the domains of the search list, one after the other, until one has records or there is no point in going on. */
function* searchDomains(
  conf: ResolvConf,
  name: string,
  types: readonly string[],
): LookupGenerator<readonly Queried[]> {
  const tried: Queried[] = [];
  for (const domain of conf.search) {
    const found = yield* query(conf, fullyQualified(isRoot(domain) ? name : `${name}.${domain}`), types);
    tried.push(found);
    if (!('failure' in found) || !GOES_ON.has(found.failure)) break;
  }
  return tried;
}

const isRoot = (domain: string) => domain === '.';

/** A lookup by the search list: nothing ends it but an answer with records, even where the name exists without such an address. */
function* search(conf: ResolvConf, name: string, types: readonly string[]): LookupGenerator<Queried> {
  const isRooted = name.endsWith('.');
  let asItIs: Queried | undefined;
  if (isRooted || name.split('.').length > conf.ndots) {
    asItIs = yield* query(conf, fullyQualified(name), types);
    if (isRooted || !('failure' in asItIs)) return asItIs;
  }
  const tried = yield* searchDomains(conf, name, types);
  const failures = tried.flatMap((each) => ('failure' in each ? [each.failure] : []));
  const last = tried.at(-1);
  if (last !== undefined && (!('failure' in last) || last.failure === 'refused')) return last;
  if (asItIs !== undefined) return asItIs;
  if (!conf.search.some(isRoot)) {
    const found = yield* query(conf, fullyQualified(name), types);
    if (!('failure' in found)) return found;
    failures.push(found.failure);
  }
  const told = (['no-data', 'servfail'] as const).find((failure) =>
    failures.slice(0, tried.length).includes(failure),
  );
  return { failure: told ?? failures.at(-1) ?? 'not-found' };
}

/** Searches, and again with twice the room as long as what was found does not fit. */
function* searchWithGrowingBuffer(
  conf: ResolvConf,
  name: string,
  types: readonly string[],
  bytesOf: (found: FoundAddresses) => number,
): LookupGenerator<LookupResult> {
  for (let room = BUFFER_IN_BYTES; ; room *= 2) {
    const found = yield* search(conf, name, types);
    if ('failure' in found) return failed(name, ERRORS[found.failure]);
    const each = found.replies.flatMap((reply, i) =>
      reply === undefined ? [] : [followCnameChain(reply, found.asked, types[i] as string)],
    );
    const [first] = each;
    if (first === undefined) return failed(name, ERRORS['no-data']);
    const all = { ...first, addresses: each.flatMap(({ addresses }) => addresses) };
    if (bytesOf(all) > room) continue;
    return all.addresses.length === 0 ? failed(name, ERRORS['no-data']) : { ...all, error: '' };
  }
}

/** gethostbyname2_r: one family. */
function* ofOneFamily(
  conf: ResolvConf,
  hosts: string,
  name: string,
  type: 'A' | 'AAAA',
): LookupGenerator<LookupResult> {
  const sizeInBytes = type === 'A' ? 4 : 16;
  const inFile = findInHosts(hosts, name, [sizeInBytes]);
  if (inFile) return inFile;
  if (type === 'AAAA' && conf.isWithoutIpv6) return failed(name, ERRORS['no-data']);
  return yield* searchWithGrowingBuffer(conf, name, [type], (found) => {
    const texts = [found.name, ...found.aliases].reduce((sum, text) => sum + text.length + 1, 0);
    const pointers = found.addresses.length + found.aliases.length + 2;
    return texts + found.addresses.length * sizeInBytes + pointers * POINTER_IN_BYTES;
  });
}

/** getaddrinfo: A and AAAA at once, or only A where the machine has no IPv6 address and the caller cares (AI_ADDRCONFIG). */
export function* getaddrinfo(
  conf: ResolvConf,
  hosts: string,
  name: string,
  isIpv4Only: boolean,
): LookupGenerator<LookupResult> {
  if (parseIp(name)) return { addresses: [name], name, aliases: [], error: '' };
  if (isIpv4Only) return yield* ofOneFamily(conf, hosts, name, 'A');
  const inFile = findInHosts(hosts, name, [4, 16]);
  if (inFile) return inFile;
  return yield* searchWithGrowingBuffer(
    conf,
    name,
    conf.isWithoutIpv6 ? ['A'] : ['A', 'AAAA'],
    (found) => found.name.length + 1 + found.addresses.length * TUPLE_IN_BYTES,
  );
}

/** `getent hosts`: backwards for an address; else IPv6 over the whole search list, and only then IPv4. */
export function* getentHosts(conf: ResolvConf, hosts: string, name: string): LookupGenerator<LookupResult> {
  const ip = parseIp(name);
  if (ip) {
    const inFile = findAddressInHosts(hosts, ip);
    if (inFile) return inFile;
    const asked = reverseNameOf(ip);
    const found = yield* query(conf, asked, ['PTR']);
    if ('failure' in found) return failed(name, ERRORS[found.failure]);
    const [host, ...aliases] = followCnameChain(
      found.replies[0] as ResolverAnswer,
      asked,
      'PTR',
    ).addresses.map((each) => each.replace(/\.$/, ''));
    return host === undefined
      ? failed(name, ERRORS['no-data'])
      : { addresses: [name], name: host, aliases, error: '' };
  }
  const six = yield* ofOneFamily(conf, hosts, name, 'AAAA');
  return six.error === '' ? six : yield* ofOneFamily(conf, hosts, name, 'A');
}
