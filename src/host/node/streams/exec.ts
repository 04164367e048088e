/**
 * `exec` and `attach`. The engine takes all of standard input in one request and returns all output at once, so
 * an interactive shell is a series of requests, one for each line.
 */
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import { badRequest } from '../../../kube/api/status.ts';
import type { Api, ApiRequest } from '../api.ts';
import { textOf } from './bytes.ts';
import type { CommandResult, ExecConnection } from './exec-connection.ts';
import { runTerminal } from './terminal.ts';
import { failureOf } from './upgrade.ts';

/** After this long the handshake completes even without a result, since some clients wait for it. */
const HANDSHAKE_DELAY_IN_MS = 1_000;
const STDIN_NOTICE_DELAY_IN_MS = 2_000;
const WAITS_FOR_STDIN =
  '(Kube Orrery: the command starts when standard input ends. Press Ctrl+D, or leave out -i.)\n';
const STDIN_IGNORED = '(Kube Orrery: input to an attached program other than a shell is not simulated.)\n';
const STDIN_TOO_LARGE = badRequest(
  `standard input exceeds ${describeLimit(LIMITS.shellTextInBytes, 'bytes')}`,
);
const SUCCESS = { metadata: {}, status: 'Success' };
const SHELL = /(?:^|\/)(?:ba|a|da)?sh$/;
/** Ends each line of an `exec` shell, to learn the exit code and the directory for the next one. */
const REPORT = String.raw`printf '\n%s %s %s\n' $? "$(id -u 2>/dev/null)" "$(pwd)"`;
const REPORTED = /^([\s\S]*)\n(\d+) (\d*) (\/[^\n]*)\n$/;
const ASSIGNMENT = /^(?:export\s+)?[A-Za-z_]\w*=(?:"[^"]*"|'[^']*'|[^\s;|&"'])*$/;

type Run = (stdin: string, onResult: (result: CommandResult) => void) => () => void;

function runnerOf(api: Api, request: ApiRequest, client: ExecConnection): Run {
  return (stdin, onResult) =>
    api.ask({ ...request, headers: [...request.headers, ['stdin', stdin]] }, (message) => {
      const failure = failureOf(message);
      if (failure !== undefined) client.fail(failure);
      else if (message?.kind === 'response') onResult(message.body as CommandResult);
    });
}

function finishWith(client: ExecConnection, { stdout, stderr, status }: CommandResult): void {
  client.write('stdout', stdout);
  client.write('stderr', stderr);
  client.finish(status);
}

/** The command ran, whatever its exit code. */
const hasRun = ({ status }: CommandResult) =>
  status.status === 'Success' || status.reason === 'NonZeroExitCode';

function readAll(client: ExecConnection, onText: (text: string) => void): void {
  const chunks: Buffer[] = [];
  let size = 0;
  const cancelNotice = client.after(STDIN_NOTICE_DELAY_IN_MS, () => client.write('stderr', WAITS_FOR_STDIN));
  client.read(
    (bytes) => {
      size += bytes.length;
      if (size > LIMITS.shellTextInBytes) client.finish(STDIN_TOO_LARGE);
      else chunks.push(bytes);
    },
    () => {
      cancelNotice();
      if (size <= LIMITS.shellTextInBytes) onText(textOf(Buffer.concat(chunks)));
    },
  );
}

/** The shell that a command leaves the user in: `bash -l`, or `sh -c "bash || sh"` as k9s and dashboards run it. */
function interactiveShellOf([program = '', ...args]: readonly string[]): string | undefined {
  if (!SHELL.test(program)) return undefined;
  const isPlain = args.every((arg) => /^(-[il]+|--login)$/.test(arg));
  const startsShell = /(?:^|[;&|(]\s*)(?:exec\s+)?(?:\/[\w/]+\/)?(?:ba|a|da)?sh[\s)]*$/.test(args[1] ?? '');
  const readsPipe = /(?<!\|)\|(?!\|)/.test(args[1] ?? '');
  return isPlain || (args[0] === '-c' && startsShell && !readsPipe) ? program : undefined;
}

/** Each line runs in a new shell, which gets the directory and the variables of the previous one. */
function serveShell(run: Run, client: ExecConnection): void {
  let [code, uid, cwd] = ['0', '0', ''];
  const assignments: string[] = [];
  const runLine = (line: string, done: () => void) => {
    const enter = cwd === '' ? [] : [`cd '${cwd.replaceAll("'", String.raw`'\''`)}'`];
    return run([...assignments, ...enter, `sh -c 'exit ${code}'`, line, REPORT].join('\n'), (result) => {
      const [, stdout, ...state] = REPORTED.exec(result.stdout) ?? [];
      // Without the report the shell has ended early, which a syntax error must not cause.
      if (stdout === undefined && (!hasRun(result) || cwd === '' || /\bexit\b/.test(line)))
        return finishWith(client, result);
      [code = '2', uid = uid, cwd = cwd] = state;
      if (ASSIGNMENT.test(line)) assignments.push(line);
      client.write('stdout', result.stderr + (stdout ?? result.stdout));
      done();
    });
  };
  const prompt = () => `${cwd} ${Number(uid) === 0 ? '#' : '$'} `;
  runLine('', () => runTerminal(client, { prompt, run: runLine }));
}

export function serveExec(api: Api, request: ApiRequest, client: ExecConnection): void {
  const shell = client.hasTty && client.hasStdin && interactiveShellOf(client.query.getAll('command'));
  if (shell) {
    const query = new URLSearchParams(client.query);
    query.set('command', shell);
    const uri = `${request.uri.split('?', 1)[0]}?${query}`;
    return serveShell(runnerOf(api, { ...request, uri }, client), client);
  }
  const run = (stdin: string) =>
    runnerOf(api, request, client)(stdin, (result) => finishWith(client, result));
  if (client.hasStdin && !client.hasTty) return readAll(client, run);
  client.after(HANDSHAKE_DELAY_IN_MS, () => client.open());
  run('');
}

/** Shows what a container writes from now on, until it ends. */
function followOutput(api: Api, { uri, headers }: ApiRequest, client: ExecConnection): void {
  const container = client.query.get('container') ?? '';
  const query = new URLSearchParams({ container, follow: 'true', tailLines: '0' });
  const log = {
    method: 'GET',
    uri: `${uri.slice(0, uri.split('?', 1)[0]?.lastIndexOf('/'))}/log?${query}`,
    // The user is authorized to attach, which needs no permission for logs.
    headers: headers.filter(([name]) => name === 'user-agent' || name.startsWith('kubectl-')),
    body: '',
  };
  let isWarned = false;
  client.read(
    () => {
      if (!isWarned) client.write('stderr', STDIN_IGNORED);
      isWarned = true;
    },
    () => {},
  );
  api.ask(log, (message) => {
    const failure = failureOf(message);
    if (failure !== undefined) return client.fail(failure);
    if (message?.kind === 'stream') return client.write('stdout', String(message.object));
    if (message?.kind === 'response' && message.body === null) return;
    if (message?.kind === 'response') client.write('stdout', String(message.body));
    client.finish(SUCCESS);
  });
}

/** Types to the container's own shell, which keeps its state itself. Any other program is only watched. */
export function serveAttach(api: Api, request: ApiRequest, client: ExecConnection): void {
  const run = runnerOf(api, request, client);
  // The exit code belongs to the container, and kubectl reads it from the Pod's status.
  const detach = (result: CommandResult) =>
    finishWith(client, hasRun(result) ? { ...result, status: SUCCESS } : result);
  const runLine = (line: string, done: () => void) =>
    run(line, (result) => {
      if (!hasRun(result) || /(^|[;&|]\s*)exit\b[^;&|]*$/.test(line)) return detach(result);
      client.write('stdout', result.stderr + result.stdout);
      done();
    });
  // Empty input has no effect. It shows whether the user may attach, and whether a shell is reading.
  run('', (result) => {
    if (!hasRun(result) || !client.hasStdin) followOutput(api, request, client);
    else if (client.hasTty) runTerminal(client, { prompt: () => '/ # ', run: runLine });
    else readAll(client, (text) => run(`${text}\nexit`, detach));
  });
}
