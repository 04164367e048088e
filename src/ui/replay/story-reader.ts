/** What the player needs to know of an action's story. */
import { loadDiagnosis } from '../narration/diagnosis-at.ts';
import { narratedSteps } from '../narration/outline/outline.ts';
import type { StoryReader } from '../session/player/chapter-story.ts';
import { actionStory } from './action-story.ts';
import { storyEndOf } from './story-end.ts';

export async function loadStoryReader(): Promise<StoryReader> {
  // The Outcome names a failure's cause. If the rules cannot be fetched, it quotes the status instead.
  await loadDiagnosis().catch(() => undefined);
  return {
    stepsOf: actionStory,
    overviewStepsOf: (trace, { id }) => narratedSteps(trace, id),
    endOf: storyEndOf,
  };
}
