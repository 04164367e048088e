/**
 * The shell on a machine that a terminal has logged in to with `ssh`: its prompt, and how commands are
 * resolved there.
 */
import { lookupTable } from '../../../../base/lookup.ts';
import { print } from '../script.ts';
import type { InnerShell, MachineLogin, MachineCommand, Script, Step } from '../types.ts';

export const HOME = '/root';

export const isMachine = (inside: InnerShell | MachineLogin): inside is MachineLogin => 'machine' in inside;

/** What stands before a line, as bash on Debian and Ubuntu writes it for root. */
export const machinePrompt = ({ machine, cwd }: MachineLogin): string =>
  `root@${machine}:${cwd === HOME ? '~' : cwd.startsWith(`${HOME}/`) ? `~${cwd.slice(HOME.length)}` : cwd}# `;

/** Runs a program there and prints what it printed. */
export function* runMachineProgram(order: MachineCommand): Script {
  const answer = yield { do: 'run there', order };
  if (answer?.kind !== 'ran') throw new Error('a program that was run has ended');
  if (answer.code === null) {
    yield* print(`ssh: connect to host ${order.machine} port 22: No route to host`, 'stderr');
    return 255;
  }
  for (const { stream, text } of answer.output) yield* print(text, stream);
  return answer.code;
}

/** What ssh was asked for: where to, and the words of a command, if there are any. */
export interface SshArgs {
  readonly host: string;
  readonly command: readonly string[];
}

const WITH_VALUE = /^-[bcDEeFIiJLlmOopQRSWw]$/;

/** Options stand in front of the host; who logs in is root in any case. */
export function readSsh(args: readonly string[]): SshArgs | null {
  let at = 0;
  while (args[at]?.startsWith('-')) at += WITH_VALUE.test(args[at] as string) ? 2 : 1;
  const host = args[at]?.replace(/^ssh:\/\//, '').replace(/^[^@]*@/, '');
  return host === undefined || host === '' ? null : { host, command: args.slice(at + 1) };
}

/** Filters read files that are named behind what they look for; so many words stand before them. */
const BEFORE_FILES: Readonly<Record<string, number>> = lookupTable({ awk: 1, grep: 1, sed: 1 });

/** The files among the words of a filter: the last ones, as far as they look like some. */
export function filesOf(name: string, args: readonly string[]): readonly string[] {
  const plain = args.filter((word) => !word.startsWith('-')).length;
  const hasExpression = args.some((word) => /^-(?:e|f|-expression|-regexp)/.test(word));
  let room = plain - (hasExpression ? 0 : (BEFORE_FILES[name] ?? 0));
  let first = args.length;
  while (first > 0 && room > 0 && /^(?!-)\S*[/.~]\S*$/.test(args[first - 1] as string)) {
    first -= 1;
    room -= 1;
  }
  return args.slice(first);
}

const EXIT = /^(?:exit|logout)(?:\s+(\d+))?$/;

/** `exit` closes the connection; undefined for any other line. */
export function* leaveMachine(line: string, { machine }: MachineLogin): Step<number | undefined> {
  const [found, code = '0'] = EXIT.exec(line) ?? [];
  if (found === undefined) return undefined;
  yield { do: 'enter', inside: null };
  yield* print(`logout\nConnection to ${machine} closed.`);
  return Number(code) & 255;
}
