/**
 * An unexpected exception in a command fails that command and leaves the cluster running. The exception goes
 * to the host and never into the run, because its text differs between JavaScript engines.
 */
import { NotLoadedError } from './not-loaded.ts';

/** EX_SOFTWARE in sysexits.h. */
export const BUG_EXIT_CODE = 70;

export const BUG_NOTICE =
  'the command failed because of a bug in the simulator. The cluster is still running.';

type BugHandler = (error: unknown) => void;

let handler: BugHandler | undefined;

/** Without a handler the exception propagates, so no test or check passes over it. Only entry points set one. */
export function setBugHandler(next: BugHandler | undefined): void {
  handler = next;
}

/** Call this first in a `catch` around a command. If it returns, fail the command with `BUG_NOTICE`. */
export function reportBug(error: unknown): void {
  if (handler === undefined || error instanceof NotLoadedError) throw error;
  handler(error);
}
