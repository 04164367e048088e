/** A command line, as the exchanges that it led to. */
import type { HopEvent, NoteEvent } from '../../../protocol/trace.ts';
import type { TerminalCommand } from '../../trace/terminal-commands.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Call, CallKind } from '../../cluster-model/messages/calls.ts';
import type { Printed } from './printed.ts';
import type { Run } from './runs.ts';

/**
 * Three kinds send no API request. `tunnel` uses a stream that an earlier command opened, `network` connects to
 * something other than kube-apiserver, and `local` sends nothing.
 */
export type ExchangeKind = CallKind | 'tunnel' | 'network' | 'local';

export interface Exchange {
  readonly kind: ExchangeKind;
  /** Such as `kubectl get` or `helm`. Empty if no request says so. */
  readonly program: string;
  /** The program that made it, as it and the shell have reported it. */
  readonly run: Run;
  /** The requests of its kind. */
  readonly calls: readonly Call[];
  /** All of its requests, including discovery and preliminary reads. */
  readonly allCalls: readonly Call[];
  /** What a `tunnel` or a `network` exchange sent. */
  readonly hops: readonly HopEvent[];
  /** What that program, or the rest of its pipeline, has printed. */
  readonly output: readonly Printed[];
  /** Another exchange follows in the same line. */
  readonly isFollowed: boolean;
}

export interface Command extends TerminalCommand {
  readonly trace: TraceWindow;
  readonly action: NoteEvent;
  readonly output: readonly Printed[];
  /** Every program that has run, in order. */
  readonly runs: readonly Run[];
  /** At least one. */
  readonly exchanges: readonly Exchange[];
}
