/** The story steps of one command, from Enter until its effects have settled. */
import type { EventId } from '../../protocol/ids.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { Depth } from './depth.ts';
import type { Ending, NarratedStep } from './story-step.ts';
import { storyOf } from './story.ts';

/** A step belongs to the replay if it follows the previous one within this time. */
const FOLLOWS_WITHIN_IN_US: Readonly<Record<Ending | 'open', number>> = {
  // A deleted Pod is gone before its replacement starts.
  done: 2_000_000,
  refused: 2_000_000,
  // A Pod may be unschedulable only until its volume is provisioned.
  waits: 15_000_000,
  // Longer than the default grace period.
  open: 60_000_000,
};

/** Bounds the replay of a command whose effects never settle. */
const REPLAY_MAX_IN_US = 300_000_000;

export interface CommandSteps {
  readonly steps: readonly NarratedStep[];
  /** False while computing further ahead may add steps. */
  readonly isComplete: boolean;
}

/** `root` is the command's `root.action` note. Steps of other commands in the same period are left out. */
export function commandSteps(trace: TraceWindow, depth: Depth, root: EventId): CommandSteps {
  const limitUs = (trace.eventById(root)?.atUs ?? 0) + REPLAY_MAX_IN_US;
  const steps: NarratedStep[] = [];
  let untilUs = limitUs;
  for (const step of storyOf(trace, depth)) {
    if (step.root !== root) continue;
    if (step.atUs > untilUs) break;
    steps.push(step);
    untilUs = Math.min(limitUs, step.atUs + FOLLOWS_WITHIN_IN_US[step.ending ?? 'open']);
  }
  return { steps, isComplete: trace.frontierUs > untilUs };
}
