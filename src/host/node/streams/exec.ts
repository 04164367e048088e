/** `exec`: one request for a command, and one for each line of an interactive shell. */
import type { Api, ApiRequest } from '../api.ts';
import { finishWith, hasRun, readAll, type Run, runnerOf } from './command.ts';
import type { ExecConnection } from './exec-connection.ts';
import { runTerminal } from './terminal.ts';

/** After this long the handshake completes even without a result, since some clients wait for it. */
const HANDSHAKE_DELAY_IN_MS = 1_000;
const SHELL = /(?:^|\/)(?:ba|a|da)?sh$/;
/** Ends each line of an `exec` shell, to learn the exit code and the directory for the next one. */
const REPORT = String.raw`printf '\n%s %s %s\n' $? "$(id -u 2>/dev/null)" "$(pwd)"`;
const REPORTED = /^([\s\S]*)\n(\d+) (\d*) (\/[^\n]*)\n$/;
const ASSIGNMENT = /^(?:export\s+)?[A-Za-z_]\w*=(?:"[^"]*"|'[^']*'|[^\s;|&"'])*$/;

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
