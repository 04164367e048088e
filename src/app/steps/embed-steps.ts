/** The story steps as the host page counts them. */
import type { StoryStep } from '../../ui/narration/story-step.ts';
import type { Session } from '../../ui/session/session.ts';

/** What is told, as the surrounding page counts it: the free story's first beat, before anything was done, is none. */
export function embedSteps({ storySteps, state }: Session): readonly StoryStep[] {
  // A replay ends with a copy of its last step.
  if (state.replay !== null) return storySteps.slice(0, -1);
  return state.place.kind !== 'lesson' && state.canvas.kind !== 'decision'
    ? storySteps.filter(({ event }) => event !== 0)
    : storySteps;
}
