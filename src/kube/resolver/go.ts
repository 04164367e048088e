/** What programs written in Go ask, with the resolver of their own that static binaries have. Models net/dnsclient_unix.go and dnsconfig_unix.go. */
import { parseIp } from '../notation/ip-address.ts';
import { followCnameChain } from './answers.ts';
import { fullyQualified } from './domain-name.ts';
import { findInHosts } from './hosts-file.ts';
import type { ResolvConf } from './resolv-conf.ts';
import {
  type LookupGenerator,
  failed,
  isAnswer,
  type LookupResult,
  type ResolverAnswer,
  type ResolverReply,
} from './types.ts';

const EDNS_SIZE_IN_BYTES = 1232;
const NAME_MAX = 254;

type Failure = 'no such host' | 'server misbehaving' | 'i/o timeout' | 'connection refused';
type QueryOutcome =
  { readonly answer: ResolverAnswer } | { readonly failure: Failure; readonly server: string };

/** Names below .onion are none of the DNS' business (RFC 7686). */
const isAsked = (name: string) => name.length <= NAME_MAX && !/(^|\.)onion\.$/i.test(name);

function namesOf(conf: ResolvConf, name: string): readonly string[] {
  const full = fullyQualified(name);
  if (name.endsWith('.')) return [full].filter(isAsked);
  const searched = conf.search.map((domain) => fullyQualified(`${full}${domain}`));
  const isFirst = name.split('.').length - 1 >= conf.ndots;
  return (isFirst ? [full, ...searched] : [...searched, full]).filter(isAsked);
}

/** A question on its way from server to server. */
interface Open {
  readonly type: string;
  tries: number;
  transport: 'udp' | 'tcp';
  told: QueryOutcome | undefined;
}

function take(open: Open, reply: ResolverReply | undefined, server: string, conf: ResolvConf): void {
  if (isAnswer(reply) && reply.isTruncated && open.transport === 'udp') {
    open.transport = 'tcp';
    return;
  }
  if (isAnswer(reply) && reply.rcode === 'NOERROR' && reply.answers.length > 0) {
    open.told = { answer: reply };
    return;
  }
  if (isAnswer(reply) && (reply.rcode === 'NXDOMAIN' || reply.rcode === 'NOERROR')) {
    open.told = { failure: 'no such host', server };
    return;
  }
  open.tries += 1;
  open.transport = conf.usesTcp ? 'tcp' : 'udp';
  if (open.tries < conf.servers.length * conf.attempts) return;
  const failure = isAnswer(reply)
    ? 'server misbehaving'
    : reply === 'refused'
      ? 'connection refused'
      : 'i/o timeout';
  open.told = { failure, server };
}

/** One name for every type, each with its own tries. */
function* query(
  conf: ResolvConf,
  name: string,
  types: readonly string[],
): LookupGenerator<readonly QueryOutcome[]> {
  const all = types.map(
    (type): Open => ({ type, tries: 0, transport: conf.usesTcp ? 'tcp' : 'udp', told: undefined }),
  );
  for (;;) {
    const open = all.filter(({ told }) => told === undefined);
    if (open.length === 0) return all.map(({ told }) => told as QueryOutcome);
    const sent = conf.isSingleRequest ? open.slice(0, 1) : open;
    const serverOf = ({ tries }: Open) => conf.servers[tries % conf.servers.length] as string;
    const replies = yield sent.map((each) => ({
      name,
      type: each.type,
      server: serverOf(each),
      transport: each.transport,
      ednsSizeInBytes: EDNS_SIZE_IN_BYTES,
      isAuthenticDataAsked: conf.trustsAuthenticData,
      timeoutInUs: conf.timeoutInUs,
    }));
    sent.forEach((each, i) => take(each, replies[i], serverOf(each), conf));
  }
}

export function* goLookup(conf: ResolvConf, hosts: string, name: string): LookupGenerator<LookupResult> {
  if (parseIp(name)) return { addresses: [name], name, aliases: [], error: '' };
  const inFile = findInHosts(hosts, name, [4, 16]);
  if (inFile) return inFile;
  const types = ['A', 'AAAA'];
  let failure: { readonly failure: Failure; readonly server: string } | undefined;
  for (const asked of namesOf(conf, name)) {
    const told = yield* query(conf, asked, types);
    const found = told.flatMap((each, i) =>
      'answer' in each ? [followCnameChain(each.answer, asked, types[i] as string)] : [],
    );
    const addresses = found.flatMap((each) => each.addresses);
    if (addresses.length > 0) return { ...(found[0] as (typeof found)[0]), addresses, error: '' };
    for (const each of told)
      if ('failure' in each && (failure === undefined || asked === `${name}.`)) failure = each;
  }
  if (failure === undefined) return failed(name, `lookup ${name}: no such host`);
  return failed(name, `lookup ${name} on ${failure.server}:53: ${failure.failure}`);
}
