/** What kubeadm and apt ask of their machine while they run. The terminal does it (terminal/machine-calls.ts). */
import { orUndefined } from '../../../os/files/open.ts';
import { readOnlyView } from '../../../os/machine-disk.ts';
import type { MachineCall, MachineFiles } from '../../../wires/machine.ts';
import {
  type Answer,
  fail,
  print,
  type Program,
  type ProgramContext,
  ProgramError,
  type Subroutine,
} from '../program.ts';

function* callTerminal(call: MachineCall): Subroutine<string | null> {
  const answer = (yield { do: 'call terminal', call }) as Extract<Answer, { kind: 'known' }>;
  return answer.value as string | null;
}

/** A file as it was when the program started. */
export const readFile = ({ disk }: ProgramContext, path: string): string | undefined =>
  orUndefined(() => readOnlyView(disk).read(path));

/** Writes at once, and creates missing directories. */
export function* writeFiles(files: MachineFiles): Subroutine<void> {
  const error = yield* callTerminal({ kind: 'write', files });
  if (error) throw new ProgramError(`open ${error}`);
}

/** Runs a command line and discards its output. */
export function* runShell(command: string): Subroutine<void> {
  yield* callTerminal({ kind: 'run', command });
}

/** Prints lines and shows them at once. */
export function* say(...lines: readonly string[]): Subroutine<void> {
  yield* print(`${lines.join('\n')}\n`);
  yield* callTerminal({ kind: 'show' });
}

/** Asks a question, and reads the answer from a pipe or from the user. */
export function* prompt({ stdin }: ProgramContext, question: string): Subroutine<string> {
  yield* print(question);
  return (stdin?.split('\n')[0] ?? (yield* callTerminal({ kind: 'confirm' })) ?? '').trim();
}

export const onlyWithKubeadm =
  (name: string, program: Program): Program =>
  (context) =>
    context.machine.cluster
      ? program(context)
      : fail(`kube-orrery: ${name} is simulated only in a kubeadm cluster. Choose one in the cluster menu.`);
