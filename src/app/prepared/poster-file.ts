import type { Frame } from '../../ui/diagram/frame.ts';

export interface PosterStep {
  readonly what: string;
  readonly why: string;
  /** For a wide window, and for a phone. */
  readonly frames: readonly Frame[];
}

/** The first picture of an entrance and its caption, as the build has computed them. */
export interface Poster extends PosterStep {
  readonly title: string;
  /** A lesson's second step, and how long the motion to it takes. */
  readonly next?: (PosterStep & { readonly motionInSeconds: number }) | undefined;
}
