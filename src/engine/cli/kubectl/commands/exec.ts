/** Models kubectl pkg/cmd/exec. */
import type { Pod } from '../../../../kube/types/pod.ts';
import { clientPromptOf } from '../../../os/clients/prompts.ts';
import { singleQuoted } from '../../../shell/syntax/escapes.ts';
import { isOn, type CommandLine } from '../command-line.ts';
import { editInContainer } from '../terminal/container-editor.ts';
import { openContainerShell } from '../terminal/container-shell.ts';
import { enterClient } from '../terminal/client-prompt.ts';
import { runRemotely, streamForErrors } from '../remote-command.ts';
import { missingArgument } from '../results.ts';
import { discover, fail, print, printExact, printNotice } from '../script.ts';
import { failureOf } from '../status-text.ts';
import type { CommandRequest, InnerShell, Script, Shell, Step } from '../types.ts';
import { attachableContainer, attachablePod, streamRequest } from './attachable-pod.ts';

const SHELL = /(?:^|\/)(?:ba|a|da)?sh$/;

const hasPrompt = (command: readonly string[]) =>
  (command.length === 1 && SHELL.test(command[0] ?? '')) || clientPromptOf(command) !== undefined;

function lineError({ args, rest, hasDashes }: CommandLine): string | undefined {
  if (args.length > 1 && !hasDashes)
    return missingArgument(
      "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead\nSee 'kubectl exec -h' for help and examples",
    );
  if (!args[0]) return missingArgument('pod, type/name or --filename must be specified');
  return rest.length === 0
    ? missingArgument('you must specify at least one command for the container')
    : undefined;
}

/** Why nothing runs in a Pod any more. */
export function completedPodError({ status }: Pod, doing: string): string | undefined {
  const phase = status?.phase ?? '';
  return phase === 'Succeeded' || phase === 'Failed'
    ? `error: cannot ${doing} a container in a completed pod; current phase is ${phase}`
    : undefined;
}

export interface ExecTarget {
  readonly pod: Pod;
  readonly container: string;
}

/** The running container that is meant, or why there is none. */
export function* execTargetOf(line: CommandLine): Step<ExecTarget | { readonly error: string }> {
  const pod = yield* attachablePod(line, line.args);
  if (typeof pod === 'string') return { error: pod };
  const over = completedPodError(pod, 'exec into');
  if (over !== undefined) return { error: over };
  const chosen = yield* attachableContainer(line, pod);
  return 'error' in chosen ? chosen : { pod, ...chosen };
}

/** A shell that reads what is typed next. */
function* enterShell(line: CommandLine, request: CommandRequest, { pod, container }: ExecTarget): Script {
  const inner: InnerShell = {
    ask: request,
    namespace: pod.metadata.namespace ?? '',
    pod: pod.metadata.name ?? '',
    container,
    isAttached: false,
    isBash: line.rest[0]?.endsWith('bash') ?? false,
    cwd: '/',
    afterwards: { deletes: false, waitsForEnd: false, isQuiet: isOn(line, 'quiet') },
  };
  const client = clientPromptOf(line.rest);
  if (client !== undefined) return yield* enterClient(inner, client);
  const inside = yield* openContainerShell(inner);
  if ('error' in inside) return yield* fail(inside.error, inside.code);
  yield { do: 'enter', inside };
  return 0;
}

function* runEditor(
  line: CommandLine,
  shell: Shell,
  { pod, container }: ExecTarget,
): Step<number | undefined> {
  if (!isOn(line, 'stdin') || !isOn(line, 'tty')) return undefined;
  const { rest } = line;
  const sh = streamRequest('exec', pod, container, { command: ['sh'], stdin: true, tty: true });
  const command = [rest[0], ...rest.slice(1).map(singleQuoted)].join(' ');
  return yield* editInContainer(command, { sh, pod: pod.metadata.name ?? '', setup: '' }, shell);
}

function* runIn(line: CommandLine, shell: Shell, place: ExecTarget): Script {
  const piped = shell.files['-'];
  const stdin = isOn(line, 'stdin');
  const wantsTty = stdin && isOn(line, 'tty');
  const tty = wantsTty && piped === undefined;
  if (wantsTty && !tty && !isOn(line, 'quiet'))
    yield* printNotice('Unable to use a TTY - input is not a terminal or the right kind of file');
  const request = streamRequest('exec', place.pod, place.container, { command: line.rest, stdin, tty });
  if (stdin && piped === undefined && hasPrompt(line.rest)) return yield* enterShell(line, request, place);
  const edited = yield* runEditor(line, shell, place);
  if (edited !== undefined) return edited;
  const streamed: CommandRequest = { ...request, streams: tty ? 'merged' : 'separate' };
  const { stdout, stderr, code, error } = yield* runRemotely(streamed, stdin ? (piped ?? '') : '');
  yield* printExact(stdout);
  yield* print(stderr, streamForErrors(streamed, stderr));
  return error === '' ? code : yield* fail(error, code);
}

/** kubectl exec. */
export function* exec(line: CommandLine, shell: Shell): Script {
  const wrong = lineError(line);
  if (wrong !== undefined) return yield* fail(`error: ${wrong}`);
  const down = yield* discover(shell.discovered);
  if (down) return yield* fail(failureOf(down) ?? '');
  const place = yield* execTargetOf(line);
  return 'error' in place ? yield* fail(place.error) : yield* runIn(line, shell, place);
}
