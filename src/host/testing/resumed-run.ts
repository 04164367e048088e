/** Runs a script on a simulator. As a child process, it resumes encoded checkpoints in fresh modules. */
import { decodeGraph } from '../../base/graph/decode.ts';
import { encodeGraph } from '../../base/graph/encode.ts';
import type { EncodedGraph } from '../../base/graph/format.ts';
import { CheckpointConverter, type PortableCheckpoint } from '../../engine/sim/portable-checkpoint.ts';
import { Simulator } from '../../engine/sim/simulator.ts';
import { createWorld } from '../../engine/world/world.ts';
import type { Action } from '../../protocol/action.ts';
import { EMPTY_SUMMARY } from '../../protocol/trace-summary.ts';

/** Runs until `untilUs` and injects the action, if there is one. With `stepsMax`, it may stop earlier. */
export interface Stretch {
  readonly untilUs: number;
  readonly stepsMax?: number;
  readonly action?: Action;
}

/** The simulator is replaced by a decoded one before each part. */
export type Script = readonly (readonly Stretch[])[];

export interface ResumeRequest {
  readonly preset: string;
  readonly seed: number;
  readonly graph: EncodedGraph;
  readonly script: Script;
}

/** Returns the trace hash and the state hash at the end. */
export function runPart(simulator: Simulator, part: readonly Stretch[]): string {
  for (const { untilUs, stepsMax = Number.POSITIVE_INFINITY, action } of part) {
    for (let steps = 0; steps < stepsMax && simulator.nextDueUs() <= untilUs; steps += 1) simulator.step();
    if (action === undefined) continue;
    simulator.nowUs = untilUs;
    simulator.inject(action);
  }
  return `${simulator.trace.hashText()} ${simulator.stateHash()}`;
}

export const encodeState = (simulator: Simulator): EncodedGraph =>
  encodeGraph(new CheckpointConverter(simulator.config).toPortable(simulator.checkpoint(), simulator));

function resume({ preset, seed, graph, script }: ResumeRequest): readonly string[] {
  let encoded = graph;
  return script.map((part) => {
    const simulator = new Simulator(createWorld(preset, seed).config);
    const portable = decodeGraph(encoded) as PortableCheckpoint;
    const checkpoint = new CheckpointConverter(simulator.config).fromPortable(portable, simulator);
    simulator.trace.restart(checkpoint.traceLength, checkpoint.traceHash, EMPTY_SUMMARY);
    simulator.restore(checkpoint);
    const hashes = runPart(simulator, part);
    encoded = encodeState(simulator);
    return hashes;
  });
}

export const RESUME_ARGUMENT = 'resume-checkpoints';

if (process.argv[2] === RESUME_ARGUMENT)
  process.on('message', (request: ResumeRequest) => {
    try {
      process.send?.(resume(request));
    } catch (error) {
      process.send?.(error);
    }
  });
