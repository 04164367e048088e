import { readFileSync } from 'node:fs';
import { parseDurationInUs, parseScenario } from '../../engine/world/scenario-file/scenario.ts';
import { createTimeline, createWorld, type Timeline, type World } from '../../engine/world/world.ts';

/** Runs a scenario file to its end, with the flags that `sim` and `diagnose` share. Throws on bad input. */
export function runScenarioFile(
  file: string | undefined,
  flags: { readonly seed: string; readonly until: string | undefined },
  afterStep?: (timeline: Timeline) => void,
): { readonly world: World; readonly timeline: Timeline } {
  if (file === undefined) throw new Error('name a scenario file.');
  const seed = Number(flags.seed);
  if (!Number.isSafeInteger(seed)) throw new Error(`--seed is "${flags.seed}"; give a whole number.`);
  const scenario = parseScenario(readFileSync(file, 'utf8'));
  const untilUs = flags.until === undefined ? scenario.untilUs : parseDurationInUs(flags.until);
  if (!Number.isFinite(untilUs)) throw new Error(`--until is "${flags.until}"; write a time such as 30s.`);
  const world = createWorld(scenario.preset, seed);
  const timeline = createTimeline(world);
  for (const step of [...scenario.steps].sort((a, b) => a.atUs - b.atUs)) {
    if (step.atUs > untilUs) break;
    timeline.run(step.atUs);
    timeline.act(step.atUs, step.action);
    afterStep?.(timeline);
  }
  timeline.run(untilUs);
  return { world, timeline };
}
