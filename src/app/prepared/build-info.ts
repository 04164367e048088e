/** The build replaces this file (scripts/build/prepared/plugin.ts). Without it, nothing is prepared. */

export interface BuildInfo {
  /** Relative to the page. Its name has a hash of the sources, so that no other build reads these files. */
  readonly folder: string;
  /** The clusters that the build boots. */
  readonly presets: readonly string[];
}

export const BUILD_INFO: BuildInfo | undefined = undefined;
