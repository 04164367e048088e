import { differences } from './differences.ts';
import { filterAndScore } from './filter-score.ts';
import { findVictims } from './preemption.ts';
import type { RecordedCluster } from '../../../../scheduling/framework/testing/recorded-cluster.ts';
import { playQueue } from './scheduling-queue.ts';

/** By name of a file of recorded cases: plays one case and tells what is wrong, or undefined. */
export const schedulerAdapters: Record<string, (input: unknown, output: unknown, id: string) => unknown> = {
  'scheduler-filter-score': (input, output) => differences(output, filterAndScore(input as RecordedCluster)),
  preemption: (input, output) => differences(output, findVictims(input as RecordedCluster)),
  'scheduling-queue': (input, output) =>
    differences(output, playQueue(input as Parameters<typeof playQueue>[0])),
};
