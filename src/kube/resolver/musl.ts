/**
 * What musl asks (Alpine's C library, before 1.2.4): every server at once, over UDP only, and a search list that ends with the first name that exists, whether
 * or not it has an address. Models src/network/lookup_name.c and res_msend.c.
 */
import { parseIp } from '../notation/ip-address.ts';
import { followCnameChain } from './answers.ts';
import { fullyQualified } from './domain-name.ts';
import { findInHosts } from './hosts-file.ts';
import type { ResolvConf } from './resolv-conf.ts';
import { type LookupGenerator, failed, isAnswer, type LookupResult, type ResolverReply } from './types.ts';

const NOT_FOUND = 'Name does not resolve';
const TRY_AGAIN = 'Try again';
const FAILED = 'Non-recoverable error';
const NAME_MAX = 256;
const ADDRESSES_MAX = 48;

/** What settles a question: any answer that does not ask to come again. */
const settles = (reply: ResolverReply | undefined) =>
  isAnswer(reply) && (reply.rcode === 'NOERROR' || reply.rcode === 'NXDOMAIN');

/** One name: undefined when it does not exist, so that the search goes on. */
function* query(
  conf: ResolvConf,
  name: string,
  types: readonly string[],
): LookupGenerator<LookupResult | undefined> {
  const settled: (ResolverReply | undefined)[] = types.map(() => undefined);
  for (let attempt = 0; attempt < conf.attempts; attempt += 1) {
    const open = types.flatMap((type, i) => (settles(settled[i]) ? [] : [{ type, i }]));
    if (open.length === 0) break;
    const sent = open.flatMap(({ type, i }) => conf.servers.map((server) => ({ type, i, server })));
    const replies = yield sent.map(({ type, server }) => ({
      name,
      type,
      server,
      transport: 'udp' as const,
      ednsSizeInBytes: null,
      isAuthenticDataAsked: false,
      timeoutInUs: Math.ceil(conf.timeoutInUs / conf.attempts),
    }));
    sent.forEach(({ i }, n) => {
      if (!settles(settled[i])) settled[i] = isAnswer(replies[n]) ? replies[n] : settled[i];
    });
  }
  const found = settled.flatMap((reply, i) =>
    isAnswer(reply) ? [followCnameChain(reply, name, types[i] as string)] : [],
  );
  const addresses = found.flatMap((each) => each.addresses).slice(0, ADDRESSES_MAX);
  const [first] = settled;
  if (addresses.length > 0) return { ...(found[0] as (typeof found)[0]), addresses, error: '' };
  if (!isAnswer(first) || first.rcode === 'SERVFAIL') return failed(name, TRY_AGAIN);
  if (first.rcode === 'NXDOMAIN') return undefined;
  return failed(name, first.rcode === 'NOERROR' ? NOT_FOUND : FAILED);
}

export function* muslLookup(
  conf: ResolvConf,
  hosts: string,
  name: string,
  isIpv4Only: boolean,
): LookupGenerator<LookupResult> {
  if (parseIp(name)) return { addresses: [name], name, aliases: [], error: '' };
  const inFile = findInHosts(hosts, name, isIpv4Only ? [4] : [4, 16]);
  if (inFile) return inFile;
  const types = isIpv4Only ? ['A'] : ['A', 'AAAA'];
  const dots = name.split('.').length - 1;
  const domains = dots >= conf.ndots || name.endsWith('.') ? [] : conf.search;
  for (const domain of domains) {
    if (name.length + 1 + domain.length >= NAME_MAX) continue;
    const found = yield* query(conf, fullyQualified(`${name}.${domain}`), types);
    if (found !== undefined) return found;
  }
  return (yield* query(conf, fullyQualified(name), types)) ?? failed(name, NOT_FOUND);
}
