/** What a running CoreDNS keeps, and what goes along its chain of plugins. */
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { DnsRecord } from '../../../../kube/resolver/types.ts';
import type { DnsMessage } from '../../../wires/dns.ts';
import type { ClusterIndex } from './cluster-index.ts';
import type { CorednsConfig } from './config.ts';

/** An answer in the cache. */
export interface CachedAnswer {
  readonly name: string;
  readonly type: string;
  readonly rcode: string;
  readonly isRecursionAvailable: boolean;
  readonly isAuthenticData: boolean;
  readonly answers: readonly DnsRecord[];
  readonly authorities: readonly DnsRecord[];
  readonly additionals: readonly DnsRecord[];
  readonly ttlInSeconds: number;
  readonly storedAtUs: number;
}

export interface CacheState {
  readonly success: SortedMap<CachedAnswer>;
  readonly denial: SortedMap<CachedAnswer>;
}

/** One CoreDNS: immutable, each question gives the next. */
export interface DnsServer {
  readonly config: CorednsConfig;
  readonly cluster: ClusterIndex;
  /** Whether every list has been read once. */
  readonly hasSynced: boolean;
  /** Addresses of the machine or Pod it runs on, loopback left out: how it finds its own Service. */
  readonly localIps: readonly string[];
  /** By the id of the cache's configuration. */
  readonly caches: SortedMap<CacheState>;
  /** Counters by the text of their series: `coredns_dns_requests_total{…}`. */
  readonly counters: SortedMap<number>;
  /** The name that the loop plugin asks itself for, by zone, and how often it came back; empty once it has stopped looking. */
  readonly loops: SortedMap<{ readonly name: string; readonly seen: number }>;
  /** Requests that wait for an upstream, and questions that were ever sent to one. */
  readonly forwarding: number;
  readonly forwarded: number;
}

export interface DnsRequest {
  readonly message: DnsMessage;
  readonly transport: 'udp' | 'tcp';
  readonly client: { readonly ip: string; readonly port: number };
  /** The port it came to. */
  readonly port: number;
  readonly receivedAtUs: number;
}

/** A question for the name server at `to`: `192.0.2.1:53`. */
export interface UpstreamQuestion {
  readonly to: string;
  readonly transport: 'udp' | 'tcp';
  readonly message: DnsMessage;
}

export interface UpstreamReply {
  readonly asked: UpstreamQuestion;
  /** The answer, or Go's words for why there is none. */
  readonly came: DnsMessage | string;
}

/** A request that waits for an upstream: it is served anew when the reply is there. */
export interface PendingRequest {
  readonly request: DnsRequest;
  /** What upstreams have said to it before. */
  readonly replies: readonly UpstreamReply[];
  readonly question: UpstreamQuestion;
}

/** What became of a request; `logs` are lines for the container's output. `fatal` says that the process ends. */
export type ServeResult = {
  readonly server: DnsServer;
  readonly logs: readonly string[];
  readonly fatal: string | null;
} & (
  | { readonly kind: 'answer'; readonly message: DnsMessage }
  | { readonly kind: 'silence' }
  | { readonly kind: 'forward'; readonly waiting: PendingRequest }
);

export interface ServerEnv {
  readonly nowUs: number;
  /** A number in [0, 1). */
  readonly chance: () => number;
}
