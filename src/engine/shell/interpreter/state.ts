/**
 * A shell is a small process table. Each task is a stack of frames that says what it has yet to do, so any
 * task can stop anywhere and continue in a later turn.
 */
import type { ShellHistory } from '../../../protocol/terminal.ts';
import type { Dialect, ExternalCall, Output, ShellHost } from '../host.ts';
import type { Assignment, Command, CommandOf } from '../syntax/ast.ts';

export interface Variable {
  /** An array maps subscripts to values, in order. Undefined if the variable is declared but not set. */
  readonly value: string | ReadonlyMap<string, string> | undefined;
  readonly isExported?: boolean;
  readonly isReadonly?: boolean;
  readonly isInteger?: boolean;
  readonly isAssociative?: boolean;
}

/** What a subshell inherits. */
export interface Scope {
  readonly dialect: Dialect;
  readonly isInteractive: boolean;
  readonly variables: ReadonlyMap<string, Variable>;
  readonly functions: ReadonlyMap<string, Command>;
  readonly aliases: ReadonlyMap<string, string>;
  /** The long names of the options of `set` and `shopt` that are on. */
  readonly options: readonly string[];
  /** By signal name without `SIG`. An empty action ignores the signal. */
  readonly traps: ReadonlyMap<string, string>;
  readonly cwd: string;
  /** `$0` */
  readonly name: string;
  readonly args: readonly string[];
  /** `$$` */
  readonly shellPid: number;
  /** `$!` */
  readonly lastJobPid?: number;
  /** Only if the host records the lines. */
  readonly history?: ShellHistory;
  /** For `$SECONDS`. */
  readonly startedUs?: number;
  /** How far `getopts` is inside a group such as `-abc`. */
  readonly optionOffset?: number;
  /** The output of each `<(…)` of the latest command, by path. */
  readonly inputFiles?: ReadonlyMap<string, string>;
}

export type Descriptor =
  /** The host's own streams. Its input is always at end-of-file. */
  | { readonly kind: 'host'; readonly stream: Output['stream'] | 'stdin'; readonly isForPid1?: true }
  | { readonly kind: 'null' }
  /** `/dev/zero` and `/dev/urandom`, which never end. */
  | { readonly kind: 'device'; readonly isRandom: boolean }
  /** A file that is open for writing. One that is open for reading is a pipe that holds its content. */
  | { readonly kind: 'file'; readonly path: string }
  /** `capturedBy` is the observer's id for the tool that collects the output, or 0 for a substitution. */
  | { readonly kind: 'reader' | 'writer'; readonly pipe: number; readonly capturedBy?: number };

export type Descriptors = ReadonlyMap<number, Descriptor>;

export interface Pipe {
  readonly text: string;
  /** The reader waits for the whole input, so the writer is not held back when the pipe is full. */
  readonly isUnbounded: boolean;
}

export type SavedVariables = readonly (readonly [name: string, variable: Variable | undefined])[];

/** A frame that cannot proceed until something else has happened. */
export type WaitFrame =
  | { readonly kind: 'sleep'; readonly untilUs: number; readonly status: number }
  | { readonly kind: 'call'; readonly id: number }
  /** A subshell, a pipeline, or another shell. */
  | { readonly kind: 'children'; readonly pids: readonly number[] }
  /** A child whose output is collected in `pipes`. */
  | { readonly kind: 'capture'; readonly pid: number; readonly pipes: readonly number[] }
  /** More than `length` characters, or end-of-file. */
  | { readonly kind: 'input'; readonly pipe: number; readonly length: number; readonly untilUs?: number }
  /** The `wait` builtin, which a trapped signal interrupts. */
  | { readonly kind: 'jobs'; readonly pids: readonly number[]; readonly mode: 'all' | 'last' | 'any' }
  | { readonly kind: 'timeout'; readonly pid: number; readonly untilUs: number; readonly signal: string };

export type LoopFrame =
  | {
      readonly kind: 'while';
      readonly command: CommandOf<'while'>;
      readonly isAfterCondition: boolean;
      /** Of the last round of the body. */
      readonly status: number;
    }
  | {
      readonly kind: 'for';
      readonly command: CommandOf<'for'>;
      readonly items: readonly string[];
      readonly at: number;
    }
  | {
      readonly kind: 'arithmetic-for';
      readonly command: CommandOf<'arithmetic-for'>;
      readonly isFirst: boolean;
    };

/** A frame that undoes something, also when `break`, `return` or an error unwinds the stack. */
export type CleanupFrame =
  | {
      readonly kind: 'restore-descriptors';
      readonly saved: readonly (readonly [number, Descriptor | undefined])[];
    }
  | { readonly kind: 'restore-variables'; readonly saved: SavedVariables }
  | { readonly kind: 'function'; readonly args: readonly string[]; readonly saved: SavedVariables }
  | { readonly kind: 'source'; readonly args: readonly string[] | undefined };

export interface RunFrame {
  readonly kind: 'run';
  readonly argv: readonly string[];
  /** `command` skips functions. `exec`, `xargs` and the like look only for programs. */
  readonly lookup: 'all' | 'builtins' | 'programs';
  /** Who reports that the program is missing, if not the shell. */
  readonly caller?: string;
  readonly source?: readonly string[];
}

/** A filter such as `grep` that works on its input as it arrives. */
export interface StreamFrame {
  readonly kind: 'stream';
  readonly argv: readonly string[];
  /** The input so far, for a filter that has to see it again, and the length of the output for it. */
  readonly seen: string;
  readonly written: number;
  /** The lowest exit code of the parts so far. */
  readonly status: number | undefined;
}

/** `tail -f`, with how much of each file it has printed. */
export interface FollowFrame {
  readonly kind: 'follow';
  readonly files: readonly { readonly name: string; readonly length: number | undefined }[];
  /** The file named in the last header. Undefined if there are no headers. */
  readonly shown: string | undefined;
}

export type Frame =
  | WaitFrame
  | LoopFrame
  | CleanupFrame
  | RunFrame
  | StreamFrame
  | FollowFrame
  /** `yes` */
  | { readonly kind: 'repeat'; readonly text: string }
  | { readonly kind: 'script'; readonly source: string; readonly line: number }
  | { readonly kind: 'command'; readonly command: Command }
  | { readonly kind: 'list'; readonly commands: readonly Command[]; readonly at: number }
  | { readonly kind: 'and-or'; readonly command: CommandOf<'and-or'>; readonly at: number }
  | { readonly kind: 'if'; readonly command: CommandOf<'if'> }
  | { readonly kind: 'not' }
  | { readonly kind: 'time'; readonly startedUs: number }
  | { readonly kind: 'assign'; readonly assignments: readonly Assignment[] }
  /** Applies `set -e` and the ERR trap to the command that has just ended. */
  | { readonly kind: 'check' }
  /** The end of a trap's action, with the status from before it. */
  | { readonly kind: 'trap'; readonly status: number }
  /** A step that had to wait, with the results that it had got by then. See replay.ts. */
  | {
      readonly kind: 'replay';
      readonly frame: Frame;
      readonly journal: readonly unknown[];
      readonly count: number;
    };

export interface Task {
  readonly pid: number;
  /** 0 for the shell itself. */
  readonly parent: number;
  readonly frames: readonly Frame[];
  readonly scope: Scope;
  readonly descriptors: Descriptors;
  /** `$?`, and in the end the exit code. */
  readonly status: number;
  readonly line: number;
  readonly isDone: boolean;
  /** Set on the task that `&` started. */
  readonly job: { readonly number: number; readonly source: string } | undefined;
  /** The observer's id for the command that is running, or 0. */
  readonly command: number;
  /** The next four are inherited. */
  readonly jobOrigin: number;
  readonly isBackground: boolean;
  readonly isCaptured: boolean;
  readonly ignoresErrors: boolean;
  /** Trapped signals whose actions have yet to run. */
  readonly signals: readonly string[];
  /** A pipe that it has filled. It waits until the reader has caught up. */
  readonly fullPipe: number | undefined;
}

/** What the host has reported about a call since the last turn. */
export interface CallProgress {
  readonly output: readonly Output[];
  readonly exitCode?: number;
  readonly lingerInUs?: number;
}

export interface Shell {
  readonly pid: number;
  readonly tasks: readonly Task[];
  readonly pipes: ReadonlyMap<number, Pipe>;
  /** The pending calls. */
  readonly calls: ReadonlyMap<number, CallProgress>;
  /** For pipes and calls. */
  readonly nextId: number;
  readonly nextPid: number;
  readonly randomState: number;
  readonly busyUntilUs: number;
  /** Signals from the host, for the next turn. `interrupt` is Ctrl-C. */
  readonly signals: readonly string[];
}

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };

/** A task during a turn. */
export interface Process extends Mutable<Task> {
  frames: Frame[];
  readonly machine: Machine;
  /** The results of the current step, and how many of them it has used. */
  journal: unknown[];
  replayed: number;
  /** The status of the current step's last command substitution. */
  substitutionStatus: number | undefined;
  /** Set by an endless producer, so that its reader runs next. */
  yields: boolean;
}

/** The shell during a turn. */
export interface Machine {
  readonly host: ShellHost;
  readonly pid: number;
  processes: Process[];
  readonly pipes: Map<number, Pipe>;
  readonly calls: Map<number, CallProgress>;
  nextId: number;
  nextPid: number;
  randomState: number;
  readonly output: Output[];
  readonly startedCalls: ExternalCall[];
  readonly cancelledCalls: number[];
  readonly notices: Set<string>;
  steps: number;
  commands: number;
  /** Runs a child until it has to wait, so that most substitutions need no replay. */
  readonly runNested: (child: Process) => void;
}
