/** All the frames of one step. */
import type { Frame } from '../../diagram/frame.ts';
import { tween } from '../../diagram/tween.ts';
import type { Pose } from '../../shapes/poses/step-pose.ts';
import type { StageStep } from '../../story/stage-step.ts';

const OPENING_SHARE = 0.2;
/** An opening has no trails, so nothing happens after this progress. */
const OPENED_AT = 0.45;

export function motionFrames(
  step: Pick<StageStep, 'poseBefore' | 'opening' | 'pose'>,
  frameOf: (pose: Pose) => Frame,
  from = frameOf(step.poseBefore()),
): (progress: number) => Frame {
  const to = frameOf(step.pose());
  const opening = step.opening();
  if (opening === undefined) return tween(from, to);
  const middle = frameOf(opening);
  const [open, play] = [tween(from, middle), tween(middle, to)];
  return (progress) =>
    progress < OPENING_SHARE
      ? open((progress / OPENING_SHARE) * OPENED_AT)
      : play((progress - OPENING_SHARE) / (1 - OPENING_SHARE));
}
