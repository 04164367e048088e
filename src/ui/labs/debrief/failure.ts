/** Decides whether a command line has failed, by what its programs report. */
import { callsIn, type ProgramCall, resultOf } from '../../../protocol/program-call.ts';
import type { LogEvent } from '../../../protocol/trace.ts';
import { callsOfLine, hasKubectlFailed, isKubectl } from '../../trace/program-calls.ts';
import type { TerminalCommand } from '../../trace/terminal-commands.ts';

const INTERRUPTED = 130;
/** Their exit code 1 means "no match" or "they differ". */
const COMPARING = new Set(['grep', 'egrep', 'fgrep', 'diff', 'cmp']);

/** Whether an exit code other than 0 is the program's answer, such as "no" or "inactive". */
function isAnswer(call: ProgramCall, output: readonly LogEvent[]): boolean {
  if (isKubectl(call))
    return call.exitCode === 1 && !hasKubectlFailed(call) && !resultOf(call, 'remote-exit');
  if (call.command !== 'systemctl') return call.exitCode === 1 && COMPARING.has(call.command);
  // It uses the same codes for states and for errors, but prints only errors and warnings on stderr.
  const own = output.filter(({ programs }) => programs?.pieces.some(({ by }) => by === call.id));
  return own.length === 0 || own.some(({ stream }) => stream === 'stdout');
}

export function hasFailed({ prompt, output, exit }: TerminalCommand): boolean {
  const calls = callsOfLine(prompt, callsIn(exit ? [...output, exit] : output));
  // A pipeline can still exit with 0.
  if (calls.filter(isKubectl).some(hasKubectlFailed)) return true;
  const code = Number(exit?.text ?? 0);
  if (code === 0 || code === INTERRUPTED) return false;
  const withCode = calls.filter(({ exitCode }) => exitCode === code);
  // ssh and sudo pass on the code of their command.
  const callers = new Set(withCode.map(({ stdout }) => (stdout.to === 'caller' ? stdout.id : 0)));
  const sources = withCode.filter(({ id }) => !callers.has(id));
  return sources.length === 0 || !sources.every((call) => isAnswer(call, output));
}
