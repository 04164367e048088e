/** What `exec` and `attach` share. The engine takes all input in one request, and streams the output. */
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import type { ExecChunk } from '../../../engine/wires/cri.ts';
import { badRequest } from '../../../kube/api/status.ts';
import { STREAM_OUTPUT_HEADER } from '../../../protocol/external-client.ts';
import type { Api, ApiRequest } from '../api.ts';
import { textOf } from './bytes.ts';
import type { CommandResult, ExecConnection } from './exec-connection.ts';
import { failureOf } from './upgrade.ts';

const ERRORS_LEAD_IN_MS = 100;
const STDIN_NOTICE_DELAY_IN_MS = 2_000;
const WAITS_FOR_STDIN =
  '(Kube Orrery: input is sent once standard input ends. Press Ctrl+D, or leave out -i.)\n';
const STDIN_TOO_LARGE = badRequest(
  `standard input exceeds ${describeLimit(LIMITS.shellTextInBytes, 'bytes')}`,
);

/** Sends one request with this input, and writes streamed output to the client. Returns a function that cancels it. */
export type Run = (stdin: string, onResult: (result: CommandResult) => void) => () => void;

export function runnerOf(api: Api, request: ApiRequest, client: ExecConnection): Run {
  return (stdin, onResult) =>
    api.ask(
      { ...request, headers: [...request.headers, ['stdin', stdin], [STREAM_OUTPUT_HEADER, 'true']] },
      (message) => {
        const failure = failureOf(message);
        if (failure !== undefined) client.fail(failure);
        else if (message?.kind === 'response') onResult(message.body as CommandResult);
        else if (message?.kind === 'stream') {
          const { stdout, stderr } = message.object as ExecChunk;
          client.write('stdout', stdout);
          client.write('stderr', stderr);
        }
      },
    );
}

export function finishWith(client: ExecConnection, { stdout, stderr, status }: CommandResult): void {
  const finish = (rest: string) => {
    client.write('stdout', stdout);
    client.write('stderr', rest);
    client.finish(status);
  };
  if (stderr === '' || !stdout.includes('\0')) return finish(stderr);
  // kubectl cp exits at the end of the archive, so it needs time to print tar's errors first.
  client.write('stderr', stderr);
  client.after(ERRORS_LEAD_IN_MS, () => finish(''));
}

/** Whether the command ran, whatever its exit code. */
export function hasRun({ status }: CommandResult): boolean {
  return status.status === 'Success' || status.reason === 'NonZeroExitCode';
}

/**
 * Collects standard input, and tells the user if it stays open. With `isOptional` the program runs without it,
 * so the user is told only after typing something.
 */
export function readAll(client: ExecConnection, onText: (text: string) => void, isOptional = false): void {
  const chunks: Buffer[] = [];
  let size = 0;
  const noticeLater = () =>
    client.after(STDIN_NOTICE_DELAY_IN_MS, () => client.write('stderr', WAITS_FOR_STDIN));
  let cancelNotice = isOptional ? undefined : noticeLater();
  client.read(
    (bytes) => {
      cancelNotice ??= noticeLater();
      size += bytes.length;
      if (size > LIMITS.shellTextInBytes) client.finish(STDIN_TOO_LARGE);
      else chunks.push(bytes);
    },
    () => {
      cancelNotice?.();
      if (size <= LIMITS.shellTextInBytes) onText(textOf(Buffer.concat(chunks)));
    },
  );
}
