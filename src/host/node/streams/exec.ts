/** `exec`: one request for a command, and one for each line of an interactive shell. */
import { afterLine, type LineSession, scriptAround } from '../../../engine/shell/line-session.ts';
import { CTRL_C } from '../../../engine/wires/cri.ts';
import type { Api, ApiRequest } from '../api.ts';
import { finishWith, readAll, type Run, runnerOf } from './command.ts';
import type { CommandResult, ExecConnection } from './exec-connection.ts';
import { runTerminal } from './terminal.ts';

/** After this long the handshake completes even without a result, since some clients wait for it. */
const HANDSHAKE_DELAY_IN_MS = 1_000;
const SHELL = /(?:^|\/)(?:ba|a|da)?sh$/;

/** The shell that a command leaves the user in: `bash -l`, or `sh -c "bash || sh"` as k9s and dashboards run it. */
function interactiveShellOf([program = '', ...args]: readonly string[]): string | undefined {
  if (!SHELL.test(program)) return undefined;
  const isPlain = args.every((arg) => /^(-[il]+|--login)$/.test(arg));
  const startsShell = /(?:^|[;&|(]\s*)(?:exec\s+)?(?:\/[\w/]+\/)?(?:ba|a|da)?sh[\s)]*$/.test(args[1] ?? '');
  const readsPipe = /(?<!\|)\|(?!\|)/.test(args[1] ?? '');
  return isPlain || (args[0] === '-c' && startsShell && !readsPipe) ? program : undefined;
}

function exitCodeOf({ status }: CommandResult): number {
  return Number(status.details?.causes?.[0]?.message ?? 0);
}

function serveShell(run: Run, client: ExecConnection, isBash: boolean): void {
  // The first request also shows whether the user may exec, and whether the image has this shell.
  run('echo "$(id -u 2>/dev/null) $(pwd)"', (first) => {
    const [, uid, cwd] = /^(\d*) (\/.*)\n$/.exec(first.stdout) ?? [];
    if (cwd === undefined) return finishWith(client, first);
    let session: LineSession = { isBash, cwd };
    const runLine = (line: string, done: () => void) =>
      run(scriptAround(line, session), (result) => {
        const { output, next } = afterLine(session, line, {
          stdout: result.stdout,
          code: exitCodeOf(result),
        });
        if (next === undefined) return finishWith(client, result);
        session = next;
        client.write('stdout', result.stderr + output);
        done();
      });
    runTerminal(client, { prompt: () => `${session.cwd} ${Number(uid) === 0 ? '#' : '$'} `, run: runLine });
  });
}

const INTERRUPTED = {
  metadata: {},
  status: 'Failure',
  message: 'command terminated with non-zero exit code: exit code 130',
  reason: 'NonZeroExitCode',
  details: { causes: [{ reason: 'ExitCode', message: '130' }] },
};

/** With a TTY, the client's terminal is in raw mode, so Ctrl+C arrives as a byte and does not end the client. */
function endOnCtrlC(client: ExecConnection, cancel: () => void): void {
  client.onceOpen(() =>
    client.read(
      (bytes) => {
        if (!bytes.includes(CTRL_C)) return;
        cancel();
        client.write('stdout', '^C');
        client.finish(INTERRUPTED);
      },
      () => {},
    ),
  );
}

export function serveExec(api: Api, request: ApiRequest, client: ExecConnection): void {
  const shell = client.hasTty && client.hasStdin && interactiveShellOf(client.query.getAll('command'));
  if (shell) {
    const query = new URLSearchParams(client.query);
    query.set('command', shell);
    const uri = `${request.uri.split('?', 1)[0]}?${query}`;
    return serveShell(runnerOf(api, { ...request, uri }, client), client, shell.endsWith('bash'));
  }
  const run = (stdin: string) =>
    runnerOf(api, request, client)(stdin, (result) => finishWith(client, result));
  if (client.hasStdin && !client.hasTty) return readAll(client, run);
  client.after(HANDSHAKE_DELAY_IN_MS, () => client.open());
  const cancel = run('');
  if (client.hasStdin) endOnCtrlC(client, cancel);
}
