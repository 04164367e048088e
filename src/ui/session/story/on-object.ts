import { textAt } from './fields.ts';
import type { ObjectEvent } from '../../../protocol/trace.ts';
import { objectName } from '../caption-words.ts';
import { isWorkload, type PodNote, podNote, workloadNote } from './cluster.ts';
import { settle } from './endings.ts';
import { type Run, takesAway } from './run.ts';
import { say, type Telling } from './telling.ts';
import { tellContainerTrouble, tellRetry, tellWait } from './waits.ts';

/** Keeps what an object has become, and sees whether a run has come to its end by it. */
export function onObject(telling: Telling, cause: Run | undefined, event: ObjectEvent): void {
  const { key } = event;
  if (key.startsWith('events') || key.startsWith('leases')) return;
  const run = event.manager.startsWith('kubectl') ? (askerOf(telling, key) ?? cause) : cause;
  if (run !== undefined && event.manager.startsWith('kubectl') && !run.isQuestion)
    run.goals.set(key, takesAway(run, key) ? 'gone' : 'there');
  if (event.verb === 'DELETED') forget(telling, key, run);
  const object = telling.trace.objectAt(key, event.atUs)?.object;
  if (key.startsWith('pods/')) return onPod(telling, run, event, object);
  if (isWorkload(key))
    telling.memory.cluster.setWorkload(key, object === undefined ? undefined : workloadNote(key, object));
  for (const other of telling.memory.runs.values()) if (other.goals.has(key)) settle(telling, other, event);
}

/** Who still waits for an object: a write that was held up is set free by something else. */
function askerOf(telling: Telling, key: string): Run | undefined {
  for (const run of telling.memory.runs.values()) if (run.subject === key && run.exit === '') return run;
  return undefined;
}

/** What somebody else deletes is no longer waited for. */
function forget(telling: Telling, key: string, run: Run | undefined): void {
  for (const other of telling.memory.runs.values()) {
    if (other === run || other.goals.get(key) !== 'there') continue;
    other.goals.delete(key);
    if (other.goals.size === 0 && other.exit !== '') other.ending = 'done';
  }
}

function onPod(telling: Telling, run: Run | undefined, event: ObjectEvent, object: unknown): void {
  const { cluster, runs } = telling.memory;
  const known = cluster.pod(event.key);
  const pod = object === undefined ? undefined : noteOf(event.key, object, run, known);
  cluster.setPod(event.key, pod);
  if (pod === undefined) {
    const ender = run ?? runs.get(known?.run ?? 0);
    if (ender !== undefined) onPodGone(telling, ender, event, known);
    return;
  }
  const own = runs.get(pod.run);
  if (own === undefined) return;
  if (pod.isLeaving) onPodTaken(telling, own, pod);
  // With a reason it was evicted or refused, and its program is not to blame.
  else if (known?.phase === 'Running' && textAt(object, 'status', 'reason') === '') onPodRan(own, pod);
  onPodWritten(telling, own, event, pod, known?.ready === true);
  if (pod.phase === 'Failed' && known?.phase !== 'Failed') tellRetry(telling, own, event, pod);
}

/** A Pod that was told to run may come to an end of its own: that is the second end of its run. */
function onPodRan(run: Run, pod: PodNote): void {
  const isAlone = run.goals.size === 1 && run.goals.get(pod.key) === 'there';
  if (run.ending === 'done' && isAlone && pod.phase !== 'Running') run.ending = '';
}

/** Who loses a Pod wants another: only then is it over. A node that was tainted loses its Pods after the run has ended, which then goes on. */
function onPodTaken({ memory: { cluster } }: Telling, run: Run, pod: PodNote): void {
  const isByNode = run.kind === 'line' && run.verb !== 'drain' && run.subject.startsWith('nodes/');
  if (!isByNode && !takesAway(run, pod.key)) return;
  const top = cluster.topOf(pod.owner);
  const isReplaced = cluster.workload(top) !== undefined;
  if (isByNode) {
    if (run.ending === 'done') {
      run.goals.clear();
      run.ending = '';
    }
    run.goals.set(pod.key, 'gone');
  }
  if (isReplaced && run.goals.get(top) !== 'gone') run.goals.set(top, 'there');
}

function onPodWritten(telling: Telling, own: Run, event: ObjectEvent, pod: PodNote, wasReady: boolean): void {
  if (pod.ready && !wasReady) sayProgress(telling, own, event, pod);
  settle(telling, own, event);
  if (pod.waiting !== '' && !pod.isLeaving) tellContainerTrouble(telling, own, event, pod);
  else if (own.ending !== 'done') tellWait(telling, own, event);
}

/** A Pod belongs to the run that made it, until another one ends it or gives it another image. */
function noteOf(key: string, object: unknown, run: Run | undefined, known: PodNote | undefined): PodNote {
  const note = podNote(key, object, known?.run ?? run?.root ?? 0);
  const isMarked = note.isLeaving && known?.isLeaving !== true;
  const isChanged = note.isBehind && known?.isBehind === false;
  return (isMarked || isChanged) && run !== undefined ? { ...note, run: run.root } : note;
}

function onPodGone(telling: Telling, run: Run, event: ObjectEvent, known: PodNote | undefined): void {
  if (known?.isLeaving === false) onPodTaken(telling, run, known);
  if (!known?.node) run.said.add('never-ran');
  // By force the entry is deleted first: its node has yet to stop it.
  else if (known.isLeaving) sayGone(telling, run, event, known);
  settle(telling, run, event);
}

function sayGone(telling: Telling, run: Run, event: ObjectEvent, known: PodNote): void {
  say(telling, run, {
    moment: 'gone',
    text: 'gone',
    atUs: event.atUs,
    untilUs: event.atUs,
    event: event.id,
    lights: [event.part, `nodes/${known.node}`],
    subject: event.key,
    params: { object: objectName(event.key), node: known.node },
  });
}

/** So many Pods are counted one by one; of more, each quarter is told. */
const COUNTED_MAX = 4;

/** One more Pod of several is ready; that all are is the end of the run, and told as such. */
function sayProgress(telling: Telling, run: Run, event: ObjectEvent, pod: PodNote): void {
  const { cluster } = telling.memory;
  const top = cluster.topOf(pod.owner);
  const wanted = cluster.workload(top)?.wanted ?? 0;
  const { ready } = cluster.crewOf(top);
  const step = wanted <= COUNTED_MAX ? 1 : Math.ceil(wanted / COUNTED_MAX);
  if (wanted < 2 || ready >= wanted || ready % step !== 0 || !run.goals.has(top)) return;
  say(telling, run, {
    moment: 'progress',
    text: 'progress',
    name: `progress ${ready}`,
    atUs: event.atUs,
    untilUs: event.atUs,
    event: event.id,
    lights: [pod.key, `nodes/${pod.node}`],
    subject: top,
    params: { object: objectName(top), ready, wanted },
  });
}
