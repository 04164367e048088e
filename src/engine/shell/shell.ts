/** The shell's entry points. A `Shell` is plain, immutable data; every function returns a new one. */
import type { CallResult, Dialect, Output, ShellHost, ShellOptions, Turn } from './host.ts';

export interface Shell {
  readonly nextId: number;
}

export declare function createShell(options: ShellOptions): Shell;
export declare function withScript(shell: Shell, source: string): Shell;
export declare function withCommand(shell: Shell, argv: readonly string[]): Shell;
export declare function runShell(shell: Shell, host: ShellHost): Turn & { readonly shell: Shell };
export declare function withCallOutput(shell: Shell, id: number, output: Output): Shell;
export declare function withCallResult(shell: Shell, id: number, result: CallResult): Shell;
export declare function withInterrupt(shell: Shell): Shell;
export declare function withSignal(shell: Shell, signal: string): Shell;
export declare function isIncomplete(source: string, dialect: Dialect): boolean;
export declare function cwdOf(shell: Shell): string;
export declare function statusOf(shell: Shell): number;
export declare function exportedEnvOf(shell: Shell): ReadonlyMap<string, string>;
export declare function aliasesOf(shell: Shell): ReadonlyMap<string, string>;
export declare function commandNamesOf(shell: Shell): readonly string[];
export declare function isStandardProgram(name: string): boolean;
