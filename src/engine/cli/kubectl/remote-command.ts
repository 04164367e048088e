/**
 * A command in a container, through kube-apiserver and the kubelet. The real one talks over streams (client-go
 * tools/remotecommand). Here the request brings all of standard input. If it sets `streams`, the terminal prints
 * output as it arrives, and the outcome has only the rest.
 */
import type { Status } from '../../../kube/api/status.ts';
import { raise } from './results.ts';
import { ask } from './script.ts';
import { bodyOf, codeOf, failureOf } from './status-text.ts';
import type { Answer, CommandRequest, Step } from './types.ts';

export interface Outcome {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number;
  /** Why kubectl itself ends with an error; empty after a success. */
  readonly error: string;
  /** The command ran, whatever came of it. */
  readonly hasRun: boolean;
}

/** The connection did not come about. Models client-go transport/spdy and registry/core/pod/rest. */
function refusalOf(answer: Answer): string {
  const status = bodyOf<Status | null>(answer);
  return codeOf(answer) >= 500 && !status?.reason
    ? `error: unable to upgrade connection: ${status?.message ?? ''}`
    : (failureOf(answer) ?? 'error: unexpected EOF');
}

/** What the stream of errors ends with. Models client-go tools/remotecommand/v4.go decode. */
function endOf(status: Status): { readonly code: number; readonly error: string } {
  if (status.status === 'Success') return { code: 0, error: '' };
  if ((status.reason as string) !== 'NonZeroExitCode')
    return { code: 1, error: `error: ${status.message ?? ''}` };
  const code = Number(status.details?.causes?.[0]?.message ?? 1);
  return { code, error: raise({ kind: 'remote-exit', code }, `command terminated with exit code ${code}`) };
}

/** A terminal merges the two streams, but `>/dev/null` must not hide a gap. */
export const streamForErrors = ({ streams }: CommandRequest, stderr: string): 'stdout' | 'stderr' =>
  streams === 'merged' && !/not simulated|Kube Orrery/.test(stderr) ? 'stdout' : 'stderr';

export function* runRemotely(request: CommandRequest, stdin: string): Step<Outcome> {
  const first = yield* ask({ ...request, stdin });
  // When the WebSocket handshake is refused, kubectl falls back to SPDY, which is a POST.
  const answer = codeOf(first) === 403 ? yield* ask({ ...request, method: 'POST', stdin }) : first;
  if (codeOf(answer) !== 200)
    return { stdout: '', stderr: '', code: 1, error: refusalOf(answer), hasRun: false };
  const { stdout, stderr, status } = bodyOf<{
    readonly stdout: string;
    readonly stderr: string;
    readonly status: Status;
  }>(answer);
  const end = endOf(status);
  return { stdout, stderr, ...end, hasRun: !end.error.startsWith('error: ') };
}
