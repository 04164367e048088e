/** Works out what each command did for each of a lab's problems. */
import { matchesWildcard } from '../../../base/wildcard.ts';
import type { LabProblem } from '../../../labs/format/lab.ts';
import { commandLabelOf, isReadOnlyVerb } from './command-label.ts';
import type { RunCommand } from './commands.ts';

/** `ran` is a command that succeeded, and may have changed something outside the API, such as a file. */
export type Outcome = 'fixed' | 'revealed' | 'changed' | 'failed' | 'no-effect' | 'read' | 'ran';

export interface JudgedCommand extends RunCommand {
  readonly outcome: Outcome;
}

export interface ProblemHistory {
  readonly problem: LabProblem;
  readonly isFixed: boolean;
  /** Indexes into the commands, or -1. */
  readonly revealedBy: number;
  readonly fixedBy: number;
}

export interface DebriefFacts {
  readonly commands: readonly JudgedCommand[];
  readonly problems: readonly ProblemHistory[];
}

/** Whether the problem would have ended up fixed if the student had stopped at this instant. */
export type FixedProbe = (problem: LabProblem, atUs: number) => Promise<boolean>;

const isReadOnly = ({ label, changed }: RunCommand): boolean => changed === '' && isReadOnlyVerb(label.verb);

function showsClue({ output, label, isExternal, hasFailed }: RunCommand, { clue }: LabProblem): boolean {
  if (clue === null) return false;
  if (clue.prints.every((text) => matchesWildcard(output, `*${text}*`))) return true;
  // A real kubectl builds the output of `describe` itself, so the same command has to stand in for its output.
  const wanted = commandLabelOf(clue.line);
  return isExternal && !hasFailed && label.verb === wanted.verb && label.resource === wanted.resource;
}

/**
 * Bisects the commands that could have changed something. Asking what would have happened without the later ones
 * credits a fix correctly even if its rollout was still going on during the next command.
 */
async function fixingCommand(
  commands: readonly RunCommand[],
  isFixedAt: (atUs: number) => Promise<boolean>,
): Promise<RunCommand | undefined> {
  const candidates = commands
    .filter((command) => !isReadOnly(command))
    .sort((a, b) => a.actsAtUs - b.actsAtUs);
  let [low, high] = [0, candidates.length - 1];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (await isFixedAt((candidates[middle + 1]?.actsAtUs ?? 0) - 1)) high = middle;
    else low = middle + 1;
  }
  return candidates[low];
}

function plainOutcomeOf(command: RunCommand): Outcome {
  if (command.changed !== '') return 'changed';
  if (command.hasFailed) return 'failed';
  if (isReadOnly(command)) return 'read';
  const actsOutsideApi = /^(|exec|cp|debug|attach|port-forward|config .*)$/.test(command.label.verb);
  return actsOutsideApi || /--dry-run|[^-]>/.test(command.prompt.text) ? 'ran' : 'no-effect';
}

/** `endUs` is the instant of the submission. In a lab that was `passed`, every problem is fixed. */
export async function judgeCommands(
  commands: readonly RunCommand[],
  problems: readonly LabProblem[],
  { endUs, passed, probe }: { readonly endUs: number; readonly passed: boolean; readonly probe: FixedProbe },
): Promise<DebriefFacts> {
  const histories: ProblemHistory[] = [];
  for (const problem of problems) {
    const isFixed = passed || (await probe(problem, endUs));
    const fix = isFixed ? await fixingCommand(commands, (atUs) => probe(problem, atUs)) : undefined;
    const fixedBy = fix === undefined ? -1 : commands.indexOf(fix);
    const before = fixedBy < 0 ? commands : commands.slice(0, fixedBy);
    histories.push({
      problem,
      isFixed,
      fixedBy,
      revealedBy: before.findIndex((one) => showsClue(one, problem)),
    });
  }
  const outcomeOf = (command: RunCommand, i: number): Outcome => {
    if (histories.some(({ fixedBy }) => fixedBy === i)) return 'fixed';
    return histories.some(({ revealedBy }) => revealedBy === i) ? 'revealed' : plainOutcomeOf(command);
  };
  return {
    commands: commands.map((one, i) => ({ ...one, outcome: outcomeOf(one, i) })),
    problems: histories,
  };
}

export const isEmphasized = (outcome: Outcome): boolean => outcome === 'fixed' || outcome === 'revealed';
