import type { TypedRange } from './range.ts';
import type { Scanner } from './scanner.ts';
import type { ExState, Range } from './state.ts';

/** One command of a command line, after its range and name have been read. */
export interface Call {
  readonly state: ExState;
  /** The arguments, followed by the remaining commands. */
  readonly input: Scanner;
  /** Within the file, and the command's default if none was typed. */
  readonly range: Range;
  readonly typedRange: TypedRange | undefined;
  readonly isForced: boolean;
}
