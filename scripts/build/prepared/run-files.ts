/** Simulates a cluster's boot or a run on it, and encodes the result. */
import { createWorld } from '../../../src/engine/world/world.ts';
import { advance, isShort, startRecorded, TRACE_LIMITS } from '../../../src/host/worker/branch-window.ts';
import { Branches } from '../../../src/host/worker/branches.ts';
import {
  decodeRun,
  encodeRun,
  restoreRun,
  type RunFile,
} from '../../../src/host/worker/prepared/run-file.ts';
import { BOOT_UNTIL_US, DEFAULT_WORLD } from '../../../src/protocol/default-world.ts';
import type { PreparedRun } from '../../../src/ui/session/prepared.ts';
import { unchangedPartOf } from './unchanged-nodes.ts';

const { seed } = DEFAULT_WORLD;

/** By preset, the file on which this process encodes its runs. */
export const worldFiles = new Map<string, Uint8Array>();

/** Boots a cluster unless `worldFiles` has it. */
export function worldFileFor(preset: string): Uint8Array {
  const known = worldFiles.get(preset);
  if (known !== undefined) return known;
  const main = startRecorded(createWorld(preset, seed), TRACE_LIMITS);
  advance(main, BOOT_UNTIL_US);
  const file = encodeRun(main, { preset, seed, steps: [] });
  worldFiles.set(preset, file);
  return file;
}

function restoreBoot(preset: string): readonly [Branches, RunFile] {
  const [world, file] = [createWorld(preset, seed), decodeRun(worldFileFor(preset))];
  return [new Branches(world, TRACE_LIMITS, restoreRun(file, world, TRACE_LIMITS)), file];
}

export const bootedBranches = (preset: string): Branches => restoreBoot(preset)[0];

/** The run goes on until `untilUs`. Undefined if the engine would not keep the whole trace of so long a run. */
export function runFileFor({ preset, steps, atUs }: PreparedRun, untilUs: number): Uint8Array | undefined {
  const [branches, base] = restoreBoot(preset);
  for (const step of steps) branches.take(step);
  // A fork leaves a checkpoint where the user's first action will start.
  branches.take({ kind: 'fork', atUs });
  advance(branches.current, untilUs);
  const { timeline } = branches.current;
  if (!isShort(timeline, timeline.lastCheckpoint)) return undefined;
  const shared = unchangedPartOf(base, decodeRun(worldFileFor(preset)));
  return encodeRun(branches.current, { preset, seed, steps }, shared);
}
