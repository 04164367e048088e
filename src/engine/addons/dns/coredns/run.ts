/**
 * One request on its way through the chain. Plugins are pure but for this object, which lives as long as the request is served and holds what changes: at the
 * end the next server is made of it. Where an upstream has not answered yet, `missing` is set and the whole run is thrown away.
 */
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { DnsMessage } from '../../../wires/dns.ts';
import type { CacheState, DnsRequest, DnsServer, UpstreamQuestion, UpstreamReply } from './types.ts';

/** A plugin wrote a reply, or says with which code the server is to answer, and why. */
export type Outcome =
  | { readonly kind: 'written'; readonly message: DnsMessage }
  | { readonly kind: 'failed'; readonly rcode: 'SERVFAIL' | 'REFUSED'; readonly error: string | null };

export type Next = (request: DnsRequest) => Outcome;

export interface Run {
  readonly server: DnsServer;
  readonly nowUs: number;
  readonly chance: () => number;
  readonly replies: readonly UpstreamReply[];
  caches: SortedMap<CacheState>;
  counters: SortedMap<number>;
  loops: DnsServer['loops'];
  readonly logs: string[];
  missing: UpstreamQuestion | null;
  fatal: string | null;
  /** The whole server once more, for a name that an answer leads to. */
  readonly lookUp: (request: DnsRequest, name: string, type: string) => DnsMessage;
}

export function count(run: Run, series: string): void {
  run.counters = run.counters.with(series, (run.counters.get(series) ?? 0) + 1);
}
