/** Runs the experiments of a lesson's dial. They share nothing with a session. */
import { createTimeline, createWorld } from '../../engine/world/world.ts';
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import type { Experiment, Samples } from '../../protocol/experiment.ts';
import type { LabStep } from '../../protocol/lab.ts';
import { GRADER_SESSION } from '../../protocol/terminal.ts';
import { HiddenBranch } from '../grader/hidden-branch.ts';
import { resolveActionTarget } from '../worker/action-target.ts';
import { CommandRefusal } from '../worker/branches.ts';
import { samplerOf } from './counters.ts';

/** Fixed, so that everyone in a class sees the same figures. */
const SEED = 1;

/** The values of a dial usually share their cluster, and often their setup. */
function rememberingLast(): (key: unknown, make: () => HiddenBranch) => HiddenBranch {
  let last: { readonly key: string; readonly branch: HiddenBranch } | undefined;
  return (inputs, make) => {
    const key = JSON.stringify(inputs);
    if (last?.key !== key) last = { key, branch: make() };
    return last.branch.fork();
  };
}

const booted = rememberingLast();
const prepared = rememberingLast();

function boot({ preset, controlPlanes }: Experiment): HiddenBranch {
  const machines = Array.from({ length: controlPlanes ?? 0 }, (_, i) => `cp-${i + 1}`);
  const world = createWorld(preset, SEED, machines.length > 0 ? { controlPlanes: machines } : {});
  return new HiddenBranch(world, createTimeline(world), BOOT_UNTIL_US);
}

/** A fault on a part that this cluster does not have is skipped, such as on etcd-4 among three members. */
function take(branch: HiddenBranch, step: LabStep): void {
  if (step.kind === 'act' && resolveActionTarget(branch.timeline.simulator, step.action) === null) return;
  const failed = branch.play([step], GRADER_SESSION);
  if (failed !== undefined) throw new CommandRefusal(`${failed.line}: ${failed.output}`);
}

export function runExperiment(experiment: Experiment): Samples {
  const { preset, controlPlanes, setup, run, intervalInUs, counters } = experiment;
  const branch = prepared([preset, controlPlanes, setup], () => {
    const fresh = booted([preset, controlPlanes], () => boot(experiment));
    for (const step of setup) take(fresh, step);
    return fresh;
  });
  const sample = samplerOf(branch, counters);
  const samples: (readonly number[])[] = [];
  for (const step of run) {
    if (step.kind !== 'wait') take(branch, step);
    else
      for (let us = 0; us < step.durationInUs; us += intervalInUs) {
        branch.wait(intervalInUs);
        samples.push(sample());
      }
  }
  return samples;
}
