/** What the audit reads: held frames as JSON, and the record of the run. It declares the few properties that it needs. */
import type { CitedText } from '../../../src/protocol/cited-text.ts';
import type { ActiveFault } from '../../../src/protocol/fault.ts';
import type { Evidence } from '../../../src/protocol/evidence.ts';
import type { EventId, PartId } from '../../../src/protocol/ids.ts';
import type { TraceEvent } from '../../../src/protocol/trace.ts';
import type { ObjectAt } from '../../../src/protocol/update.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Rect extends Point {
  readonly width: number;
  readonly height: number;
}

export interface Item {
  readonly id: string;
  readonly parent: string;
  readonly rect: Rect;
  readonly paint?:
    | {
        readonly kind: string;
        readonly text?: string;
        readonly isMono?: boolean;
        readonly isStruck?: boolean;
        readonly isDashed?: boolean;
        readonly hatch?: string;
        readonly radius?: number;
      }
    | undefined;
  readonly target?:
    | { readonly kind: string; readonly id: string; readonly keys?: readonly string[] }
    | undefined;
  readonly evidence?: Evidence;
}

export interface Wire {
  readonly id: string;
  readonly points: readonly Point[];
  readonly evidence?: Evidence | undefined;
  readonly isHeadless?: boolean;
  /** Set if the step's motion draws it. */
  readonly span?: readonly [number, number];
}

/** One step at its hold. */
export interface HeldFrame {
  readonly items: readonly Item[];
  readonly wires: readonly Wire[];
  readonly atUs: number;
  /** When the step's story began. Nothing older may be shown as current. */
  readonly sinceUs: number;
  /** The command or the fault whose story it is part of. */
  readonly action?: EventId | undefined;
  /** Each with only the variables that its English sentence shows. */
  readonly captions: readonly CitedText[];
}

export interface RunRecord {
  readonly events: readonly TraceEvent[];
  readonly objectWrites: readonly ObjectAt[];
  readonly viewStateAt: (part: PartId, us: number) => unknown;
  readonly faultsAt: (us: number) => readonly ActiveFault[];
}

export const CHECK_NAMES = [
  'citations',
  'ends',
  'verbs',
  'order',
  'values',
  'counts',
  'uids',
  'captions',
  'inferred',
] as const;

export type CheckName = (typeof CHECK_NAMES)[number];

/** What is wrong with one item, wire or caption. */
export type Problem = readonly [id: string, message: string];
