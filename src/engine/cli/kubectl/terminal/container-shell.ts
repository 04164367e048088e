/** The shell in a container after `kubectl exec -it web -- sh`. Each line is an exec request of its own. */
import { afterLine, scriptAround, setupOf } from '../../../shell/line-session.ts';
import { singleQuoted } from '../../../shell/syntax/escapes.ts';
import { afterDetach } from '../commands/after-detach.ts';
import { runRemotely } from '../remote-command.ts';
import { raise } from '../results.ts';
import { print } from '../script.ts';
import type { InnerShell, Script, Shell, Step } from '../types.ts';
import { runClientLine } from './client-prompt.ts';
import { editInContainer } from './container-editor.ts';
import { EDITORS } from './editor.ts';

/** A line for kubectl or ssh, whether typed or from a button, leaves the container. */
export function runsInContainerShell(line: string): boolean {
  return !/^(?:kubectl|k|ssh)(?:\s|$)/.test(line);
}

const EXIT = /^(?:exit|logout)(?:\s+(\d+))?$/;

function* leave(inner: InnerShell, code: number): Script {
  yield { do: 'enter', inside: null };
  if (inner.isAttached) return yield* afterDetach(inner);
  if (code !== 0)
    yield* print(raise({ kind: 'remote-exit', code }, `command terminated with exit code ${code}`), 'stderr');
  return code;
}

/** The shell has ended without `exit`: the container is gone, or its node does not answer. */
function* lose(error: string, code: number): Script {
  yield { do: 'enter', inside: null };
  yield* print(error, 'stderr');
  return code;
}

/** The container's own shell keeps its state itself. */
function* typeAttached(line: string, inner: InnerShell, shell: Shell): Script {
  const { ask, pod } = inner;
  if (EDITORS.has(line.split(/\s/, 1).join(''))) {
    const { stdout } = yield* runRemotely(ask, 'pwd');
    const query = [['command', 'sh'] as const, ...(ask.query ?? [])];
    const sh = { ...ask, path: ask.path.replace(/attach$/, 'exec'), query };
    const edited = yield* editInContainer(
      line,
      { sh, pod, setup: `cd ${singleQuoted(stdout.trim())}` },
      shell,
    );
    if (edited !== undefined) return edited;
  }
  const { stdout, stderr, error, hasRun } = yield* runRemotely({ ...ask, streams: 'merged' }, line);
  if (!hasRun) return yield* lose(error, 1);
  yield* print(stderr + stdout);
  return EXIT.test(line) ? yield* leave(inner, 0) : 0;
}

/** Asks a new shell for its directory. */
export function* openContainerShell(
  inner: InnerShell,
): Step<InnerShell | { readonly error: string; readonly code: number }> {
  const { stdout, error, code } = yield* runRemotely(inner.ask, 'echo; pwd');
  const [, cwd] = /\n(\/[^\n]*)\n$/.exec(stdout) ?? [];
  return cwd === undefined ? { error, code } : { ...inner, cwd };
}

export function* runContainerShellLine(line: string, inner: InnerShell, shell: Shell): Script {
  if (line === '') return 0;
  if (inner.clientPrompt !== undefined) return yield* runClientLine(line, inner);
  if (inner.isAttached) return yield* typeAttached(line, inner, shell);
  const [isExit, given = '0'] = EXIT.exec(line) ?? [];
  if (isExit !== undefined) return yield* leave(inner, Number(given) & 255);
  const edited = yield* editInContainer(
    line,
    { sh: inner.ask, pod: inner.pod, setup: setupOf(inner) },
    shell,
  );
  if (edited !== undefined) return edited;
  const { stdout, stderr, code, error, hasRun } = yield* runRemotely(
    { ...inner.ask, streams: 'merged' },
    scriptAround(line, inner),
  );
  if (!hasRun)
    return yield* lose(
      raise({ kind: 'remote-exit', code: 137 }, 'command terminated with exit code 137'),
      137,
    );
  const { output, next } = afterLine(inner, line, { stdout, code });
  yield* print(stderr + output);
  if (next === undefined) return error === '' ? yield* leave(inner, 0) : yield* lose(error, code);
  if (next !== inner) yield { do: 'enter', inside: next };
  return 0;
}
