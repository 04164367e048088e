import type { TraceEvent } from '../../../protocol/trace.ts';
import { objectName } from '../caption-words.ts';
import { isAboveClusters, isPropagationPolicy } from './above-clusters.ts';
import type { JobNote, WorkloadNote } from './cluster.ts';
import { type Run, takesAway } from './run.ts';
import { end, type Said, type Telling } from './telling.ts';

type Goal = readonly [key: string, goal: 'there' | 'gone'];

/** A finalizer keeps an object after kubectl has said "deleted", and what belonged to it is deleted after it. */
function isGone({ trace, memory: { cluster } }: Telling, key: string, us: number): boolean {
  if (cluster.pod(key) !== undefined || cluster.workload(key) !== undefined) return false;
  return !cluster.hasLeft(key) && trace.objectAt(key, us)?.object === undefined;
}

/** True if what was asked of an object is so. */
function isReached(telling: Telling, [key, goal]: Goal, isAbove: boolean, us: number): boolean {
  const { cluster } = telling.memory;
  const pod = cluster.pod(key);
  const workload = cluster.workload(key);
  if (goal === 'gone') return isGone(telling, key, us);
  if (pod !== undefined)
    return (pod.ready && !pod.isBehind) || pod.phase === 'Succeeded' || pod.phase === 'Failed';
  if (workload === undefined) return true;
  if (workload.job !== undefined) return workload.job.outcome !== '';
  if (isAbove) return workload.isSettled;
  const { ready, staying, leaving } = cluster.crewOf(key);
  return workload.isSettled && ready === workload.wanted && staying === workload.wanted && leaving === 0;
}

/** Tells the end of a run as soon as all that it was to bring about is so. */
export function settle(telling: Telling, run: Run, event: TraceEvent): void {
  const isOver = run.ending === 'done' || (run.ending === 'refused' && run.goals.size === 0);
  if (isOver || run.kind !== 'line' || run.exit === '') return;
  const goals: readonly Goal[] = [...run.goals];
  const isAbove = isAboveClusters(telling.trace, event.atUs);
  if (!goals.every((goal) => isReached(telling, goal, isAbove, event.atUs))) return;
  const base = { event: event.id, atUs: event.atUs, untilUs: event.atUs };
  end(telling, run, 'done', { ...base, ...lastWords(telling, run, goals, isAbove) });
}

type LastWords = Pick<Said, 'text' | 'params' | 'lights' | 'subject'>;

function lastWords(telling: Telling, run: Run, goals: readonly Goal[], isAbove: boolean): LastWords {
  const { cluster } = telling.memory;
  const main =
    goals.find(([key]) => cluster.workload(key)) ?? goals.find(([key]) => cluster.pod(key)) ?? goals[0];
  if (main === undefined) {
    const answered = run.hasAsked ? 'end-printed' : 'end-known';
    const text = run.isInside ? 'end-inside' : run.isQuestion ? answered : 'end-told';
    return { text, lights: ['kubectl'], subject: run.subject };
  }
  const [key, goal] = main;
  const object = objectName(key);
  const words = { subject: key, lights: [key] };
  if (goals.length > 1 && !takesAway(run, 'pods/') && goals.every(([, other]) => other === 'there'))
    return {
      ...words,
      text: 'end-several',
      params: { object, n: goals.length },
      lights: goals.map(([one]) => one),
    };
  if (goal === 'gone') return { ...words, ...lastWordsOfGone(telling, run, key) };
  const pod = cluster.pod(key);
  if (pod !== undefined) {
    const text = pod.phase === 'Succeeded' || pod.phase === 'Failed' ? `end-${pod.phase}` : 'end-pod';
    return { ...words, text, params: { object, node: pod.node }, lights: [key, `nodes/${pod.node}`] };
  }
  const workload = cluster.workload(key);
  if (workload === undefined) return { ...words, text: lastWordOfKept(key), params: { object } };
  return { ...words, ...lastWordsOfWorkload(run, object, workload, isAbove) };
}

function lastWordsOfWorkload(
  run: Run,
  object: string,
  { job, wanted }: WorkloadNote,
  isAbove: boolean,
): Pick<Said, 'text' | 'params'> {
  if (job !== undefined) return { text: endOfJob(job), params: { object, n: job.attempts } };
  if (isAbove && wanted > 0) return { text: 'end-in-members', params: { object, n: wanted } };
  const text = takesAway(run, 'pods/') ? 'end-replaced' : wanted === 0 ? 'end-none' : 'end-workload';
  return { text, params: { object, n: wanted } };
}

function endOfJob({ outcome }: JobNote): string {
  if (outcome === 'Complete') return 'end-complete';
  return outcome === 'BackoffLimitExceeded' ? 'end-given-up' : 'end-job-failed';
}

/** Nothing is started for it; what a node says matters to the scheduler. */
function lastWordOfKept(key: string): string {
  if (key.startsWith('nodes/')) return 'end-node';
  if (key.startsWith('cronjobs.batch/')) return 'end-cronjob';
  return isPropagationPolicy(key) ? 'end-policy' : 'end-stored';
}

/** Pods go with their node's leave; what a deleted owner had made goes with it. */
function lastWordsOfGone(telling: Telling, run: Run, key: string): Pick<Said, 'text' | 'params'> {
  const params = { object: objectName(key) };
  if (key.startsWith('pods/'))
    return { text: run.said.has('never-ran') ? 'end-never-ran' : 'end-gone', params };
  return { text: telling.memory.cluster.hasMade(key) ? 'end-collected' : 'end-deleted', params };
}
