import type { Frame } from '../../ui/diagram/frame.ts';

/** The first picture of an entrance and its caption, as the build has computed them. */
export interface Poster {
  readonly title: string;
  readonly what: string;
  readonly why: string;
  /** For a wide window, and for a phone. */
  readonly frames: readonly Frame[];
}
