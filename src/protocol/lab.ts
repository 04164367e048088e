/** A lab's checks and their results. The page sends the checks, and the worker evaluates them. */
import type { Action, SessionRecord } from './action.ts';
import type { TestedFault } from './addons/fault-test.ts';
import { isLabSession } from './terminal.ts';
import type { Text } from './text.ts';

export type LabStep =
  /** A line for the shell. The next step waits for it. */
  | {
      readonly kind: 'run';
      readonly line: string;
      readonly files: Readonly<Record<string, string>>;
      readonly mayFail: boolean;
    }
  | { readonly kind: 'wait'; readonly durationInUs: number }
  | { readonly kind: 'act'; readonly action: Action }
  /** Ends the injected faults of these parts and machines. */
  | { readonly kind: 'heal'; readonly targets: readonly string[] };

/** Alternatives, each a wildcard pattern or a comparison such as `>= 256Mi`. */
export type ValuePattern = readonly string[];

/** Patterns by JSONPath. A path matches if any of the values that it finds does. */
export type FieldPatterns = Readonly<Record<string, ValuePattern>>;

export interface ObjectCondition {
  readonly kind: 'objects';
  /** An object key, with wildcards. `labels` and `where` narrow the selection. */
  readonly key: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly where: FieldPatterns;
  readonly includesTerminatingPods: boolean;
  readonly count: ValuePattern;
  /** This and the following fields apply to each selected object. */
  readonly has: FieldPatterns;
  readonly lacks: FieldPatterns;
  /** Paths whose values must be those at the start of the lab. */
  readonly unchanged: readonly string[];
  readonly isReady: boolean;
  /** The number of a Service's ready endpoints. Empty for any. */
  readonly endpoints: ValuePattern;
  /** `always` and `once` look at the whole time since the lab started. */
  readonly when: 'now' | 'always' | 'once';
  /** Limits `always` and `once` to the times at which this holds. */
  readonly while?: ObjectCondition;
}

export interface CommandCondition {
  readonly kind: 'command';
  readonly line: string;
  readonly files: Readonly<Record<string, string>>;
  readonly exit: ValuePattern;
  /** Texts that the output must and must not contain, with wildcards. */
  readonly prints: readonly string[];
  readonly omits: readonly string[];
  /** For a line that fails silently: a command whose output is reported in its place. */
  readonly shows?: string | undefined;
}

/** This and the next two conditions compare the cluster with the start of the lab. All names may have wildcards. */
export interface NoChangesCondition {
  readonly kind: 'no-changes';
  readonly keys: readonly string[];
  readonly except: readonly string[];
}

export interface NoNewPermissionsCondition {
  readonly kind: 'no-new-permissions';
  /** `User/NAME`, `Group/NAME` or `ServiceAccount/NAMESPACE/NAME`. */
  readonly subjects: readonly string[];
  readonly except: readonly {
    readonly subjects: readonly string[];
    /** Empty for the whole cluster. */
    readonly namespace: string;
    readonly verbs: readonly string[];
    readonly resources: readonly string[];
  }[];
}

export interface ConnectionsCondition {
  readonly kind: 'no-new-connections' | 'no-lost-connections';
  /** `NAMESPACE/NAME` of a workload, or of a Pod without one. Connections from and to these are compared. */
  readonly pods: readonly string[];
  readonly except: readonly {
    readonly from: readonly string[];
    readonly to: readonly string[];
    readonly port: ValuePattern;
  }[];
}

export type LabCondition =
  | ObjectCondition
  | CommandCondition
  | NoChangesCondition
  | NoNewPermissionsCondition
  | ConnectionsCondition
  /** The share of the external requests, since the traffic began, that ended with this status. */
  | { readonly kind: 'responses'; readonly status: ValuePattern; readonly percent: ValuePattern }
  /** A controller passes a fault test with this many seeds of each fault. */
  | {
      readonly kind: 'survives';
      readonly controller: string;
      readonly faults: readonly TestedFault[];
      readonly seeds: number;
    }
  | { readonly kind: 'any'; readonly conditions: readonly LabCondition[] };

export interface LabCheck {
  readonly id: string;
  /** Steps on a hidden branch, before the conditions are tested. A check that has any runs only on Submit. */
  readonly experiment: readonly LabStep[];
  /** How long the conditions may take to hold on Submit. */
  readonly withinUs: number;
  readonly conditions: readonly LabCondition[];
}

/** Why a check failed. A parameter named `value` may give away the answer. */
export interface CheckFailure {
  /** The index of the condition that failed. Absent if a step of the experiment did. */
  readonly condition?: number;
  readonly tried: Text;
  readonly expected: Text;
  readonly actual: Text;
}

export interface CheckResult {
  readonly id: string;
  readonly passed: boolean;
  /** What the first failing condition found, or else the last one. `src/labs/observations` has the texts. */
  readonly observed: Text;
  /** Absent if it passed, and in the grades that earlier releases saved. */
  readonly failure?: CheckFailure;
  /** Only in a final result, for a check without an experiment. */
  readonly passedAtStart?: boolean;
}

/** The wait before final checks. It lets a rollout finish, and a container that is only briefly up crash again. */
export const SETTLE_IN_US = 30_000_000;

export interface CheckRequest {
  readonly checks: readonly LabCheck[];
  /** When the setup ended. */
  readonly startUs: number;
  readonly atUs: number;
  /** Lets the cluster settle first and runs the experiments. Otherwise their checks have no result. */
  readonly isFinal: boolean;
  /** A run to replay and check in place of the current branch. It needs no `start`, and leaves no state. */
  readonly record?: SessionRecord;
}

/** Students work in the terminal or with their own API clients. They cannot inject or heal faults. */
export function isStudentAction(action: Action): boolean {
  if ('session' in action) return !isLabSession(action.session);
  return action.kind === 'http' || action.kind === 'http-cancel';
}

/** Splits a pattern such as `>= 256Mi`. Undefined if it is not a comparison. */
export function comparisonIn(
  pattern: string,
): { readonly operator: string; readonly bound: string } | undefined {
  const [, operator, bound = ''] = /^([<>]=?) +(\S+)$/.exec(pattern) ?? [];
  return operator === undefined ? undefined : { operator, bound };
}
