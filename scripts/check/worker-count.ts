import { availableParallelism, totalmem } from 'node:os';

/** A worker that plays lessons grows to a little over 2 GB. */
const MEMORY_PER_WORKER_IN_BYTES = 2.5e9;

/** How many test workers this machine can run: one per core, as far as its memory allows. */
export function workerCount(): number {
  const memoryInBytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return Math.max(
    1,
    Math.min(availableParallelism(), Math.floor(memoryInBytes / MEMORY_PER_WORKER_IN_BYTES)),
  );
}
