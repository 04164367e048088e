/** The captions of a whole run, for exports. */
import type { StoryStep } from '../narration/story-step.ts';
import { storyOf } from '../narration/story.ts';
import type { Session } from './session.ts';

/** Outside chapters and lessons there are no steps, so the narrator supplies them. */
export const runStepsOf = ({ storySteps, trace }: Session): readonly StoryStep[] =>
  storySteps.length === 0 ? storyOf(trace, 1) : storySteps;
