/** Wall-clock time at virtual time zero: 2026-01-05T09:00:00Z. It is fixed so that runs are reproducible. */
export const EPOCH_SECONDS = 1_767_603_600;
