/** `vi` in a container: the file is read and written by commands that run there. */
import { singleQuoted } from '../../../shell/syntax/escapes.ts';
import { runRemotely } from '../remote-command.ts';
import type { CommandRequest, Shell, Step } from '../types.ts';
import { editFile, EDITORS, type FileAccess } from './editor.ts';

/** Marks the exit code of a read that found no file. */
const NO_FILE = 44;

function accessThrough(sh: CommandRequest, host: string, cwd: string): FileAccess {
  return {
    host,
    cwd,
    *read(path) {
      const script = `[ -e ${singleQuoted(path)} ] || exit ${NO_FILE}; cat ${singleQuoted(path)}`;
      const { stdout, stderr, code, error } = yield* runRemotely(sh, script);
      if (code === NO_FILE) return { text: undefined };
      return code === 0 ? { text: stdout } : { error: (stderr || stdout).trim() || error };
    },
    *write(path, text) {
      const { stdout, stderr, code, error } = yield* runRemotely(
        sh,
        `printf %s ${singleQuoted(text)} > ${singleQuoted(path)}`,
      );
      return code === 0 ? '' : (stderr || stdout).trim().replace(/^\S*sh: (?:(?:line )?\d+: )?/, '') || error;
    },
  };
}

export interface ContainerPlace {
  /** The request that runs a shell script in the container. */
  readonly sh: CommandRequest;
  readonly pod: string;
  /** Commands that restore the directory and the variables of an interactive shell. */
  readonly setup: string;
}

/** `command` is a line of shell text. Undefined if it is no editor, or if the image does not have it. */
export function* editInContainer(
  command: string,
  { sh, pod, setup }: ContainerPlace,
  shell: Shell,
): Step<number | undefined> {
  const [name = ''] = command.split(/\s/, 1);
  if (!EDITORS.has(name) || /[;&|<>\n]/.test(command)) return undefined;
  // The container's own shell expands the arguments.
  const probe = `${setup}\ncommand -v ${name} >/dev/null && pwd && printf '%s\\n' ${command}`;
  const { stdout, code } = yield* runRemotely(sh, probe);
  if (code !== 0) return undefined;
  const [cwd = '/', , ...args] = stdout.trimEnd().split('\n');
  return yield* editFile(name, args, shell, accessThrough(sh, pod, cwd));
}
