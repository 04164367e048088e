import type { Reason } from '../../protocol/reason.ts';
import type { StoryStep } from '../narration/story-step.ts';
import type { Pose } from '../shapes/poses/step-pose.ts';
import type { Drawing } from '../shapes/sketch.ts';
import type { NodeWork } from './poses/node-work.ts';

/** A story step that the stage draws. Its poses are computed when they are first needed. */
export interface StageStep extends StoryStep {
  readonly poseBefore: () => Pose;
  /** The subjects as they were, if the previous step does not show them. */
  readonly opening: () => Pose | undefined;
  readonly pose: () => Pose;
  /** See `Motion.reason`. */
  readonly reason?: Reason | undefined;
  readonly nodeWork?: NodeWork | undefined;
}

export const isStageStep = (step: StoryStep | undefined): step is StageStep =>
  step !== undefined && 'pose' in step;

/** A step with a drawing of its own, which gets the whole canvas. */
export interface DrawnStep extends StoryStep {
  readonly draw: Drawing;
}

export const isDrawnStep = (step: StoryStep | undefined): step is DrawnStep =>
  step !== undefined && 'draw' in step;
