import type { SessionRecord, SessionStep } from './action.ts';
import type { Experiment } from './experiment.ts';
import type { FixTrialRequest } from './fix-trial.ts';
import type { EventId, PartId } from './ids.ts';
import type { CheckRequest } from './lab.ts';
import type { FaultTestRequest } from './addons/fault-test.ts';
import type { AddOnQuery } from './addons/queries.ts';
import type { ComparisonQuery } from './addons/scheduler-plugins.ts';
import type { PreviewRequest } from './preview.ts';
import type { SurveyRequest } from './run-survey.ts';
import type { WhatIfRequest } from './what-if.ts';

/** Names a session's snapshot: stored checkpoints that save a reload from replaying the whole run. */
export interface SnapshotKey {
  readonly session: string;
  /** Includes the engine's fingerprint. A snapshot of another release is ignored. */
  readonly release: string;
}

/** The URLs of runs that the build has computed. The engine simulates whatever they do not cover. */
export interface PreparedFiles {
  /** The booted cluster. */
  readonly world: string;
  /** The setup of a lesson or another entrance, on that cluster. */
  readonly run?: string | undefined;
}

/** The worker keeps this many: the current cluster and run, and those that may come next. */
export const PREPARED_FILES_MAX = 6;

/** Asks the worker to load what a later `start` will need. It is no Command, because nothing waits for it. */
export interface Prefetch {
  readonly kind: 'prefetch';
  readonly preset: string;
  readonly seed: number;
  readonly prepared: PreparedFiles | undefined;
}

export const NO_SANDBOX = 'This engine does not run extension code.';

/** Everything that goes down from the page to the engine. An answer is an Update with the Command's id. */
export type Command =
  /** Creates the record's world and replays the steps that the snapshot does not cover; answers `started`. */
  | {
      readonly kind: 'start';
      readonly id: number;
      readonly record: SessionRecord;
      readonly untilUs: number;
      readonly snapshot?: SnapshotKey | undefined;
      readonly prepared?: PreparedFiles | undefined;
      /** From now on the worker cannot start the sandbox. A command that needs it is refused with `NO_SANDBOX`. */
      readonly refusesExtensions?: boolean;
    }
  /** Writes a snapshot for a playhead at `atUs`, if that is worthwhile; answers `snapshot-saved`. */
  | { readonly kind: 'save-snapshot'; readonly id: number; readonly key: SnapshotKey; readonly atUs: number }
  /**
   * Runs until `untilUs`, or stops earlier; answers `frontier`. With `keepFromUs`, the engine may drop the part
   * of the trace before that instant.
   */
  | {
      readonly kind: 'run';
      readonly id: number;
      readonly untilUs: number;
      readonly eventsMax: number;
      readonly keepFromUs?: number;
    }
  /** Moves the trace's window to an instant outside it; answers `trace` with `openedAtUs`. */
  | { readonly kind: 'open-at'; readonly id: number; readonly atUs: number }
  /** Carries out one step of the session; answers `branches`, and `trace` where the shown branch changed. */
  | (SessionStep & { readonly id: number })
  /**
   * Shows a second branch beside the current one: its window is sent in one or more `compared`, computed up to `untilUs`, and from then on it keeps up with every
   * `run`. Empty: no longer.
   */
  | {
      readonly kind: 'compare';
      readonly id: number;
      readonly branch: string;
      readonly untilUs: number;
      /** The playhead, which the trace must include. */
      readonly atUs?: number;
    }
  /** Sends the current branch's window again; answers `told-again`. */
  | { readonly kind: 'tell-again'; readonly id: number }
  /** Body, headers and diff of one event; answers `detail`. */
  | { readonly kind: 'inspect'; readonly id: number; readonly event: EventId }
  /**
   * All that happened between two instants of the current branch where `trace` told only a sample, and all of the request that `about` belongs to, wherever that
   * is (0 = none); answers `close-up`.
   */
  | {
      readonly kind: 'look-closely';
      readonly id: number;
      readonly fromUs: number;
      readonly toUs: number;
      readonly about: EventId;
    }
  /** Messages for clients outside, by the notes that tell of them (`outside.answer`); answers `outside`. */
  | { readonly kind: 'outside'; readonly id: number; readonly events: readonly EventId[] }
  /** What was done on the current branch, as a session that runs anywhere; answers `record`. */
  | { readonly kind: 'record'; readonly id: number }
  /** Hash of the whole state at an instant; answers `state-hash`. */
  | { readonly kind: 'state-hash'; readonly id: number; readonly atUs: number }
  /** An object as the store holds it at an instant; answers `object`. */
  | { readonly kind: 'get-object'; readonly id: number; readonly atUs: number; readonly key: string }
  /** Files on the terminal's own disk, by default the YAML and JSON ones; answers `terminal-files`. */
  | {
      readonly kind: 'terminal-files';
      readonly id: number;
      readonly atUs: number;
      readonly paths?: readonly string[];
    }
  /** What the faults that are on at `atUs` do, on the current branch or a named one; answers `blast`. */
  | { readonly kind: 'fault-impact'; readonly id: number; readonly atUs: number; readonly branch?: string }
  /** Runs an action on a hidden branch; answers `preview`. */
  | ({ readonly kind: 'preview'; readonly id: number } & PreviewRequest)
  /** Runs one slice of a fix's trial on a hidden branch; answers `fix-trial`. The same request continues it. */
  | { readonly kind: 'try-fix'; readonly id: number; readonly request: FixTrialRequest }
  /** Makes a scheduling decision again with changes; answers `what-if`. */
  | ({ readonly kind: 'what-if'; readonly id: number } & WhatIfRequest)
  /** Places the same Pods without and with a user's scheduler plugin; answers `plugin-comparison`. */
  | { readonly kind: 'compare-plugin'; readonly id: number; readonly question: ComparisonQuery }
  /** Evaluates a lab's checks on hidden branches; answers `lab-checked`. */
  | ({ readonly kind: 'check-lab'; readonly id: number } & CheckRequest)
  /** Replays a run for an export. It needs no `start`, and leaves no state; answers `survey`. */
  | ({ readonly kind: 'survey'; readonly id: number } & SurveyRequest)
  /** Runs an experiment on a new cluster. It needs no `start`; answers `experiment`. */
  | { readonly kind: 'experiment'; readonly id: number; readonly experiment: Experiment }
  /** Tests the user's controller with one seed of one fault, on a hidden branch; answers `fault-test`. */
  | ({ readonly kind: 'fault-test'; readonly id: number } & FaultTestRequest)
  /** Queries a server of an add-on; answered by an `AddOnAnswer`. */
  | (AddOnQuery & { readonly id: number })
  /** Only in test builds: makes the worker spin or throw, to show that the page notices. */
  | {
      readonly kind: 'misbehave';
      readonly id: number;
      readonly how: 'spin' | 'throw';
      readonly part?: PartId;
    };
