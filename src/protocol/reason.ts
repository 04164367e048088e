/**
 * Why a component acts or waits: what it wanted, what it saw, and any deadline. A Reason is not an event. It has no id,
 * and is in no hash, so recording one never changes a run.
 */

/** Both sides are numbers: counts, seconds, Unix times, or a metric's target and reading. */
export type AmountRule =
  | 'pods'
  | 'replicas'
  | 'rollout'
  | 'history'
  | 'completions'
  | 'failures'
  | 'backoff'
  | 'deadline'
  | 'ttl'
  | 'schedule'
  | 'schedule.wait'
  | 'usage'
  | 'usage.hold'
  | 'bounds'
  | 'disabled'
  | 'heartbeat'
  | 'toleration'
  | 'toleration.wait'
  | 'probe';

/** Both sides are lists of named things. */
export type ListRule =
  | 'template'
  | 'paused'
  | 'suspended'
  | 'ordinals'
  | 'order'
  | 'revision'
  | 'nodes'
  | 'adopt'
  | 'release'
  | 'replace'
  | 'policy'
  | 'endpoints'
  | 'owner'
  | 'foreground'
  | 'orphan'
  | 'dependents'
  | 'contents'
  | 'emptied'
  | 'missing'
  | 'volume'
  | 'consumer'
  | 'unbound'
  | 'provision'
  | 'available'
  | 'reclaim'
  | 'unused'
  | 'used'
  | 'metrics'
  | 'conditions'
  | 'taint'
  | 'abandoned'
  | 'generated'
  | 'address'
  | 'containers'
  | 'mount';

/** Names and values are the API's own words, such as `app=web` or `Ready`, and are not translated. */
export interface Entry {
  readonly name: string;
  readonly value?: string | undefined;
  /** Whether it is as wanted. */
  readonly mark?: 'match' | 'miss' | 'waiting' | undefined;
}

/** The first few entries of a list, and its length. */
export interface Entries {
  readonly first: readonly Entry[];
  readonly count: number;
}

interface ReasonOf<Rule, Side> {
  readonly rule: Rule;
  /** The key of the object that was reconciled. */
  readonly subject: string;
  readonly wanted: Side;
  readonly saw: Side;
  /** When the component looks again or acts, if it waits for a known instant. */
  readonly untilUs?: number | undefined;
  /** Further facts for the rule's texts. */
  readonly params?: Readonly<Record<string, string | number>> | undefined;
}

export type AmountReason = ReasonOf<AmountRule, number>;
export type ListReason = ReasonOf<ListRule, Entries>;
export type Reason = AmountReason | ListReason;

export const isListReason = (reason: Reason): reason is ListReason => typeof reason.wanted !== 'number';

export const countOf = (side: number | Entries): number => (typeof side === 'number' ? side : side.count);

/** A decision that sends no request to the API, such as a wait. */
export interface RecordedReason {
  readonly atUs: number;
  readonly reason: Reason;
}
