import type { Reason } from '../../protocol/reason.ts';
import type { ReplayStep, StoryStep } from '../narration/story-step.ts';
import type { Pose } from '../shapes/poses/step-pose.ts';
import type { Drawing } from '../shapes/sketch.ts';
import type { NodeWork } from './poses/node-work.ts';

/** They are computed when they are first needed. */
interface Poses {
  readonly poseBefore: () => Pose;
  /** The subjects as they were, if the previous step does not show them. */
  readonly opening: () => Pose | undefined;
  readonly pose: () => Pose;
  /** See `Motion.reason`. */
  readonly reason?: Reason | undefined;
  readonly nodeWork?: NodeWork | undefined;
}

/** A step of any kind that the stage draws. */
export type StageStep<Step extends StoryStep = StoryStep> = Step & Poses;

export const isStageStep = <Step extends StoryStep>(step: Step | undefined): step is StageStep<Step> =>
  step !== undefined && 'pose' in step;

/** A step with a drawing of its own, which gets the whole canvas. */
export interface DrawnStep extends ReplayStep {
  readonly draw: Drawing;
  /** Does a part of the work that the first drawing needs. Returns whether any is left. */
  readonly layOutAhead?: () => boolean;
}

export const isDrawnStep = (step: StoryStep | undefined): step is DrawnStep =>
  step !== undefined && 'draw' in step;
