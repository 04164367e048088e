import type { TraceEvent } from '../../../protocol/trace.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** The part of a run that is taken home, in virtual microseconds; both ends belong to it. */
export interface RunSpan {
  readonly fromUs: number;
  readonly toUs: number;
}

/** What was told within a span. */
export function storyStepsIn(
  storySteps: readonly StoryStep[],
  { fromUs, toUs }: RunSpan,
): readonly StoryStep[] {
  return storySteps.filter(({ atUs }) => atUs >= fromUs && atUs <= toUs);
}

/** Events of a span without what goes on all the time (heartbeats, leases). */
export function foregroundIn(trace: TraceWindow, { fromUs, toUs }: RunSpan): readonly TraceEvent[] {
  return trace.eventsBetween(fromUs - 1, toUs).filter((event) => !event.background);
}
