import type { TraceEvent } from '../../../protocol/trace.ts';
import { isAboveClusters } from './above-clusters.ts';
import { lastWords } from './last-words.ts';
import type { Goal, Run } from './run.ts';
import { end, type Telling } from './telling.ts';

export type Instant = Pick<TraceEvent, 'id' | 'atUs'>;

/** A finalizer keeps an object after kubectl has said "deleted", and what belonged to it is deleted after it. */
function isGone({ trace, memory: { cluster } }: Telling, key: string, us: number): boolean {
  if (cluster.pod(key) !== undefined || cluster.workload(key) !== undefined) return false;
  return !cluster.hasLeft(key) && trace.objectAt(key, us)?.object === undefined;
}

/** True if what was asked of an object is so. */
function isReached(telling: Telling, run: Run, [key, goal]: readonly [string, Goal], us: number): boolean {
  const { cluster } = telling.memory;
  const pod = cluster.pod(key);
  const workload = cluster.workload(key);
  if (goal === 'gone') return isGone(telling, key, us);
  // A label does nothing to a Pod's way, which the run that made it goes on telling.
  if (pod !== undefined && pod.run !== run.root) return true;
  if (pod !== undefined)
    return (pod.ready && !pod.isBehind) || pod.phase === 'Succeeded' || pod.phase === 'Failed';
  if (workload === undefined) return true;
  if (workload.job !== undefined) return workload.job.outcome !== '';
  if (isAboveClusters(telling.trace, us)) return workload.isSettled;
  const { ready, staying, leaving } = cluster.crewOf(key);
  return workload.isSettled && ready === workload.wanted && staying === workload.wanted && leaving === 0;
}

/** Tells the end of a run as soon as all that it was to bring about is so. */
export function settle(telling: Telling, run: Run, { id, atUs }: Instant): void {
  const isOver = run.ending === 'done' || (run.ending === 'refused' && run.goals.size === 0);
  if (isOver || run.kind !== 'line' || run.exit === '' || run.trialUntilUs > atUs) return;
  for (const goal of run.goals) if (!isReached(telling, run, goal, atUs)) return;
  end(telling, run, 'done', { event: id, atUs, untilUs: atUs, ...lastWords(telling, run, atUs) });
}

/** Every run that waits for an object. */
export function settleAll(telling: Telling, key: string, instant: Instant): void {
  for (const run of telling.memory.runs.values()) if (run.goals.has(key)) settle(telling, run, instant);
}
