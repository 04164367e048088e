/** Tests the user's controller under one fault: it must settle in the same state as without it. */
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import type { Timeline, World } from '../../engine/world/world.ts';
import type { FaultTestRequest, FaultTestResult, TestedFault } from '../../protocol/addons/fault-test.ts';
import { HiddenBranch } from '../grader/hidden-branch.ts';
import { type Baseline, baselineOf, resultsIn } from './baseline.ts';
import { type Difference, differencesOf } from './differences.ts';
import { INJECTORS } from './faults.ts';
import { controllerIn, ObservedRun, type Write } from './observed-run.ts';

const START_MAX_IN_SECONDS = 30;

function culpritOf(writes: readonly Write[], difference: Difference | undefined): Write | undefined {
  if (difference === undefined) return writes.at(-1);
  const { kind, key, hasExtra } = difference;
  const verb = hasExtra ? 'create' : 'delete';
  return writes.findLast(
    ({ call }) => call.kind === kind && (key === undefined ? call.verb === verb : call.key === key),
  );
}

function failureOf(
  run: ObservedRun,
  write: Write,
  key: string,
  difference: Difference | undefined,
): FaultTestResult {
  const culprit = culpritOf(run.writes, difference);
  const { code, params } = difference?.finding ?? { code: 'unsettled' };
  return {
    outcome: 'failed',
    finding: { code, params: { key, ...params } },
    faultLine: write.call.line,
    line: culprit?.call.line ?? 0,
    // The subject of a request has a name only if the controller chose it.
    isGeneratedName:
      difference?.hasExtra === true && culprit?.request.subject.endsWith(`/${culprit.call.key}`) === false,
    journal: run.branch.timeline.journal,
    showAtUs: write.reconcileAtUs,
    ...(difference?.hasExtra && culprit && { extraAtUs: culprit.request.atUs }),
    endUs: run.branch.nowUs,
  };
}

/** Consecutive seeds go through the controller's writes. The seed also draws the fault's timing. */
function runSeed(baseline: Baseline, fault: TestedFault, seed: number): FaultTestResult {
  const { workload, ignored } = baseline;
  const { suits = () => true, inject } = INJECTORS[fault];
  const points = baseline.points.filter(({ write }) => suits(write));
  const point = points[(seed - 1) % points.length];
  if (point === undefined) return { outcome: 'skipped', hasWrite: false };
  const { write, expected } = point;
  const { world, timeline } = baseline.run.branch;
  point.branch ??= new HiddenBranch(world, timeline, write.request.atUs);
  point.branch.objects();
  const run = new ObservedRun(point.branch.fork(), workload, write);
  const random = new WordStream(Int32Array.from(streamSeed(seed, fault)), 0);
  // The first numbers of neighbouring seeds are alike.
  for (let i = 0; i < 12; i += 1) random.next();
  const round = Math.floor((seed - 1) / points.length);
  if (!inject({ run, write, workload, random, round })) return { outcome: 'skipped', hasWrite: true };
  const firstDifference = () => {
    const writes = [...baseline.run.writes, ...run.writes];
    const found = resultsIn(run.branch.objects(), workload, writes);
    return differencesOf(resultsIn(expected, workload, writes), found, writes).find(
      ({ id }) => !ignored.has(id),
    );
  };
  const isSettled = run.settle(() => firstDifference() === undefined);
  const difference = isSettled ? firstDifference() : undefined;
  if (isSettled && difference === undefined) return { outcome: 'passed' };
  return failureOf(run, write, workload.key, difference);
}

/** Runs the workload without faults, and returns the function that tests one seed against it. */
export function faultTesterOf(
  branch: HiddenBranch,
  name: string,
  sample?: string,
): (fault: TestedFault, seed: number) => FaultTestResult {
  const { baseline, samples } = baselineOf(branch, name, sample);
  return (fault, seed) => ({
    ...('code' in baseline
      ? { outcome: 'untestable', problem: baseline }
      : { ...runSeed(baseline, fault, seed), counts: baseline.counts }),
    samples,
  });
}

let last:
  | { readonly world: World; readonly test: number; readonly tester: ReturnType<typeof faultTesterOf> }
  | undefined;

export function testUnderFault(world: World, timeline: Timeline, request: FaultTestRequest): FaultTestResult {
  const { name, atUs, test, sample, fault, seed } = request;
  if (last?.world !== world || last.test !== test) {
    const branch = new HiddenBranch(world, timeline, atUs);
    // The controller may be restarting, after a Load or in the replay of a crash.
    for (let i = 0; i < START_MAX_IN_SECONDS && controllerIn(branch, name)?.phase !== 'running'; i += 1)
      branch.wait(1_000_000);
    last = { world, test, tester: faultTesterOf(branch, name, sample) };
  }
  return last.tester(fault, seed);
}
