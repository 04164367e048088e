import manifest from '../../package.json' with { type: 'json' };

/**
 * The release that links and saved work record. Wherever Vite loads this module (the page and its tests),
 * scripts/build/release-plugin.ts appends a fingerprint of the sources: `1.0.0+1a2b3c4d`. Command-line tools
 * get the plain version.
 */
export const RELEASE: string = manifest.version;
