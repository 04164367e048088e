/** The contract between the shell and the programs that finish at once, such as `grep`, `sed` and `ls`. */
import type { Flags } from '../../base/getopt.ts';
import type { FileSystem } from '../os/files/file-system.ts';

/** Decides the wording of errors, and the few options in which the two families differ. */
export type Flavor = 'busybox' | 'gnu';

export interface CommandResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export interface RunOptions {
  readonly stdin?: string;
  readonly env?: ReadonlyMap<string, string>;
}

export interface ToolContext {
  /** The name under which the tool was called. */
  readonly name: string;
  readonly args: readonly string[];
  /** The exported variables. */
  readonly env: ReadonlyMap<string, string>;
  readonly cwd: string;
  readonly files: FileSystem;
  readonly flavor: Flavor;
  /** For a host that observes its commands. */
  readonly onParsed?: (flags: Flags) => void;
  readonly onNotSimulated?: () => void;
  readonly hostname: string;
  /** The wall clock, in seconds since 1970. It may have a fraction. */
  readonly nowEpochSeconds: number;
  /** `ls` prints columns only to a terminal. */
  readonly isStdoutTerminal: boolean;
  /** Consumes the rest of standard input. */
  readStdin(): string;
  out(text: string): void;
  err(text: string): void;
  /** A deterministic number in [0, 1). */
  random(): number;
  /** Counts work against the step budget, and throws past it. Every loop that the user controls calls it. */
  spend(steps: number): void;
  /**
   * Runs another command, for `xargs`, `find -exec` and `env`. If that command needs time, this throws, and the
   * shell runs the whole tool again once the result is there. A tool must therefore be deterministic, and must
   * rethrow errors that it does not know.
   */
  run(argv: readonly string[], options?: RunOptions): CommandResult;
}

/** Returns the exit code. */
export type Tool = (context: ToolContext) => number;
