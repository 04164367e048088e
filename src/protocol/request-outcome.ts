/** What the simulator records about requests, so that failed ones can be diagnosed. */

/** The outcome of a request that has had no response. */
export const PENDING = 'pending';

/** The latest request of a Pod to one address and port, or its latest DNS query for one name. */
export interface PodRequest {
  /** The Pod's key. */
  readonly pod: string;
  readonly protocol: 'TCP' | 'UDP';
  readonly address: string;
  readonly port: number;
  /** The name in a DNS query, with the search domain that the resolver added. */
  readonly lookup?: string;
  /** Of an HTTP request. */
  readonly host?: string;
  readonly path?: string;
  readonly atUs: number;
  /** No response or error has come for the request at `atUs`, so `outcome` is that of an earlier one. */
  readonly isOpen: boolean;
  /** An HTTP status, a DNS response code, a socket error such as `ECONNREFUSED`, or `pending`. */
  readonly outcome: string;
  /** Since when requests have had this outcome. */
  readonly sinceUs: number;
}

/** An API request that authorization refused. */
export interface DeniedRequest {
  readonly user: string;
  readonly groups: readonly string[];
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  /** The part that sent it. */
  readonly client: string;
  /** The API server's response. */
  readonly message: string;
  readonly atUs: number;
}

/** True for an HTTP error status, a socket error, a failed DNS query and a missing response. */
export const isFailedOutcome = (outcome: string): boolean =>
  /^([45]\d\d|E[A-Z]{4,}|NXDOMAIN|SERVFAIL|REFUSED|TLS alert|pending)$/.test(outcome);

/** External requests are waiting, and none has ended for much longer than the gap between two of them. */
export const isStalled = (
  {
    waiting,
    recentAtUs,
    perSecond,
  }: { readonly waiting: number; readonly recentAtUs: number; readonly perSecond: number },
  nowUs: number,
): boolean => waiting > 0 && nowUs - recentAtUs > 900_000 + 2_000_000 / Math.max(1, perSecond);
