/** The captions of a whole run, for exports and the lesson editor. */
import type { StoryStep } from '../narration/story-step.ts';
import { storyOf } from '../narration/story.ts';
import type { Session } from './session.ts';

/** Live has no steps, so the narrator supplies them. */
export const runStepsOf = ({ playhead, storySteps, trace }: Session): readonly StoryStep[] =>
  playhead.isLive ? storyOf(trace, 1) : storySteps;
