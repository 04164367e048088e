/** The story steps of one command, from Enter until its effects have settled. */
import type { EventId } from '../../protocol/ids.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { type DecisionStoryStep, withDecision } from './decision-story-steps.ts';
import type { Depth } from './depth.ts';
import type { Ending, StoryStep } from './story-step.ts';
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
export const REPLAY_MAX_IN_US = 300_000_000;

export interface CommandSteps {
  readonly steps: readonly StoryStep[];
  /** False while computing further ahead may add steps. */
  readonly isComplete: boolean;
}

/** `root` is the command's `root.action` note. Steps of other commands in the same period are left out. */
export function commandSteps(trace: TraceWindow, depth: Depth, root: EventId): CommandSteps {
  const limitUs = (trace.eventById(root)?.atUs ?? 0) + REPLAY_MAX_IN_US;
  const steps: StoryStep[] = [];
  let untilUs = limitUs;
  for (const step of storyOf(trace, depth)) {
    if (step.root !== root) continue;
    if (step.atUs > untilUs) break;
    steps.push(step);
    untilUs = Math.min(limitUs, step.atUs + FOLLOWS_WITHIN_IN_US[step.ending ?? 'open']);
  }
  return { steps, isComplete: trace.frontierUs > untilUs };
}

export interface ReplaySteps {
  readonly steps: readonly StoryStep[];
  /** The steps during which the Pod's scene is shown. */
  readonly decision: readonly StoryStep[];
}

/**
 * Merges the scheduling motions of a Pod's story into a command's steps. What happens between two attempts, such as
 * an eviction, stays in the cluster.
 */
export function withSchedulingDecision(
  steps: readonly StoryStep[],
  podSteps: readonly StoryStep[],
): ReplaySteps {
  const [first, last] = [steps[0], steps.at(-1)];
  if (first === undefined || last === undefined) return { steps, decision: [] };
  const motions = attemptsOf(podSteps).filter(({ atUs }) => atUs > first.standUs);
  const lastAttempt = motions.findLast(({ atUs }) => atUs <= last.standUs)?.attempt ?? -1;
  const decision = motions.filter(({ attempt }) => attempt <= lastAttempt);
  const merged = withDecision(steps.slice(0, -1), decision);
  const held = decision.at(-1);
  if (held === undefined || held !== merged.at(-1)) return { steps: [...merged, last], decision };
  // The final caption follows the decision at once, before the Pod's story goes on to What if.
  const atUs = held.standUs + 1;
  return { steps: [...merged, { ...last, atUs, standUs: Math.max(atUs + 1, last.standUs) }], decision };
}

/** The scheduling motions, numbered by attempt. None of them ends the replay. */
function attemptsOf(podSteps: readonly StoryStep[]): readonly DecisionStoryStep[] {
  let attempt = 0;
  return podSteps
    .filter(({ chapter }) => chapter === 'choose')
    .map(({ ending: _ending, ...step }) => {
      if (/^scene\.schedule\.(?:enqueue|retry)/.test(step.what.code)) attempt += 1;
      return { ...step, attempt };
    });
}
