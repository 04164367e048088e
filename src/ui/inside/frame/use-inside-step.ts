import { playsInside, type StoryStep, storyStepAt } from '../../narration/story-step.ts';
import { useAtPlayhead, useSession } from '../../session/hooks.ts';

/** The lesson step that this view is playing or holding. Undefined where the view just follows the playhead. */
export function useInsideStep(): StoryStep | undefined {
  const session = useSession();
  return useAtPlayhead((_, us) => {
    const step = storyStepAt(session.storySteps, us);
    return step && playsInside(step) && us < step.standUs + 1 ? step : undefined;
  });
}
