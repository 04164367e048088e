/** What the player needs to know of an action's story. */
import { loadDiagnosis } from '../narration/diagnosis-at.ts';
import { narratedSteps } from '../narration/outline/outline.ts';
import { narratorOf } from '../narration/story.ts';
import type { StoryReader } from '../session/player/chapter-story.ts';
import { actionStory } from './action-story.ts';
import { storyEndOf } from './story-end.ts';

const EVENTS_PER_PART = 2_000;

export async function loadStoryReader(): Promise<StoryReader> {
  // The Outcome names a failure's cause. If the rules cannot be fetched, it quotes the status instead.
  await loadDiagnosis().catch(() => undefined);
  return {
    stepsOf: actionStory,
    overviewStepsOf: (trace, { id }) => narratedSteps(trace, id),
    endOf: storyEndOf,
    readAhead: (trace, untilUs) => narratorOf(trace, 1).read(untilUs, EVENTS_PER_PART),
  };
}
