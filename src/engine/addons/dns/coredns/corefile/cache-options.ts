/** Options of the cache plugin. Models plugin/cache/setup.go. */
import { fullyQualified } from '../../../../../kube/resolver/domain-name.ts';
import type { CacheConfig, CacheLimits } from '../config.ts';
import { CorefileError, ONCE, type TokenReader } from './token-reader.ts';
import { readAtLeast, readDuration, readInteger } from './values.ts';
import { zonesOf } from './zones.ts';

type Kind = 'success' | 'denial';
type Draft = { -readonly [F in keyof CacheConfig]: CacheConfig[F] };

const ENTRIES_MAX = 10_000;
const TTL_MIN_IN_SECONDS = 5;
const TTL_MAX_IN_SECONDS = 3600;
const SERVFAIL_MAX_IN_US = 300_000_000;

const ttlMax = (text: string) =>
  readAtLeast(text, 1, (ttl) => `cache TTL can not be zero or negative: ${ttl}`);

/** `success CAPACITY [TTL] [MINTTL]` */
function readLimits(reader: TokenReader, limits: CacheLimits): CacheLimits {
  const [entries, ttl, least] = reader.remainingArguments();
  if (entries === undefined) throw reader.argumentError();
  return {
    except: limits.except,
    entriesMax: readInteger(entries),
    ttlMaxInSeconds: ttl === undefined ? limits.ttlMaxInSeconds : ttlMax(ttl),
    ttlMinInSeconds:
      least === undefined
        ? limits.ttlMinInSeconds
        : readAtLeast(least, 0, (min) => `cache min TTL can not be negative: ${min}`),
  };
}

/** `disable success|denial [ZONES...]` */
function readDisabled(reader: TokenReader, draft: Draft): void {
  const [kind, ...zones] = reader.remainingArguments();
  if (kind === undefined) throw reader.argumentError();
  if (kind !== 'success' && kind !== 'denial')
    throw new CorefileError('cache type for disable must be "success" or "denial"');
  const except = zones.length === 0 ? ['.'] : zones.map((zone) => fullyQualified(zone).toLowerCase());
  draft[kind] = { ...draft[kind], except };
}

function readServfail(reader: TokenReader): number {
  const [duration, more] = reader.remainingArguments();
  if (duration === undefined || more !== undefined) throw reader.argumentError();
  const inUs = readDuration(duration);
  if (inUs < 0) throw new CorefileError('invalid negative ttl for servfail');
  if (inUs > SERVFAIL_MAX_IN_US)
    throw new CorefileError('caching SERVFAIL responses over 5 minutes is not permitted');
  return Math.floor(inUs / 1_000_000);
}

function readOption(reader: TokenReader, draft: Draft): void {
  const option = reader.value;
  switch (option) {
    case 'success':
    case 'denial':
      draft[option satisfies Kind] = readLimits(reader, draft[option]);
      break;
    case 'disable':
      readDisabled(reader, draft);
      break;
    case 'servfail':
      draft.servfailInSeconds = readServfail(reader);
      break;
    case 'keepttl':
      if (reader.nextArgument()) throw reader.argumentError();
      draft.keepsTtl = true;
      break;
    case 'prefetch':
    case 'serve_stale':
      throw reader.error(`${option} is not simulated`);
    default:
      throw reader.argumentError();
  }
}

/** `cache [TTL] [ZONES...] { ... }`; `id` tells it from the caches of other server blocks. */
export function readCache(reader: TokenReader, keys: readonly string[], id: string): CacheConfig {
  reader.next();
  const given = [...reader.remainingArguments()];
  const first =
    given[0] !== undefined && /^[-+]?\d+$/.test(given[0]) ? ttlMax(given.shift() as string) : undefined;
  const limits = (ttlMaxInSeconds: number): CacheLimits => ({
    entriesMax: ENTRIES_MAX,
    ttlMaxInSeconds,
    ttlMinInSeconds: TTL_MIN_IN_SECONDS,
    except: [],
  });
  const draft: Draft = {
    plugin: 'cache',
    id,
    zones: zonesOf(given, keys),
    success: limits(first ?? TTL_MAX_IN_SECONDS),
    denial: limits(first ?? TTL_MAX_IN_SECONDS / 2),
    servfailInSeconds: TTL_MIN_IN_SECONDS,
    keepsTtl: false,
  };
  while (reader.nextOption()) readOption(reader, draft);
  if (reader.next()) throw new CorefileError(ONCE);
  return draft;
}
