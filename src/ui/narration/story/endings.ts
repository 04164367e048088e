import type { TraceEvent } from '../../../protocol/trace.ts';
import { isKarmadaControlPlane } from './karmada.ts';
import { finalCaption } from './final-caption.ts';
import type { RunGoal, StoryRun } from './run.ts';
import { narrateEnding, type NarrationContext } from './narration.ts';

export type EventTime = Pick<TraceEvent, 'id' | 'atUs'>;

/** A finalizer keeps an object after kubectl has said "deleted", and what belonged to it is deleted after it. */
function isGone({ trace, memory: { cluster } }: NarrationContext, key: string, us: number): boolean {
  if (cluster.pod(key) !== undefined || cluster.workload(key) !== undefined) return false;
  return !cluster.hasLeft(key) && trace.objectAt(key, us)?.object === undefined;
}

/** True if what was asked of an object is so. */
function isReached(
  telling: NarrationContext,
  run: StoryRun,
  [key, goal]: readonly [string, RunGoal],
  us: number,
): boolean {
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
  if (isKarmadaControlPlane(telling.trace, us)) return workload.isSettled;
  const { ready, staying, leaving } = cluster.crewOf(key);
  return workload.isSettled && ready === workload.wanted && staying === workload.wanted && leaving === 0;
}

/** The first object that is not yet in the state that the run asked for. */
export function unreachedGoalOf(telling: NarrationContext, run: StoryRun, us: number): string | undefined {
  return [...run.goals].find((goal) => !isReached(telling, run, goal, us))?.[0];
}

/** Tells the end of a run as soon as all that it was to bring about is so. */
export function endRunIfComplete(telling: NarrationContext, run: StoryRun, { id, atUs }: EventTime): void {
  const isOver = run.ending === 'done' || (run.ending === 'refused' && run.goals.size === 0);
  if (isOver || run.kind !== 'line' || run.exit === '' || run.trialUntilUs > atUs) return;
  for (const goal of run.goals) if (!isReached(telling, run, goal, atUs)) return;
  narrateEnding(telling, run, 'done', {
    event: id,
    atUs,
    untilUs: atUs,
    ...finalCaption(telling, run, atUs),
  });
}

/** Every run that waits for an object. */
export function endCompletedRuns(telling: NarrationContext, key: string, instant: EventTime): void {
  for (const run of telling.memory.runs.values())
    if (run.goals.has(key)) endRunIfComplete(telling, run, instant);
}
