import type { ChangeChunk } from '../base/encoding/change-log.ts';
import type { Hash64 } from '../base/hashing/hash.ts';
import type { JournalEntry, SessionRecord } from './action.ts';
import type { Decision, ChartPicture, ViewState, RuleTraversal } from './view-state.ts';
import type { ActiveFault, FaultImpactRow } from './fault.ts';
import type { FixTrialResult } from './fix-trial.ts';
import type { EventId, PartId, PartKind } from './ids.ts';
import type { FaultTestResult } from './addons/fault-test.ts';
import type { AddOnAnswer } from './addons/queries.ts';
import type { Comparison } from './addons/scheduler-plugins.ts';
import type { ExternalMessage } from './external-client.ts';
import type { Samples } from './experiment.ts';
import type { CheckResult } from './lab.ts';
import type { RequestFacts } from './request-facts.ts';
import type { ActionOutcome } from './preview.ts';
import type { RunSurvey } from './run-survey.ts';
import type { Text } from './text.ts';
import type { TraceEvent } from './trace.ts';

/** A part of the roster and where it stands. */
export interface RosterEntry {
  readonly id: PartId;
  readonly kind: PartKind;
  readonly title: string;
  /** cp-1, node-2 …; empty for kubectl. */
  readonly machine: string;
  /** Ids of the state charts it runs on, whether or not anything goes through them now. */
  readonly charts?: readonly string[];
}

/** Two parts that talk, and on which wire: the canvas draws these and no others. */
export interface LinkEntry {
  readonly a: PartId;
  readonly b: PartId;
  readonly wire: string;
}

/** What comes into the world with a machine (`root.machine-added`). */
export interface MachineChange {
  readonly roster: readonly RosterEntry[];
  readonly links: readonly LinkEntry[];
}

export interface BranchInfo {
  readonly id: string;
  readonly name: string;
  /** Branch it left, and when; empty and 0 for the first. */
  readonly parent: string;
  readonly forkAtUs: number;
  readonly frontierUs: number;
  readonly journal: readonly JournalEntry[];
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  /** Set by the page on a branch that its branch menu leaves out, such as a lesson's run. */
  readonly isUnlisted?: true;
}

/** One line of a body that differs: `+` new, `-` gone, space = as it was; `by` names the stage that wrote it. */
export interface DiffLine {
  readonly sign: '+' | '-' | ' ';
  readonly text: string;
  readonly by: string;
}

/** Everything the inspector shows of one event. Bodies are YAML or JSON text, ready to read. */
export interface EventDetail {
  readonly event: EventId;
  readonly title: string;
  readonly rows: readonly { readonly name: string; readonly value: string }[];
  readonly sent: string;
  readonly stored: string;
  readonly diff: readonly DiffLine[];
  /** Why a request on the network went where it went; only with messages of one whose addresses were changed. */
  readonly passage?: RuleTraversal;
  /** The same for a connection that a rule rejected. */
  readonly rejection?: RuleTraversal;
  /** Only for a phase of kube-apiserver's request pipeline. */
  readonly request?: RequestFacts;
}

/** A message for a client outside the world, and the number of the request that it answers. */
export interface ExternalResponse {
  readonly event: EventId;
  readonly request: number;
  readonly message: ExternalMessage;
}

export interface ViewStateAt {
  readonly atUs: number;
  readonly viewState: ViewState;
}

/** How a part's view state differs from the previous one. Whole states would be too large in a big cluster. */
export interface ViewStateChangeAt {
  readonly atUs: number;
  readonly part: PartId;
  /** A `JsonChange` as JSON text. */
  readonly json: string;
}

/** Many such changes, packed. It takes the place of those that were told one by one since the part's piece before it. */
export interface ViewStateChunk {
  readonly part: PartId;
  readonly piece: ChangeChunk;
}

/** A version of an API object that the store took at `atUs`; null = deleted. */
export interface ObjectAt {
  readonly atUs: number;
  readonly key: string;
  readonly object: unknown;
}

export interface FaultsAt {
  readonly atUs: number;
  readonly faults: readonly ActiveFault[];
}

/** A short span of a branch in full, where its batches told only a sample. */
export interface UnsampledSpan {
  readonly branch: string;
  readonly fromUs: number;
  readonly toUs: number;
  /** Those that were left out, oldest first; some lie a little before or behind, so that requests are whole. */
  readonly events: readonly TraceEvent[];
  /** Every change of the parts that requests go through, the first of each whole. */
  readonly viewStates: readonly ViewStateChangeAt[];
}

/** How far a long replay has come. With several branches, `atUs` can jump back. */
export interface ReplayProgress {
  readonly fromUs: number;
  readonly atUs: number;
  readonly toUs: number;
}

/** Where a window of a trace begins. */
export interface WindowStart {
  /** The trace is complete from this instant on. Of the time before, only a summary is left. */
  readonly startUs: number;
  /** The last event that the summary covers, and the run's fingerprint up to it. */
  readonly lastEvent: EventId;
  readonly fingerprint: Hash64;
}

/**
 * A batch of what happened between two instants of one branch, oldest first. `rewindToUs` ≥ 0 says that everything the page holds
 * of this branch later than that instant is void (an action dropped the unseen future, or another branch is shown: then the whole branch
 * follows and rewindToUs is 0, with what happened at 0 sent again), and so is every event behind the first `keptEvents`: an action that is
 * taken back has left some at that very instant. −1 says that the batch just goes on.
 */
export interface TraceUpdate {
  readonly kind: 'trace';
  readonly branch: string;
  readonly rewindToUs: number;
  readonly keptEvents: number;
  /** Set if the batch replaces all that the page holds. Its lists then begin with the summary. */
  readonly window?: WindowStart;
  /** The page should reduce everything before this instant to a summary, as the engine has. */
  readonly dropBeforeUs?: number;
  /** Set if the batch answers `open-at`. */
  readonly openedAtUs?: number;
  readonly events: readonly TraceEvent[];
  /** Set where so many requests came that only a sample of them is among `events`: from the first to the last event that was left out. */
  readonly sampled?: { readonly fromUs: number; readonly toUs: number };
  /** Each part's by time, and before its `faces`. */
  readonly viewStatePieces?: readonly ViewStateChunk[];
  readonly viewStates: readonly ViewStateChangeAt[];
  readonly objects: readonly ObjectAt[];
  readonly faults: readonly FaultsAt[];
  /** All virtual time before this instant is computed. */
  readonly frontierUs: number;
  /** 16 hex digits: rolling hash of the trace at the frontier. */
  readonly hash: string;
}

/** Everything that goes up from the engine to the page. */
export type Update =
  | {
      readonly kind: 'started';
      readonly id: number;
      readonly roster: readonly RosterEntry[];
      readonly links: readonly LinkEntry[];
      readonly charts: readonly ChartPicture[];
      readonly epochSeconds: number;
      readonly branch: string;
    }
  /** The engine begins the session's `count`th step. If it then fails, no later step is the cause. */
  | { readonly kind: 'step-begun'; readonly count: number }
  /** Sent several times a second during a long replay, and with null at its end. */
  | { readonly kind: 'progress'; readonly progress: ReplayProgress | null }
  /** It has no id, because it may arrive after the responses to later commands. */
  | { readonly kind: 'snapshot-saved'; readonly isWritten: boolean }
  | TraceUpdate
  /** The whole trace of a prefetched run, by its URL. */
  | { readonly kind: 'trace-ahead'; readonly run: string; readonly trace: TraceUpdate }
  /** A start has opened that run on this branch. The `trace` that follows goes on from its end. */
  | { readonly kind: 'trace-reached'; readonly run: string; readonly branch: string }
  /** All of the current branch up to its frontier: `trace` goes on from there. */
  | { readonly kind: 'told-again'; readonly id: number; readonly trace: TraceUpdate }
  /** What happened on the branch that is shown beside the current one. */
  | { readonly kind: 'compared'; readonly trace: TraceUpdate }
  /** The branches changed, or another one is current; a `trace` update with rewindToUs follows. */
  | {
      readonly kind: 'branches';
      readonly id: number;
      readonly current: string;
      readonly branches: readonly BranchInfo[];
    }
  | { readonly kind: 'frontier'; readonly id: number; readonly branch: string; readonly frontierUs: number }
  /** Null when the branch is not computed as far. */
  | { readonly kind: 'close-up'; readonly id: number; readonly closeUp: UnsampledSpan | null }
  | { readonly kind: 'detail'; readonly id: number; readonly detail: EventDetail | null }
  | {
      readonly kind: 'state-hash';
      readonly id: number;
      readonly atUs: number;
      readonly stateHash: string;
      readonly traceHash: string;
    }
  /** Of the events that were asked for, those that still tell of a message for a client outside. */
  | { readonly kind: 'outside'; readonly id: number; readonly answers: readonly ExternalResponse[] }
  | { readonly kind: 'record'; readonly id: number; readonly record: SessionRecord }
  | { readonly kind: 'object'; readonly id: number; readonly key: string; readonly object: unknown }
  /** Texts by absolute path. */
  | { readonly kind: 'terminal-files'; readonly id: number; readonly files: Readonly<Record<string, string>> }
  | { readonly kind: 'fault-impact'; readonly id: number; readonly rows: readonly FaultImpactRow[] }
  /** Null if the action's target does not exist. */
  | { readonly kind: 'preview'; readonly id: number; readonly outcome: ActionOutcome | null }
  /** Null if the trial needs another slice. */
  | { readonly kind: 'fix-trial'; readonly id: number; readonly result: FixTrialResult | null }
  | { readonly kind: 'what-if'; readonly id: number; readonly decision: Decision | null }
  | { readonly kind: 'plugin-comparison'; readonly id: number; readonly answer: Comparison | null }
  | { readonly kind: 'survey'; readonly id: number; readonly survey: RunSurvey }
  | { readonly kind: 'experiment'; readonly id: number; readonly samples: Samples }
  | {
      readonly kind: 'lab-checked';
      readonly id: number;
      readonly results: readonly CheckResult[];
      /** The student's actions that may have hit another object than they meant. */
      readonly uncertain: readonly JournalEntry[];
    }
  | { readonly kind: 'fault-test'; readonly id: number; readonly result: FaultTestResult }
  | (AddOnAnswer & { readonly id: number })
  /**
   * A command, or one step of the session that `start` took again, could not be carried out; `message` is a sentence that says what to do, `text` the
   * same for the reader's language where there is one.
   */
  | { readonly kind: 'refused'; readonly id: number; readonly message: string; readonly text?: Text }
  /** A command waits for code that is still downloading. It is repeated until the code is there. */
  | { readonly kind: 'downloading' }
  /** The worker broke: what it said, and where. */
  | {
      readonly kind: 'broken';
      readonly message: string;
      readonly stack: string;
      /** The worker could not be made, or some of its code could not be loaded. */
      readonly isLoadFailure?: boolean;
    };
