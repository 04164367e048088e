/** Checks that the current lesson step is a motion. */
import type { Page } from '@playwright/test';

/** A step that an event in the trace leads to must look different at the start of its motion and at its hold. */
export function motionProblems(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => {
    const { playhead, storySteps, state, trace } = window.__orrery;
    const step = storySteps.findLast(({ atUs }) => atUs <= playhead.us);
    const isSceneAlone = state.view === 'cluster' && state.xray === null && state.inside === null;
    // A fault has no cause, and takes effect at once.
    const hasCause = Boolean(trace.eventById(step?.event ?? 0)?.cause);
    if (step === undefined || !hasCause || step.position?.step === 1 || !isSceneAlone) return [];
    const pictureAt = async (us: number) => {
      playhead.seek(us);
      for (let frame = 0; frame < 2; frame += 1) await new Promise(requestAnimationFrame);
      return document.querySelector('#map .react-flow__viewport')?.outerHTML;
    };
    const heldUs = playhead.us;
    // The playhead seeks whole microseconds. A motion that is shorter starts from the previous hold.
    const startUs = Math.min(Math.ceil(step.atUs), heldUs - 1);
    const [start, hold] = [await pictureAt(startUs), await pictureAt(heldUs)];
    return hold !== undefined && (start === hold || !step.motionInSeconds)
      ? ['the step plays no motion']
      : [];
  });
}
