import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import type { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { replayFrameOf } from '../../pictures/replay/layout.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS } from '../../scene/testing/story-problems.ts';
import { isDrawnStep, isStageStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';

const t = translatorFor('en');

/** Runs a line, and returns the captions of its story and the words of its pictures, each between bars. */
export function storyWordsOf(
  harness: ReturnType<typeof openStoryHarness>,
  line: string,
  files: Readonly<Record<string, string>>,
): string {
  const words = actionStory(harness.trace, perform(harness, line, files), t).flatMap((step) => {
    const frame = isDrawnStep(step)
      ? drawingFrameOf(step.draw, AREAS.wide, true)
      : isStageStep(step) && replayFrameOf(step.pose(), AREAS.wide);
    return [t.say(step.what), ...(step.why ? [t.say(step.why)] : []), ...(frame ? textsOf(frame) : [])];
  });
  return `|${words.join('|')}|`;
}
