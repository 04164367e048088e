/**
 * CoreDNS as a function: a server and a request give the next server and a reply, or a question for an upstream. Models core/dnsserver/server.go and
 * miekg/dns' acceptance of messages.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { fullyQualified, labelsOf } from '../../../../kube/resolver/domain-name.ts';
import type { DnsMessage } from '../../../wires/dns.ts';
import { runChain } from './chain.ts';
import { EMPTY_INDEX } from './cluster-index.ts';
import type { CorednsConfig, SiteConfig } from './config.ts';
import { scrubReply, replyTo, withEdns } from './reply.ts';
import { count, type Run } from './run.ts';
import type {
  DnsRequest,
  DnsServer,
  ServeResult,
  ServerEnv,
  UpstreamReply,
  PendingRequest,
} from './types.ts';

const NOTIFY = 4;
/** Lookups that lead to lookups: an ExternalName in one zone of the server may lead to one in another. */
const DEPTH_MAX = 10;

export function createServer(config: CorednsConfig, localIps: readonly string[]): DnsServer {
  return {
    config,
    cluster: EMPTY_INDEX,
    hasSynced: false,
    localIps,
    caches: SortedMap.empty(),
    counters: SortedMap.empty(),
    loops: SortedMap.empty(),
    forwarding: 0,
    forwarded: 0,
  };
}

/** What is said of a message before any plugin sees it: nothing, a refusal, or undefined for one that is fine. */
function refusalOf(message: DnsMessage): DnsMessage | 'silence' | undefined {
  if (message.isResponse) return 'silence';
  const refused = (rcode: string, opcode: number): DnsMessage => ({
    ...message,
    rcode,
    opcode,
    isResponse: true,
    isAuthoritative: false,
    questions: [],
    answers: [],
    authorities: [],
    additionals: [],
    edns: null,
  });
  if (message.opcode !== 0 && message.opcode !== NOTIFY) return refused('NOTIMP', message.opcode);
  if (message.damage === 'unreadable') return refused('FORMERR', 0);
  if (message.damage === undefined && message.questions.length !== 1) return refused('FORMERR', 0);
  return undefined;
}

/** The server block for a name: that of the longest zone. DS records belong to the zone above. */
function siteFor(
  { sites }: CorednsConfig,
  request: DnsRequest,
  name: string,
  type: string,
): SiteConfig | undefined {
  const own = sites.filter((site) => site.port === request.port && site.transport === 'dns');
  const labels = labelsOf(name.toLowerCase());
  let found: SiteConfig | undefined;
  for (let from = 0; from <= labels.length; from += 1) {
    const zone = fullyQualified(labels.slice(from).join('.'));
    const site = own.find((each) => each.zone === zone);
    if (site === undefined) continue;
    found = site;
    if (type !== 'DS') break;
  }
  return found;
}

function route(run: Run, request: DnsRequest): DnsMessage {
  const { message, port } = request;
  const [question] = message.questions;
  const refused = (rcode: string) => {
    const family = request.client.ip.includes(':') ? 2 : 1;
    count(
      run,
      `coredns_dns_requests_total{family="${family}",proto="${request.transport}",server="dns://:${port}",type="other",view="",zone="dropped"}`,
    );
    return withEdns(replyTo(message, rcode), message);
  };
  if (question === undefined) return refused('SERVFAIL');
  const { sites } = run.server.config;
  const takesAllClasses = sites.some(
    (site) => site.port === port && site.plugins.some(({ plugin }) => plugin === 'forward'),
  );
  if (question.class !== 'IN' && !takesAllClasses) return refused('REFUSED');
  if (message.edns !== null && message.edns.version !== 0)
    return {
      ...replyTo(message, 'BADVERS'),
      edns: { sizeInBytes: 0, version: 0, isDnssecOk: false, options: [] },
    };
  const site = siteFor(run.server.config, request, question.name, question.type);
  if (site === undefined || site.plugins.length === 0) return refused('REFUSED');
  const outcome = runChain(site.plugins, request, run);
  return scrubReply(outcome.kind === 'written' ? outcome.message : replyTo(message, outcome.rcode), request);
}

function serve(
  server: DnsServer,
  request: DnsRequest,
  replies: readonly UpstreamReply[],
  { nowUs, chance }: ServerEnv,
): ServeResult {
  const refusal = refusalOf(request.message);
  if (refusal === 'silence') return { kind: 'silence', server, logs: [], fatal: null };
  if (refusal !== undefined) return { kind: 'answer', message: refusal, server, logs: [], fatal: null };
  let depth = 0;
  const run: Run = {
    server,
    nowUs,
    chance,
    replies,
    caches: server.caches,
    counters: server.counters,
    loops: server.loops,
    logs: [],
    missing: null,
    fatal: null,
    lookUp: (asking, name, type) => {
      const questions = [{ name: fullyQualified(name), type, class: 'IN' }];
      const again = { ...asking, message: { ...asking.message, questions } };
      if (depth >= DEPTH_MAX) return replyTo(again.message, 'SERVFAIL');
      depth += 1;
      const reply = route(run, again);
      depth -= 1;
      return reply;
    },
  };
  const message = route(run, request);
  if (run.missing !== null && run.fatal === null)
    return {
      kind: 'forward',
      waiting: { request, replies, question: run.missing },
      // The run is thrown away but for what the loop plugin saw: the question itself may come back.
      server: {
        ...server,
        loops: replies.length === 0 ? run.loops : server.loops,
        forwarding: server.forwarding + (replies.length === 0 ? 1 : 0),
        forwarded: server.forwarded + 1,
      },
      logs: [],
      fatal: null,
    };
  return {
    kind: 'answer',
    message,
    server: {
      ...server,
      caches: run.caches,
      counters: run.counters,
      loops: replies.length === 0 ? run.loops : server.loops,
      forwarding: server.forwarding - (replies.length === 0 ? 0 : 1),
    },
    logs: run.logs,
    fatal: run.fatal,
  };
}

/** Answers a request, or says whom to ask first. */
export function answer(server: DnsServer, request: DnsRequest, surroundings: ServerEnv): ServeResult {
  return serve(server, request, [], surroundings);
}

/** Goes on with a request whose upstream has answered, or has not: then `came` says why. */
export function resume(
  server: DnsServer,
  { request, replies, question }: PendingRequest,
  came: UpstreamReply['came'],
  surroundings: ServerEnv,
): ServeResult {
  return serve(server, request, [...replies, { asked: question, came }], surroundings);
}
