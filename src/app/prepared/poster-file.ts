import type { Frame } from '../../ui/diagram/frame.ts';

export type WindowShape = 'wide' | 'tall' | 'phone';

export interface PosterStep {
  readonly what: string;
  readonly why: string;
  readonly frames: Readonly<Record<WindowShape, Frame>>;
}

/** The first picture of an entrance and its caption, as the build has computed them. */
export interface Poster extends PosterStep {
  readonly kind: 'lesson' | 'map';
  readonly title: string;
  /** A lesson's second step, and how long the motion to it takes. */
  readonly next?: (PosterStep & { readonly motionInSeconds: number }) | undefined;
}

/** The posters of all steps of a lesson. */
export interface StepPosters {
  /** Null for a step that is no picture on the stage. */
  readonly posters: readonly (Poster | null)[];
  /** For each permanent number, from 1 on, the step's number on screen. */
  readonly numbersOnScreen: readonly number[];
}
