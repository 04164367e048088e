export type EntryType = 'EntryNormal' | 'EntryConfChange' | 'EntryConfChangeV2';

export interface Entry {
  readonly term: number;
  readonly index: number;
  readonly type: EntryType;
  /** What the state machine gets; undefined for the empty entry of a new leader. A ConfChange for the other types. */
  readonly data: unknown;
  /** Bytes of `data`. */
  readonly size: number;
}
