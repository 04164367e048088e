/** `attach`: types to the container's own shell, or follows the log of any other program. */
import { STDIN_END_HEADER } from '../../../protocol/external-client.ts';
import type { Api, ApiRequest } from '../api.ts';
import { finishWith, hasRun, readAll, type Run, runnerOf } from './command.ts';
import type { CommandResult, ExecConnection } from './exec-connection.ts';
import { runTerminal } from './terminal.ts';
import { failureOf } from './upgrade.ts';

const STDIN_IGNORED = '(Kube Orrery: this input to an attached program is not simulated, and was dropped.)\n';
const SUCCESS = { metadata: {}, status: 'Success' } as const;

/** Shows what the container writes from now on, until it ends. */
function followOutput(
  api: Api,
  { uri, headers }: ApiRequest,
  client: ExecConnection,
  onOpen: () => void,
): void {
  const container = client.query.get('container') ?? '';
  const query = new URLSearchParams({ container, follow: 'true', tailLines: '0' });
  const log = {
    method: 'GET',
    uri: uri.replace(/\/attach(\?.*)?$/, () => `/log?${query}`),
    // The user is authorized to attach, which needs no permission for logs.
    headers: headers.filter(([name]) => name === 'user-agent' || name.startsWith('kubectl-')),
    body: '',
  };
  api.ask(log, (message) => {
    const failure = failureOf(message);
    if (failure !== undefined) return client.fail(failure);
    if (message?.kind === 'stream') return client.write('stdout', String(message.object));
    if (message?.kind === 'response' && message.body === null) return onOpen();
    if (message?.kind === 'response') client.write('stdout', String(message.body));
    client.finish(SUCCESS);
  });
}

/** A script or a tool gets piped input as a whole. Keys from a terminal cannot reach it. */
function forwardInput(api: Api, request: ApiRequest, client: ExecConnection): void {
  let isWarned = false;
  const warn = () => {
    if (!isWarned) client.write('stderr', STDIN_IGNORED);
    isWarned = true;
  };
  if (client.hasTty) return client.read(warn, () => {});
  const send = (text: string) => {
    const headers = [...request.headers, ['stdin', text], [STDIN_END_HEADER, 'true']] as const;
    // An error must not end the output: the container may simply have exited.
    api.ask({ ...request, headers }, (message) => {
      const isTaken =
        message?.kind === 'response' && message.code < 400 && hasRun(message.body as CommandResult);
      if (!isTaken && text !== '') warn();
    });
  };
  readAll(client, send, true);
}

function typeToShell(run: Run, client: ExecConnection, firstCwd: string): void {
  let cwd = firstCwd;
  // The exit code belongs to the container, and kubectl reads it from the Pod's status.
  const detach = (result: CommandResult) =>
    finishWith(client, hasRun(result) ? { ...result, status: SUCCESS } : result);
  const runLine = (line: string, done: () => void) =>
    run(line, (result) => {
      if (result.cwd === undefined) return detach(result);
      cwd = result.cwd;
      client.write('stdout', result.stderr + result.stdout);
      done();
    });
  if (client.hasTty) runTerminal(client, { prompt: () => `${cwd} # `, run: runLine });
  else readAll(client, (text) => run(`${text}\nexit`, detach));
}

export function serveAttach(api: Api, request: ApiRequest, client: ExecConnection): void {
  const run = runnerOf(api, request, client);
  // Empty input has no effect. It shows whether the user may attach, and whether a shell is reading.
  run('', (result) => {
    const { cwd, status } = result;
    // The Pod's status lags behind a short command. After this error, `kubectl run` prints the log instead.
    if (status.message?.includes('CONTAINER_EXITED')) finishWith(client, result);
    else if (cwd !== undefined && client.hasStdin) typeToShell(run, client, cwd);
    else followOutput(api, request, client, () => forwardInput(api, request, client));
  });
}
