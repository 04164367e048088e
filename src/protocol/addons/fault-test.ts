/** Test under faults: the page asks for one seed at a time, so it can show progress and stop at any point. */
import type { JournalEntry } from '../action.ts';
import type { Text } from '../text.ts';

export const TESTED_FAULTS = ['restart', 'conflict', 'lost-response', 'stale-cache'] as const;

export type TestedFault = (typeof TESTED_FAULTS)[number];

export const SEEDS_PER_FAULT = 50;

/** The terminal of the test's commands, and the name of its namespace. */
export const TEST_SESSION = 'fault-test';

export interface FaultTestRequest {
  /** The extension, and the instant of the current branch from which the test starts. */
  readonly name: string;
  readonly atUs: number;
  /** Requests with the same number share the runs without faults. */
  readonly test: number;
  /** The key of the object to copy. Without it, or if it is gone, the test chooses one. */
  readonly sample?: string;
  readonly fault: TestedFault;
  /** From 1. */
  readonly seed: number;
}

export interface FaultFailure {
  readonly outcome: 'failed';
  /** How the settled state differs from that without the fault: `count`, `field` or `unsettled`. */
  readonly finding: Text;
  /** The call that the fault hit. */
  readonly faultLine: number;
  /** The last call that wrote what differs, or 0. */
  readonly line: number;
  /** An extra object was created with generateName. */
  readonly isGeneratedName: boolean;
  /** All actions of the failing run, from the start of the world. */
  readonly journal: readonly JournalEntry[];
  /** When the reconcile that the fault hit began. */
  readonly showAtUs: number;
  /** When the extra object was requested, if there is one. */
  readonly extraAtUs?: number;
  /** When the state was compared. */
  readonly endUs: number;
}

/** The object that the test copied, and the keys of all that it could copy. */
export interface Samples {
  readonly kind: string;
  readonly chosen: string;
  readonly keys: readonly string[];
}

/** How many objects of one kind the copy owned after each step of the run without faults. */
export interface OwnedCounts {
  readonly kind: string;
  readonly steps: readonly Text[];
  /** It owned more after its change was undone than before the change. */
  readonly hasLeftovers: boolean;
}

export type FaultTestResult = { readonly samples?: Samples; readonly counts?: OwnedCounts } & (
  | { readonly outcome: 'passed' }
  /** The fault did not fire. `hasWrite` is false if no write suits it, as when a controller never updates. */
  | { readonly outcome: 'skipped'; readonly hasWrite: boolean }
  | FaultFailure
  /** No seed can be judged, for example because the controller fails without any fault. */
  | { readonly outcome: 'untestable'; readonly problem: Text }
);
