/** Evaluates a lab's checks. Each runs on a hidden branch of its own, so it disturbs neither the run nor another. */
import type { Timeline, World } from '../../engine/world/world.ts';
import { type CheckRequest, type CheckResult, type LabCheck, SETTLE_IN_US } from '../../protocol/lab.ts';
import { GRADER_SESSION } from '../../protocol/terminal.ts';
import { failedCommand } from './command-conditions.ts';
import { type LabStart, testConditions } from './conditions.ts';
import { HiddenBranch } from './hidden-branch.ts';
import type { Objects } from './object-conditions.ts';
import { resultOf } from './verdict.ts';

const RETRY_IN_US = 5_000_000;

function testCheck(
  { experiment, conditions, withinUs }: LabCheck,
  from: HiddenBranch,
  start: LabStart,
): Omit<CheckResult, 'id'> {
  const branch = from.fork();
  const failed = branch.play(experiment, GRADER_SESSION);
  if (failed !== undefined) return resultOf(failedCommand(failed));
  const deadlineUs = branch.nowUs + withinUs;
  for (;;) {
    const result = testConditions(conditions, branch, start);
    if (result.passed || branch.nowUs >= deadlineUs)
      return resultOf(result, conditions[result.condition ?? 0]);
    branch.wait(RETRY_IN_US);
  }
}

export function checkLab(world: World, timeline: Timeline, request: CheckRequest): readonly CheckResult[] {
  const { checks, startUs, atUs, isFinal } = request;
  let startBranch: HiddenBranch | undefined;
  let startObjects: Objects | undefined;
  const atStart = (): HiddenBranch => (startBranch ??= new HiddenBranch(world, timeline, startUs));
  const start: LabStart = { atUs: startUs, objects: () => (startObjects ??= atStart().objects()) };
  const branch = new HiddenBranch(world, timeline, atUs);
  if (isFinal) branch.wait(SETTLE_IN_US);
  // The forks inherit the objects, and do not have to collect them from the whole trace.
  branch.objects();
  return checks
    .filter(({ experiment }) => isFinal || experiment.length === 0)
    .map((check) => {
      const atOnce = { ...check, withinUs: 0 };
      const result = { id: check.id, ...testCheck(isFinal ? check : atOnce, branch, start) };
      if (!isFinal || check.experiment.length > 0) return result;
      return { ...result, passedAtStart: testCheck(atOnce, atStart(), start).passed };
    });
}
