/** What Labs mode shows. The page has one of these stores. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { FileProblem } from '../../../base/schema/file-problem.ts';
import type { Attempt, Grade } from '../../../labs/attempt.ts';
import type { Lab } from '../../../labs/format/lab.ts';
import type { Action } from '../../../protocol/action.ts';
import type { CheckResult } from '../../../protocol/lab.ts';
import type { TranslatableText } from '../../kit/i18n.ts';
import type { Session } from '../../session/session.ts';
import type { TypedAhead } from '../../widgets/terminal-input/terminal-input.ts';
import type { LabRun } from './run.ts';

/** The pages outside a run. Their names are in the URL. */
export const OVERVIEW_PAGES = ['index', 'assignments', 'grading'] as const;
export type OverviewPage = (typeof OVERVIEW_PAGES)[number];
/** While another tab owns the run, `run` names it and there are no tasks. */
type OtherTabPage = 'open-elsewhere' | 'taken-over';
export type LabsPage = OverviewPage | OtherTabPage | 'loading' | 'run' | 'results';

export interface TaskBranch {
  readonly name: string;
  /** Absent for the current branch, whose actions are the attempt's. */
  readonly actions?: Attempt['actions'];
  /** How far it has run. Absent for the current branch, and in older saved runs. */
  readonly endUs?: number;
}

export interface LabTask {
  readonly lab: Lab;
  /** Follows the cluster until `isSubmitted`, which ends the task. */
  readonly attempt: Attempt;
  /** Undefined while there is only one. */
  readonly branches?: readonly TaskBranch[] | undefined;
  /** The latest results of the checks that have no experiment. */
  readonly live: readonly CheckResult[];
  /** By check ID, the simulated instant since which it passes. */
  readonly passingSinceUs: Readonly<Record<string, number>>;
  /** The latest Submit. In practice mode, a failed one does not end the task. */
  readonly grade: Grade | null;
  /** A check that failed in `grade` although it was passing live. It is not saved. */
  readonly unstableId?: string | undefined;
  /** In a mock exam, the student wants to come back to it. */
  readonly isFlagged?: boolean;
  /** The saves that would write the text in its vi and nano. Grading decides which of them join the attempt. */
  readonly unwritten?: readonly Action[];
  /** What waits in its terminals while another task is shown. A reload finds only its text, in a draft. */
  readonly typedAhead?: readonly TypedAhead[];
}

/** Why a lab could not be opened. */
export interface LabsError {
  readonly text: TranslatableText;
  readonly problems: readonly FileProblem[];
}

export interface LabsState {
  readonly page: LabsPage;
  readonly run: LabRun | null;
  readonly tasks: readonly LabTask[];
  readonly current: number;
  /** The cluster of the current task. Inside the player, `useSession()` returns it. */
  readonly session: Session | null;
  /** Changes whenever the current task needs a new cluster. */
  readonly generation: number;
  /** On the wall clock. Null without a time limit, and until the first cluster is ready. */
  readonly deadlineInMs: number | null;
  readonly isSubmitting: boolean;
  /** Set while somebody's hand-in is shown. Nothing is saved. */
  readonly review: { readonly student: string; readonly returnTo: OverviewPage } | null;
  readonly error: LabsError | null;
}

export const NO_RUN = {
  run: null,
  tasks: [],
  current: 0,
  deadlineInMs: null,
  isSubmitting: false,
  review: null,
} as const satisfies Partial<LabsState>;

export const labsStore = createStore<LabsState>(() => ({
  ...NO_RUN,
  page: 'index',
  session: null,
  generation: 0,
  error: null,
}));

/** The selector must not create objects. */
export const useLabs = <T>(select: (state: LabsState) => T): T => useStore(labsStore, select);

export const currentTask = ({ tasks, current }: LabsState = labsStore.getState()): LabTask | undefined =>
  tasks[current];

/** Undefined outside a run. */
export const useTask = (): LabTask | undefined => useLabs(currentTask);

/** As in the real exam, you check your own work until the task has ended. */
export const hidesChecks = (state: LabsState): boolean =>
  state.run?.mode === 'exam' && currentTask(state)?.attempt.isSubmitted === false;

export const isRunFinished = ({ tasks }: Pick<LabsState, 'tasks'>): boolean =>
  tasks.every(({ attempt }) => attempt.isSubmitted);

/** A page that was closed or asleep notices the deadline only later. */
export const endedAttempt = (attempt: Attempt, atInMs: number, deadlineInMs: number | null): Attempt => ({
  ...attempt,
  isSubmitted: true,
  finishedInMs: attempt.finishedInMs ?? Math.min(atInMs, deadlineInMs ?? Infinity),
});

/** Finds the task by its lab, so that a late result cannot reach the task of another run. */
export function updateTask(lab: Lab, change: (task: LabTask) => Partial<LabTask>): void {
  labsStore.setState(({ tasks }) => ({
    tasks: tasks.map((task) => (task.lab === lab ? { ...task, ...change(task) } : task)),
  }));
}

/** Does nothing once the attempt is submitted. */
export function updateAttempt(lab: Lab, change: (attempt: Attempt) => Partial<Attempt>): void {
  updateTask(lab, ({ attempt }) =>
    attempt.isSubmitted ? {} : { attempt: { ...attempt, ...change(attempt) } },
  );
}
