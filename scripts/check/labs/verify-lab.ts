/** Plays one variant of a lab without a page, and reports what is wrong with it. */
import { bootedCluster } from '../../../src/engine/world/testing/booted-cluster.ts';
import { checkLab } from '../../../src/host/grader/grader.ts';
import { type CommandResult, HiddenBranch, retargetIn } from '../../../src/host/grader/hidden-branch.ts';
import { reportOn } from '../../../src/host/node/diagnose-scenario.ts';
import { type Grade, gradeOf } from '../../../src/labs/attempt.ts';
import type { Lab, LabProblem } from '../../../src/labs/format/lab.ts';
import {
  describeFailure,
  describeObservation,
  FAILURE_PARTS,
} from '../../../src/labs/observations/describe.ts';
import type { CheckResult, LabCheck, LabCondition, LabStep } from '../../../src/protocol/lab.ts';
import { SETUP_SESSION } from '../../../src/protocol/terminal.ts';

type Log = (text: string) => void;

interface Submission extends Pick<Grade, 'passed' | 'results'> {
  /** The IDs of the problems whose `fixed` conditions do not hold. */
  readonly unfixed: readonly string[];
}

/** A script exits with the code of its last command, so an earlier failure only shows in the output. */
const ERROR_LINE = /^(error: |Error from server|The \w+ ".*" is invalid)|: (command )?not found$/m;

const hasFailed = ({ exitCode, output }: Pick<CommandResult, 'exitCode' | 'output'>): boolean =>
  exitCode !== 0 || ERROR_LINE.test(output);

const lineOf = (result: CheckResult): string => `${result.id}: ${describeObservation(result, 'en')}`;

const failuresIn = (results: readonly CheckResult[]): string =>
  results
    .filter(({ passed }) => !passed)
    .map(lineOf)
    .join('; ');

/** A failure is printed as the student reads it. */
function reportOf({ checks }: Lab, result: CheckResult): string {
  const check = checks.find(({ id }) => id === result.id);
  if (result.passed || check === undefined) return `  ✓ ${lineOf(result)}`;
  const texts = describeFailure(check, result, 'en');
  const name = [check.id, (result.failure?.condition ?? -1) + 1 || 'experiment'].join('.');
  const parts = FAILURE_PARTS.map((part) => `      ${part}: ${texts[part]}`);
  return [`  ✗ ${name}: ${check.label.en}`, ...parts].join('\n');
}

/** The cluster as the student finds it. */
export function setUpLab(lab: Lab): HiddenBranch {
  const bootedUs = lab.setup[0]?.atUs ?? lab.startUs;
  const { world, timeline } = bootedCluster(lab.world.preset, lab.world.seed, bootedUs);
  for (const { atUs, action } of lab.setup) {
    timeline.run(atUs);
    timeline.act(atUs, retargetIn(timeline, action));
  }
  return new HiddenBranch(world, timeline, lab.startUs);
}

function* setupProblems(lab: Lab, { timeline }: HiddenBranch): Iterable<string> {
  const commands: { line: string; exitCode: number | null; output: string }[] = [];
  for (const event of timeline.simulator.trace.events()) {
    if (event.kind !== 'log' || event.source !== SETUP_SESSION) continue;
    const last = commands.at(-1);
    if (event.stream === 'prompt') commands.push({ line: event.text, exitCode: null, output: '' });
    else if (last !== undefined && event.stream === 'exit') last.exitCode = Number(event.text);
    else if (last !== undefined) last.output += `${event.text}\n`;
  }
  for (const command of commands) {
    const { line, exitCode, output } = command;
    if (exitCode === null || output.includes('^C'))
      yield `the setup's "${line}" needs more time: set "takes"`;
    else if (hasFailed(command) && !lab.mayFail.includes(line))
      yield `the setup's "${line}" fails: ${output}`;
  }
}

const checkOf = (id: string, conditions: readonly LabCondition[]): LabCheck => ({
  id,
  experiment: [],
  withinUs: 0,
  conditions,
});

/** The grader also tests a check at the start, unless it has an experiment. Only the score needs that. */
const unscored = (check: LabCheck): LabCheck => ({
  ...check,
  experiment: [{ kind: 'wait', durationInUs: 0 }, ...check.experiment],
});

class Trial {
  readonly lab: Lab;
  readonly start: HiddenBranch;
  private readonly log: Log | undefined;

  constructor(lab: Lab, log: Log | undefined) {
    this.lab = lab;
    this.start = setUpLab(lab);
    this.log = log;
  }

  private results({ world, timeline, nowUs }: HiddenBranch, isFinal: boolean, checks: readonly LabCheck[]) {
    return checkLab(world, timeline, { checks, startUs: this.lab.startUs, atUs: nowUs, isFinal });
  }

  holdsAtStart(conditions: readonly LabCondition[]): CheckResult {
    return this.results(this.start, false, [checkOf('start', conditions)])[0] as CheckResult;
  }

  /** Submits the cluster as the student finds it. */
  gradeAtStart(): Grade {
    this.log?.('-- doing nothing');
    return this.gradeFrom(this.results(this.start, true, this.lab.checks));
  }

  private gradeFrom(results: readonly CheckResult[]): Grade {
    for (const result of results) this.log?.(reportOf(this.lab, result));
    return gradeOf(this.lab, results, 0);
  }

  /** Takes the steps as a student would, and submits. The grader also tests which of `toFix` are fixed. */
  attempt(name: string, steps: readonly LabStep[], toFix: readonly LabProblem[] = []): Submission | string {
    this.log?.(`-- ${name}`);
    const branch = this.start.fork();
    const failed = branch.play(steps, 't1', (result) => {
      this.log?.(`$ ${result.line}\n${result.output}`.trimEnd());
      return hasFailed(result);
    });
    if (failed !== undefined) return `${name}: "${failed.line}" fails: ${failed.output}`;
    const { checks } = this.lab;
    const fixedChecks = toFix.map(({ id, fixed }) => checkOf(id, fixed));
    const all = this.results(branch, true, [...checks, ...fixedChecks].map(unscored));
    const { passed, results } = this.gradeFrom(all.slice(0, checks.length));
    const unfixed = all.slice(checks.length).flatMap((result) => (result.passed ? [] : [result.id]));
    return { passed, results, unfixed };
  }
}

function* startProblems(trial: Trial): Iterable<string> {
  const { lab } = trial;
  const idle = trial.gradeAtStart();
  if (idle.score > 0) yield `doing nothing scores ${idle.score} points`;
  const isGuard = ({ id }: CheckResult) => lab.checks.some((check) => check.id === id && check.isGuard);
  const broken = failuresIn(idle.results.filter(isGuard));
  if (broken !== '') yield `a guard fails at the start: ${broken}`;
  for (const { id, fixed, clue } of lab.problems) {
    if (trial.holdsAtStart(fixed).passed) yield `"${id || 'the task'}" is already solved at the start`;
    if (clue === null) continue;
    const shown = trial.holdsAtStart([{ kind: 'command', ...clue, files: {}, exit: ['*'], omits: [] }]);
    if (!shown.passed) yield `the clue of "${id}" does not show: ${describeObservation(shown, 'en')}`;
  }
}

const solutionOf = (problems: readonly LabProblem[], index: number): readonly LabStep[] =>
  problems.flatMap(({ solutions }) => solutions[index] ?? solutions[0] ?? []);

function* solutionProblems(trial: Trial): Iterable<string> {
  const { problems } = trial.lab;
  const count = Math.max(...problems.map(({ solutions }) => solutions.length));
  for (let index = 0; index < count; index += 1) {
    const name = `solution ${index + 1}`;
    const tried = trial.attempt(name, solutionOf(problems, index), problems);
    if (typeof tried === 'string') yield tried;
    else if (tried.passed) yield* tried.unfixed.map((id) => `${name} passes, but "${id}" is not "fixed"`);
    else yield `${name} does not pass: ${failuresIn(tried.results)}`;
  }
}

/** With several faults, the others are solved properly, and leaving one in place counts as a cheat too. */
function* cheatProblems(trial: Trial): Iterable<string> {
  const { problems } = trial.lab;
  for (const problem of problems) {
    const others = solutionOf(
      problems.filter((other) => other !== problem),
      0,
    );
    const cheats = problem.cheats.map((steps, i) => [`cheat ${i + 1} of "${problem.id}"`, steps] as const);
    const partial = problems.length > 1 ? [[`leaving "${problem.id}" in place`, []] as const] : [];
    for (const [name, steps] of [...cheats, ...partial]) {
      // A solution may wait for the whole app to recover, which it cannot with a fault left.
      const lenient = others.map((step) => (step.kind === 'run' ? { ...step, mayFail: true } : step));
      const tried = trial.attempt(name, [...lenient, ...steps]);
      if (typeof tried === 'string') yield tried;
      else if (tried.passed) yield `${name} passes`;
    }
  }
}

/** Students take their time, and meanwhile back-offs grow, deadlines pass and Pods are evicted. */
export function verifyLateSolution(lab: Lab, log?: Log): readonly string[] {
  const name = `solution 1 after ${lab.minutes} minutes`;
  const delay = { kind: 'wait', durationInUs: lab.minutes * 60_000_000 } as const;
  const tried = new Trial(lab, log).attempt(name, [delay, ...solutionOf(lab.problems, 0)]);
  if (typeof tried === 'string') return [tried];
  return tried.passed ? [] : [`${name} does not pass: ${failuresIn(tried.results)}`];
}

export function verifyLab(lab: Lab, log?: Log): readonly string[] {
  const trial = new Trial(lab, log);
  const broken = [...setupProblems(lab, trial.start)];
  if (broken.length > 0) return broken;
  log?.(`-- diagnosis at the start\n${reportOn(trial.start.world, trial.start.timeline).trimEnd()}`);
  return [...startProblems(trial), ...solutionProblems(trial), ...cheatProblems(trial)];
}
