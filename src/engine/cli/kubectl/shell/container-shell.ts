/**
 * The shell in a container that a terminal talks to after `kubectl exec -it web -- sh`: its prompt, and how a
 * line typed there is run.
 */
import { afterDetach } from '../commands/after-detach.ts';
import { runRemotely } from '../remote-command.ts';
import { print } from '../script.ts';
import { isMachine, machinePrompt } from './ssh-shell.ts';
import type { InnerShell, MachineLogin, Script, Step } from '../types.ts';

/** A line for kubectl itself or for ssh, typed or from a button, leaves the container: it has neither. */
export function runsInContainerShell(line: string): boolean {
  return !/^(?:kubectl|k|ssh)(?:\s|$)/.test(line);
}

/** What stands before the line: busybox names the folder, bash also who and where. */
export function containerPromptOf(inside: InnerShell | MachineLogin): string {
  if (isMachine(inside)) return machinePrompt(inside);
  const { isBash, pod, cwd } = inside;
  return isBash ? `root@${pod}:${cwd}# ` : `${cwd} # `;
}

const EXIT = /^(?:exit|logout)(?:\s+(\d+))?$/;
/** A line that only sets variables: the next line sees them too. */
const ASSIGNMENT = /^(?:export\s+)?[A-Za-z_]\w*=(?:"[^"]*"|'[^']*'|[^\s;|&"'])*$/;

function* leave(inner: InnerShell, code: number): Script {
  yield { do: 'enter', inside: null };
  if (inner.isAttached) return yield* afterDetach(inner);
  if (code !== 0) yield* print(`command terminated with exit code ${code}`, 'stderr');
  return code;
}

/** The shell is over without `exit`: the container ended, or its node does not answer. */
function* lose(error: string, code: number): Script {
  yield { do: 'enter', inside: null };
  yield* print(error, 'stderr');
  return code;
}

/** The container's own shell keeps its variables and its folder itself. */
function* typeAttached(line: string, inner: InnerShell): Script {
  const { stdout, stderr, error, hasRun } = yield* runRemotely(inner.ask, line);
  if (!hasRun) return yield* lose(error, 1);
  yield* print(stderr + stdout);
  return EXIT.test(line) ? yield* leave(inner, 0) : 0;
}

/** Where a shell begins; undefined where the command ended before it could say. */
function splitOutput(stdout: string): { readonly shown: string; readonly cwd: string } | undefined {
  const [, shown = '', cwd] = /^([\s\S]*)\n(\/[^\n]*)\n$/.exec(stdout) ?? [];
  return cwd === undefined ? undefined : { shown, cwd };
}

/** Asks a new shell where it is; a text is why there is none. */
export function* openContainerShell(
  inner: InnerShell,
): Step<InnerShell | { readonly error: string; readonly code: number }> {
  const { stdout, error, code } = yield* runRemotely(inner.ask, 'echo; pwd');
  const found = splitOutput(stdout);
  return found === undefined ? { error, code } : { ...inner, cwd: found.cwd };
}

/** A line that was typed in a container's shell. */
export function* runContainerShellLine(line: string, inner: InnerShell): Script {
  if (line === '') return 0;
  if (inner.isAttached) return yield* typeAttached(line, inner);
  const [isExit, given = '0'] = EXIT.exec(line) ?? [];
  if (isExit !== undefined) return yield* leave(inner, Number(given) & 255);
  const script = [...inner.variables, `cd ${inner.cwd}`, line, 'echo; pwd'].join('\n');
  const { stdout, stderr, code, error, hasRun } = yield* runRemotely(inner.ask, script);
  if (!hasRun) return yield* lose('command terminated with exit code 137', 137);
  const found = splitOutput(stdout);
  yield* print(stderr + (found?.shown ?? stdout));
  if (found === undefined) return error === '' ? yield* leave(inner, 0) : yield* lose(error, code);
  const variables = ASSIGNMENT.test(line) ? [...inner.variables, line] : inner.variables;
  yield { do: 'enter', inside: { ...inner, cwd: found.cwd, variables } };
  return 0;
}
