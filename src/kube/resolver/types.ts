/** What a resolver asks and gets. A message of the DNS (engine/wires/dns.ts) has all that an answer needs. */

/** A resource record of class IN; `data` as zone files write it: `10.96.0.1`, `0 100 443 web.default.svc.cluster.local.`. */
export interface DnsRecord {
  readonly name: string;
  readonly type: string;
  readonly ttlInSeconds: number;
  readonly data: string;
}

export interface ResolverQuestion {
  /** Fully qualified. */
  readonly name: string;
  readonly type: string;
  /** Address of the name server. */
  readonly server: string;
  readonly transport: 'udp' | 'tcp';
  /** What the EDNS record says that fits into a datagram; null where none is sent. */
  readonly ednsSizeInBytes: number | null;
  /** Whether the AD bit is set: the sender trusts what the server says about DNSSEC. */
  readonly isAuthenticDataAsked: boolean;
  readonly timeoutInUs: number;
}

export interface ResolverAnswer {
  readonly rcode: string;
  readonly isAuthoritative: boolean;
  readonly isTruncated: boolean;
  readonly answers: readonly DnsRecord[];
}

/** `refused`: nobody listens at that address. */
export type ResolverReply = ResolverAnswer | 'timeout' | 'refused';

export interface LookupResult {
  readonly addresses: readonly string[];
  /** The name that the addresses belong to, without the dot at its end, and others that led to it. */
  readonly name: string;
  readonly aliases: readonly string[];
  /** The library's own words when there is no address; else empty. */
  readonly error: string;
}

/** What a program wrote to its standard output, by lines, and how it ended. */
export interface Printed {
  readonly out: readonly string[];
  readonly exitCode: number;
}

/** A lookup under way: it hands out questions that are sent together, and takes their replies in the same order. */
export type LookupGenerator<T> = Generator<readonly ResolverQuestion[], T, readonly ResolverReply[]>;

export function isAnswer(reply: ResolverReply | undefined): reply is ResolverAnswer {
  return typeof reply === 'object';
}

export function failed(name: string, error: string): LookupResult {
  return { addresses: [], name, aliases: [], error };
}
