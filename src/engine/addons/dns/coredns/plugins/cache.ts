/** cache: keeps answers as long as their records allow. Models plugin/cache: cache.go, handler.go, item.go. */
import { Hasher, hashToHex } from '../../../../../base/hashing/hash.ts';
import { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import { closestZone } from '../../../../../kube/resolver/domain-name.ts';
import type { DnsRecord } from '../../../../../kube/resolver/types.ts';
import type { DnsMessage } from '../../../../wires/dns.ts';
import type { CacheConfig, CacheLimits } from '../config.ts';
import { kindOf, type MessageKind } from '../message-kind.ts';
import { replyTo } from '../reply.ts';
import { count, type Next, type Outcome, type Run } from '../run.ts';
import type { CachedAnswer, CacheState, DnsRequest } from '../types.ts';

const TTL_MAX_IN_SECONDS = 3600;
const TTL_MIN_IN_SECONDS = 5;
const NONE: CacheState = { success: SortedMap.empty(), denial: SortedMap.empty() };

/** Questions that differ in these things have answers of their own. Hashed, so that an eviction hits any of them alike. */
function keyOf({ questions, edns, isCheckingDisabled }: DnsMessage): string {
  const [question] = questions;
  const hasher = new Hasher();
  hasher.text(question?.name.toLowerCase() ?? '');
  hasher.text(question?.type ?? '');
  hasher.int((edns?.isDnssecOk ? 2 : 0) + (isCheckingDisabled ? 1 : 0));
  return hashToHex(hasher.value());
}

const withTtl = (records: readonly DnsRecord[], ttlInSeconds: number) =>
  records.map((record) => (record.ttlInSeconds === ttlInSeconds ? record : { ...record, ttlInSeconds }));

const ttlLeft = ({ ttlInSeconds, storedAtUs }: CachedAnswer, nowUs: number) =>
  ttlInSeconds - Math.floor((nowUs - storedAtUs) / 1_000_000);

function find(map: SortedMap<CachedAnswer>, key: string, { questions }: DnsMessage, nowUs: number) {
  const kept = map.get(key);
  const [question] = questions;
  const isMeant = kept?.type === question?.type && kept?.name.toLowerCase() === question?.name.toLowerCase();
  return kept !== undefined && isMeant && ttlLeft(kept, nowUs) > 0 ? kept : undefined;
}

/** A reply made of a kept answer. It claims authority, because old resolvers throw away what does not. */
function replyFrom(kept: CachedAnswer, query: DnsMessage, ttl: number): DnsMessage {
  return {
    ...replyTo(query, kept.rcode, {
      isAuthoritative: true,
      answers: withTtl(kept.answers, ttl),
      authorities: withTtl(kept.authorities, ttl),
      additionals: withTtl(kept.additionals, ttl),
    }),
    isRecursionAvailable: kept.isRecursionAvailable,
    isAuthenticData: kept.isAuthenticData && (query.edns?.isDnssecOk || query.isAuthenticData || false),
  };
}

/** The shortest life among the records, within the limits of the configuration. */
function ttlOf(config: CacheConfig, message: DnsMessage, kind: MessageKind): number {
  if (kind === 'server-error') return config.servfailInSeconds;
  const isDenial = kind === 'name-error' || kind === 'no-data';
  const { ttlMinInSeconds, ttlMaxInSeconds } = isDenial ? config.denial : config.success;
  const records = [...message.answers, ...message.authorities, ...message.additionals];
  const hasLife = (kind === 'answer' || isDenial) && records.length > 0;
  const shortest = hasLife
    ? records.reduce((least, { ttlInSeconds }) => Math.min(least, ttlInSeconds), TTL_MAX_IN_SECONDS)
    : TTL_MIN_IN_SECONDS;
  return Math.min(Math.max(shortest, ttlMinInSeconds), ttlMaxInSeconds);
}

function put(
  map: SortedMap<CachedAnswer>,
  key: string,
  answer: CachedAnswer,
  limits: CacheLimits,
  chance: () => number,
): SortedMap<CachedAnswer> {
  if (map.size < limits.entriesMax || map.has(key)) return map.with(key, answer);
  const from = Math.floor(chance() * 0x1_0000_0000)
    .toString(16)
    .padStart(8, '0');
  const [victim] = map.range(from, undefined, 1)[0] ?? map.range('', undefined, 1)[0] ?? [''];
  return map.without(victim).with(key, answer);
}

/** Keeps a fresh reply where it may; the reply leaves with the same life as the kept one. */
function keep(
  config: CacheConfig,
  message: DnsMessage,
  query: DnsMessage,
  key: string,
  run: Run,
): DnsMessage {
  const kind = kindOf(message);
  const ttl = ttlOf(config, message, kind);
  const reply: DnsMessage = {
    ...message,
    answers: withTtl(message.answers, ttl),
    authorities: withTtl(message.authorities, ttl),
    additionals: withTtl(message.additionals, ttl),
    isAuthenticData: message.isAuthenticData && (query.edns?.isDnssecOk || query.isAuthenticData || false),
  };
  const [question] = message.questions;
  const isKept = !message.isTruncated && kind !== 'other' && kind !== 'meta' && ttl > 0;
  if (!isKept || question === undefined) return reply;
  const where = kind === 'answer' || kind === 'delegation' ? 'success' : 'denial';
  const limits = config[where];
  if (closestZone(limits.except, question.name) !== undefined) return reply;
  const answer: CachedAnswer = {
    name: question.name,
    type: question.type,
    rcode: reply.rcode,
    isRecursionAvailable: reply.isRecursionAvailable,
    isAuthenticData: reply.isAuthenticData,
    answers: reply.answers,
    authorities: reply.authorities,
    additionals: reply.additionals,
    ttlInSeconds: ttl,
    storedAtUs: run.nowUs,
  };
  const state = run.caches.get(config.id) ?? NONE;
  run.caches = run.caches.with(config.id, {
    ...state,
    [where]: put(state[where], key, answer, limits, run.chance),
  });
  return reply;
}

export function serveCache(config: CacheConfig, request: DnsRequest, next: Next, run: Run): Outcome {
  const { message } = request;
  if (closestZone(config.zones, message.questions[0]?.name ?? '.') === undefined) return next(request);
  const labels = `server="dns://:${request.port}"`;
  const zones = `view="",zones="${config.zones.join()}"`;
  const key = keyOf(message);
  const state = run.caches.get(config.id) ?? NONE;
  count(run, `coredns_cache_requests_total{${labels},${zones}}`);
  for (const type of ['denial', 'success'] as const) {
    const kept = find(state[type], key, message, run.nowUs);
    if (kept === undefined) continue;
    count(run, `coredns_cache_hits_total{${labels},type="${type}",${zones}}`);
    const ttl = config.keepsTtl ? kept.ttlInSeconds : ttlLeft(kept, run.nowUs);
    return { kind: 'written', message: replyFrom(kept, message, ttl) };
  }
  count(run, `coredns_cache_misses_total{${labels},${zones}}`);
  const outcome = next(request);
  return outcome.kind === 'written'
    ? { kind: 'written', message: keep(config, outcome.message, message, key, run) }
    : outcome;
}
