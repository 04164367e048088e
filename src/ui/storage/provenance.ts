/** Which release computed a moment, and the fingerprint of its run. */

/** Who made a moment, and what came of the run there: enough to tell whether it comes out the same here. */
export interface RunProvenance {
  /** The version and, since 0.2.0, the engine's fingerprint (protocol/release.ts). */
  readonly release: string;
  /** Fingerprint of the run up to the moment (link/run-fingerprint.ts). */
  readonly run: string;
}

/** The fingerprint of a run that its sender has not played, and that is therefore not compared. */
export const UNKNOWN_RUN = '';
