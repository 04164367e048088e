/** Checks that the current lesson step is a motion. */
import type { Page } from '@playwright/test';

/**
 * In a step that an event in the trace leads to, a shape or a text must appear, leave, move or change.
 * Colour and opacity do not count, because every step dims what it is not about.
 */
export function motionProblems(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => {
    const { playhead, storySteps, state, trace } = window.__orrery;
    const step = storySteps.findLast(({ atUs }) => atUs <= playhead.us);
    const { canvas } = state;
    const isSceneAlone = ['cluster', 'form'].includes(
      (canvas.kind === 'exhibit' ? canvas.under : canvas).kind,
    );
    // A fault has no cause, and takes effect at once.
    const hasCause = Boolean(trace.eventById(step?.event ?? 0)?.cause);
    if (step?.kind !== 'lesson' || !hasCause || step.position.step === 1 || !isSceneAlone) return [];
    const GEOMETRY = ['x', 'y', 'cx', 'cy', 'r', 'width', 'height', 'd', 'transform', 'stroke-dasharray'];
    const pictureAt = async (us: number) => {
      playhead.seek(us);
      for (let frame = 0; frame < 2; frame += 1) await new Promise(requestAnimationFrame);
      const scene = document.querySelector('#map .react-flow__viewport');
      if (scene === null) return undefined;
      const shapes = [...scene.querySelectorAll('svg *')].flatMap((shape) =>
        GEOMETRY.flatMap((name) => shape.getAttribute(name) ?? []),
      );
      return [...shapes, scene.textContent].join();
    };
    const heldUs = playhead.us;
    // The playhead seeks whole microseconds. A motion that is shorter starts from the previous hold.
    const startUs = Math.min(Math.ceil(step.atUs), heldUs - 1);
    // So does a federation's, in which a new record has already appeared within the first microsecond.
    const firstUs = state.clusters.length > 0 ? Math.floor(step.atUs) : startUs;
    const [start, hold] = [await pictureAt(firstUs), await pictureAt(heldUs)];
    const isReplaced = canvas.kind === 'exhibit' || state.clusters.length > 0;
    if (hold === undefined) return isReplaced ? [] : ['the scene is not drawn'];
    return start === hold || !step.motionInSeconds ? ['the step plays no motion'] : [];
  });
}
