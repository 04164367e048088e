/** The cluster of a first visit, and how long it boots before it is shown. */

/** The cluster of a first visit. */
export const DEFAULT_WORLD = { preset: 'ha+dns+fast-metrics', seed: 1 } as const;

/** Virtual time that passes before the first picture: elections are over, Nodes are Ready. */
export const BOOT_UNTIL_US = 12_000_000;

/** The cluster that the Architecture view opens: three API servers and every add-on. */
export const FULL_PRESET = 'ha+dns+ingress+fast-metrics+prometheus+logs+dashboard';
