/** Labels a line that has run. Its programs' reports show what its text cannot. */
import { callsIn, type ProgramCall, resultOf } from '../../../protocol/program-call.ts';
import { callsOfLine, hasKubectlFailed, isKubectl } from '../../trace/program-calls.ts';
import type { TerminalCommand } from '../../trace/terminal-commands.ts';
import { type CommandLabel, commandLabelOf } from '../state/command-label.ts';
import { hasFailed } from './failure.ts';

/** As much of a call's line as its report has. */
function lineOf(call: ProgramCall): string {
  const help = resultOf(call, 'help') ? ' -h' : '';
  const redirection = call.stdout.to === 'file' ? ` > ${call.stdout.path}` : '';
  return call.command + help + redirection;
}

/** The label is one word that no program of the line is called, and all that it has added to the line is kubectl. */
const isKubectlAlias = ({ text, verb }: CommandLabel, calls: readonly ProgramCall[]): boolean =>
  verb === '' &&
  !text.includes(' ') &&
  calls.some(isKubectl) &&
  calls.every((call) => isKubectl(call) || (call.command !== text && call.words.length > 0));

export function labelOfRun(command: TerminalCommand): CommandLabel {
  const { prompt, output, exit } = command;
  const calls = callsOfLine(prompt, callsIn(exit ? [...output, exit] : output));
  const kubectlCalls = calls.filter(isKubectl);
  const typed = commandLabelOf(prompt.text);
  const label = isKubectlAlias(typed, calls) ? commandLabelOf(kubectlCalls.map(lineOf).join(';')) : typed;
  if (!label.isReadOnly || label.verb === '' || !hasFailed(command)) return label;
  // A line of reads is named after the first, but "Failed" must not appear under one that has worked.
  const failed = kubectlCalls.find(hasKubectlFailed) ?? calls.findLast(({ exitCode = 0 }) => exitCode !== 0);
  return failed === undefined || failed === kubectlCalls[0] ? label : commandLabelOf(lineOf(failed));
}
