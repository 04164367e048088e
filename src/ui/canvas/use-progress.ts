/** How far a step's motion has got at the playhead. */

import { progressAt, type StoryStep } from '../narration/story-step.ts';
import { useAtPlayhead, useSessionState } from '../session/hooks.ts';

/** A lesson's steps are motions in any case, because the playhead itself skips them when motion is reduced. */
export function useProgress(step: StoryStep | undefined): number {
  const isReduced = useSessionState((state) => state.reducedMotion);
  return useAtPlayhead((_, us) =>
    step === undefined || (isReduced && step.kind !== 'lesson') ? 1 : progressAt(step, us),
  );
}
