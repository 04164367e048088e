/** Delays of the controller manager that no API object states. */

/** --node-monitor-grace-period. */
export const NODE_MONITOR_GRACE_IN_US = 50_000_000;

const JOB_BACKOFF_IN_US = { base: 10_000_000, max: 600_000_000 } as const;

/** How long a Job waits to create a Pod after this many failures in a row. */
export const jobBackoffInUs = (failures: number): number =>
  Math.min(JOB_BACKOFF_IN_US.max, JOB_BACKOFF_IN_US.base * 2 ** (failures - 1));
