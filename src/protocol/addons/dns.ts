/** What CoreDNS reports about itself for its inside view. */

export interface AnsweredQuestion {
  /** When the query arrived. */
  readonly atUs: number;
  readonly from: string;
  readonly name: string;
  readonly type: string;
  readonly rcode: string;
  /** The data of the records, such as `10.96.0.1`. */
  readonly answers: readonly string[];
  readonly isFromCache: boolean;
}

export interface CorednsDetail {
  readonly kind: 'coredns';
  /** The most recent queries, newest first. */
  readonly answered: readonly AnsweredQuestion[];
}
