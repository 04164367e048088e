/** What the inside view shows at an instant. */
import { memoizeByIdentity } from '../../../../../base/collections/memo.ts';
import type { Frame } from '../../../../diagram/frame.ts';
import type { Size } from '../../../../diagram/geometry.ts';
import { instantAtProgress, progressAt, type StoryStep } from '../../../../narration/story-step.ts';
import { LIVE_MOTION_IN_US } from '../../../../playback/live-clock.ts';
import type { LoopView } from '../../../../forms/extensions/controller/controller-cards.ts';
import { loopDrawing } from '../../../../forms/extensions/controller/controller-drawing.ts';
import { type Loop, loopAt } from '../../../../forms/extensions/controller/controller-loop.ts';
import '../../../../forms/texts.ts';
import { drawingFrameOf } from '../../../../pictures/cluster/layout/form-places.ts';
import type { TraceWindow } from '../../../../trace/trace-window.ts';
import type { ControllerStep } from '../steps/steps.ts';

/** A step is read at its hold, and the tween plays the way there. */
export const loopOfStep = (
  trace: TraceWindow,
  name: string,
  step: ControllerStep | undefined,
  us = 0,
): Loop => loopAt(trace, name, { us: Math.max(us, step?.standUs ?? 0), moves: step ? [step.move] : [] });

export const loopFrameOf = (view: LoopView, size: Size): Frame => drawingFrameOf(loopDrawing(view), size);

/**
 * The instant that a lesson step shows. Its `about` is `FROM TO`, two kinds of step: it plays the steps up to
 * the latest TO that has begun by its hold, from the FROM before that, each for the same time.
 */
export function lessonInstantOf(
  steps: readonly ControllerStep[],
  lesson: StoryStep,
  about: string,
  us: number,
): number {
  const kinds = about.split(' ');
  const last = steps.findLastIndex(({ move, atUs }) => move.kind === kinds.at(-1) && atUs <= lesson.standUs);
  const first = steps.findLastIndex(({ move }, i) => move.kind === kinds[0] && i <= last);
  if (first < 0) return us;
  const place = progressAt(lesson, us) * (last - first + 1);
  const index = Math.min(Math.floor(place), last - first);
  return instantAtProgress(steps[first + index] as ControllerStep, place - index);
}

const LIVE_STEP_IN_US = 300_000;

/** When each step plays in Live, or NaN. As in the scene, one that would be too late is left out. */
const liveStartsOf = memoizeByIdentity((steps: readonly ControllerStep[]) => {
  let freeUs = 0;
  return steps.map(({ standUs }) => {
    const startUs = Math.max(standUs, freeUs);
    if (startUs + LIVE_STEP_IN_US > standUs + LIVE_MOTION_IN_US) return Number.NaN;
    freeUs = startUs + LIVE_STEP_IN_US;
    return startUs;
  });
});

/** A reconcile takes milliseconds, so Live plays its steps slowed down. Undefined while none is playing. */
export function liveInstantOf(steps: readonly ControllerStep[], us: number): number | undefined {
  const starts = liveStartsOf(steps);
  const index = starts.findLastIndex((startUs) => startUs <= us);
  const share = (us - (starts[index] ?? -Infinity)) / LIVE_STEP_IN_US;
  return share < 1 ? instantAtProgress(steps[index] as ControllerStep, Math.min(1, share * 1.15)) : undefined;
}
