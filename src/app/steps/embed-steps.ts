/** The story steps as the host page counts them. */
import type { StoryStep } from '../../ui/narration/story-step.ts';
import type { Session } from '../../ui/session/session.ts';

/** Those of the lesson, the Pod's path or the current chapter. */
export function embedSteps({ storySteps, state }: Session): readonly StoryStep[] {
  return state.replay?.story.steps ?? storySteps;
}
