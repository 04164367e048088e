import type { PartId, Wire } from '../../../protocol/ids.ts';

/** How an idle edge is drawn: a watch is dotted though it runs over http. */
export type EdgePattern = Wire | 'watch';

/** Two anchors that talk. An anchor is a card, or a part inside a machine's card. */
export interface GraphEdge {
  readonly id: string;
  readonly a: string;
  readonly b: string;
  readonly wire: Wire;
  readonly pattern: EdgePattern;
  /** The links it stands for, as pairs of parts (a side first). */
  readonly pairs: readonly (readonly [PartId, PartId])[];
  /** Not drawn at all while nothing is on it. */
  readonly isQuiet?: true;
}
