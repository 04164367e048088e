/** Why `kube-orrery figure` stops, as a message and an exit status. */
import { EncodingError } from '../../../src/base/encoding/decode-text.ts';
import { WriteError } from '../../../src/host/node/write-files.ts';
import { RunError } from '../../../src/ui/figure/play-run.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import { UnreadableLinkError } from '../../../src/ui/storage/link/unreadable-link-error.ts';

/** A mistake in the arguments, or in a file that they name. */
export class InputError extends Error {}

export interface Failure {
  readonly message: string;
  /** 1 if the commands ran and failed, and 2 if the input is invalid or a file cannot be written. */
  readonly status: 1 | 2;
}

/** Throws again what is a bug. */
export function failureOf(error: unknown): Failure {
  const { say } = translatorFor('en');
  if (error instanceof RunError)
    return { message: [say(error.text), ...error.output.map((line) => `  ${line}`)].join('\n'), status: 1 };
  if (error instanceof UnreadableLinkError) return { message: say(error.text), status: 2 };
  const isSystemError = error instanceof Error && 'syscall' in error;
  const isExpected =
    error instanceof InputError || error instanceof EncodingError || error instanceof WriteError;
  if (isExpected || isSystemError) return { message: error.message, status: 2 };
  throw error;
}
