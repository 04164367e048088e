/** What the grading page knows, and the replays that follow from it. */
import { type AssignmentOutline, type OutlinedLab, seedFor } from '../../../labs/assignment.ts';
import type { Attempt, Grade } from '../../../labs/attempt.ts';
import type { Lab, LabSource } from '../../../labs/format/lab.ts';
import type { HandIn } from '../../../labs/hand-in.ts';
import type { JournalEntry } from '../../../protocol/action.ts';
import type { Text } from '../../../protocol/text.ts';
import type { LoadedAssignment, LoadedLab } from '../assignments/load-assignment.ts';

export interface Entry {
  readonly id: number;
  /** The file or link that it came from. */
  readonly name: string;
  readonly handIn: HandIn;
}

export interface Refusal {
  readonly name: string;
  readonly cause: Text;
}

export type Outcome =
  | {
      readonly kind: 'graded';
      readonly lab: Lab;
      readonly attempt: Attempt;
      readonly grade: Grade;
      /** The actions whose target the replay could not be sure of. */
      readonly uncertain: readonly JournalEntry[];
    }
  | { readonly kind: 'failed'; readonly cause: Text };

export interface GradingState {
  /** The teacher's copy. Without it, each hand-in is graded against the assignment that it names. */
  readonly assignment: LoadedAssignment | null;
  /** The built-in labs that the hand-ins name. */
  readonly builtIn: ReadonlyMap<string, LoadedLab>;
  readonly entries: readonly Entry[];
  readonly refusals: readonly Refusal[];
  /** By `Replay.key`. */
  readonly outcomes: ReadonlyMap<string, Outcome>;
  readonly isRunning: boolean;
}

export interface Replay {
  readonly key: string;
  readonly entry: Entry;
  readonly source: LabSource;
  readonly attempt: Attempt;
}

export const expectedOutline = ({ assignment }: GradingState, { handIn }: Entry): AssignmentOutline =>
  assignment?.outline ?? handIn.assignment;

/** A lab's files come from the teacher or from this page, never from a hand-in. */
export function findLab(state: GradingState, { id, isCustom }: OutlinedLab): LoadedLab | undefined {
  if (state.assignment !== null) return state.assignment.labs.get(id);
  return isCustom ? undefined : state.builtIn.get(id);
}

export const attemptAt = ({ handIn }: Entry, lab: OutlinedLab): Attempt | undefined =>
  handIn.attempts.find(({ id, actions }) => id === lab.id && actions.length > 0);

/** Undefined if the student did nothing in the lab, or if its files are missing. */
export function replayOf(state: GradingState, entry: Entry, lab: OutlinedLab): Replay | undefined {
  const { student } = entry.handIn;
  const claimed = attemptAt(entry, lab);
  const source = findLab(state, lab)?.source;
  if (claimed === undefined || source === undefined) return undefined;
  const attempt = { ...claimed, seed: seedFor(student, lab.id), ...(lab.isCustom && { source }) };
  return { key: JSON.stringify([entry.id, lab.id, lab.isCustom && lab.digest]), entry, source, attempt };
}

export const replaysOf = (state: GradingState): readonly Replay[] =>
  state.entries.flatMap((entry) =>
    expectedOutline(state, entry).labs.flatMap((lab) => replayOf(state, entry, lab) ?? []),
  );
