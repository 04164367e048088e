import { parseDurationInUs } from '../../engine/world/scenario-file/scenario-time.ts';
import { createWorld, type Timeline, type World } from '../../engine/world/world.ts';
import { startRecorded, TRACE_LIMITS } from '../worker/branch-window.ts';
import { ScenarioFile } from './scenario-file.ts';

/** Runs a scenario file to its end, with the flags that `sim` and `diagnose` share. Throws on bad input. */
export function runScenarioFile(
  file: string | undefined,
  flags: { readonly seed: string; readonly until: string | undefined },
  onProgress?: (timeline: Timeline) => void,
): { readonly world: World; readonly timeline: Timeline } {
  if (file === undefined) throw new Error('name a scenario file.');
  const seed = Number(flags.seed);
  if (!Number.isSafeInteger(seed)) throw new Error(`--seed is "${flags.seed}"; give a whole number.`);
  const scenario = new ScenarioFile(file);
  const untilUs = flags.until === undefined ? scenario.untilUs : parseDurationInUs(flags.until);
  if (!Number.isFinite(untilUs) || untilUs < 0)
    throw new Error(`--until is "${flags.until}"; write a time such as 30s.`);
  const world = createWorld(scenario.preset, seed);
  scenario.check(world, untilUs);
  const { timeline, recorder } = startRecorded(world, TRACE_LIMITS);
  recorder.close();
  scenario.run(timeline, untilUs, onProgress);
  return { world, timeline };
}
