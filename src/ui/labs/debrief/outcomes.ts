/** Works out what each command did for each of a lab's problems. */
import { matchesWildcard } from '../../../base/wildcard.ts';
import type { LabProblem } from '../../../labs/format/lab.ts';
import { commandLabelOf } from '../state/command-label.ts';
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

export interface Submission {
  readonly endUs: number;
  readonly probe: FixedProbe;
  /** Set if the lab was passed: whether it would also have been passed at this instant. */
  readonly wouldPass: ((atUs: number) => Promise<boolean>) | undefined;
}

const isReadOnly = ({ label, changes }: RunCommand): boolean => changes.length === 0 && label.isReadOnly;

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
async function firstToReach(
  candidates: readonly RunCommand[],
  holdsAt: (atUs: number) => Promise<boolean>,
  from?: number,
): Promise<number> {
  let [low, high] = [from ?? 0, candidates.length - 1];
  // A search that starts from an earlier result usually ends there.
  for (let isFirst = from !== undefined; low < high; isFirst = false) {
    const middle = isFirst ? low : Math.floor((low + high) / 2);
    if (await holdsAt((candidates[middle + 1]?.actsAtUs ?? 0) - 1)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** A workaround can hide the only problem before the real fix, so there the credit goes to what passes the lab. */
async function fixingCommand(
  commands: readonly RunCommand[],
  problem: LabProblem,
  { probe, wouldPass }: Submission,
  isOnlyProblem: boolean,
): Promise<RunCommand | undefined> {
  const candidates = commands
    .filter((command) => !isReadOnly(command))
    .sort((a, b) => a.actsAtUs - b.actsAtUs);
  const fixed = await firstToReach(candidates, (atUs) => probe(problem, atUs));
  return candidates[isOnlyProblem && wouldPass ? await firstToReach(candidates, wouldPass, fixed) : fixed];
}

function plainOutcomeOf(command: RunCommand): Outcome {
  if (command.changes.length > 0) return 'changed';
  if (command.hasFailed) return 'failed';
  if (isReadOnly(command)) return 'read';
  const actsOutsideApi = /^(|exec|cp|debug|attach|port-forward|config .*)$/.test(command.label.verb);
  return actsOutsideApi || /--dry-run|[^-]>/.test(command.prompt.text) ? 'ran' : 'no-effect';
}

/** In a lab that was passed, every problem is fixed. */
export async function judgeCommands(
  commands: readonly RunCommand[],
  problems: readonly LabProblem[],
  submission: Submission,
): Promise<DebriefFacts> {
  const { endUs, probe, wouldPass } = submission;
  const histories: ProblemHistory[] = [];
  for (const problem of problems) {
    const isFixed = wouldPass !== undefined || (await probe(problem, endUs));
    const fix = isFixed
      ? await fixingCommand(commands, problem, submission, problems.length === 1)
      : undefined;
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
