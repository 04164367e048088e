import { lastDecisionOf } from '../decision/last-decision.ts';
import type { Event } from '../../../kube/types/event.ts';
import type { ObjectEvent, PhaseEvent, TraceEvent } from '../../../protocol/trace.ts';
import { partOfProgram } from '../../../protocol/external-program.ts';
import { objectName } from '../captions/caption-names.ts';
import { isKarmadaControlPlane, isPropagated } from './karmada.ts';
import { type StoryClusterState, isWorkload, type PodSnapshot } from './cluster-state.ts';
import { type EventTime, endRunIfComplete, unreachedGoalOf } from './endings.ts';
import type { StoryRun } from './run.ts';
import { expectedWaitOf } from './expected-waits.ts';
import { narrateEnding, type NarrationContext } from './narration.ts';
import { hasQuorum, isBlockedByFault, etcdMembersAt } from './availability.ts';

/** What a run waits for, as the name of a text. */
interface Wait {
  readonly text: string;
  readonly params: Readonly<Record<string, string | number>>;
  readonly lights: readonly string[];
  readonly subject: string;
}

/** Tells what a run waits for, if something that is broken holds it up; once for each reason. */
export function narrateWait(telling: NarrationContext, run: StoryRun, event: TraceEvent): boolean {
  const wait = waitReasonOf(telling, run, event.atUs);
  if (wait === undefined || run.ending === 'done') return false;
  endWaiting(telling, run, wait, event);
  return true;
}

/** A wait is told once, however often it is tried again in vain, and once for all Pods of a workload. */
export function endWaiting(telling: NarrationContext, run: StoryRun, wait: Wait, event: EventTime): void {
  const { cluster } = telling.memory;
  const name = `${wait.text} ${cluster.topOf(cluster.pod(wait.subject)?.owner ?? '') || wait.subject}`;
  if (run.ending === 'waits' && run.said.has(name)) return;
  run.said.add(name);
  narrateEnding(telling, run, 'waits', { ...wait, event: event.id, atUs: event.atUs, untilUs: event.atUs });
}

/** `isQuiet`: nothing has moved for long. Until then a Pod that has run is no reason while another is on its way in its place. */
export function waitReasonOf(
  telling: NarrationContext,
  run: StoryRun,
  us: number,
  isQuiet = false,
): Wait | undefined {
  const { trace, memory } = telling;
  if (trace.faultsAt(us).length === 0) return undefined;
  if (run.kind === 'line' && run.exit === '') {
    const wait = waitOfKubectl(telling, run, us);
    // After a deletion kubectl stays until the object is gone.
    if (wait !== undefined || !(run.said.has('marked') || run.said.has('removed'))) return wait;
  }
  const keys = [...run.goals.keys()];
  const isReplacing = !isQuiet && keys.some((key) => lacksPods(memory.cluster, key));
  for (const key of keys) {
    const pod = memory.cluster.pod(key) ?? memory.cluster.unfinishedOf(key);
    const ofPod =
      pod === undefined || (pod.phase === 'Running' && isReplacing) ? undefined : waitOfPod(telling, pod, us);
    const wait = ofPod ?? waitOfController(telling, key, us);
    if (wait !== undefined) return wait;
  }
  return undefined;
}

function lacksPods(cluster: StoryClusterState, key: string): boolean {
  const wanted = cluster.workload(key)?.wanted ?? 0;
  return wanted > 0 && cluster.crewOf(key).ready < wanted;
}

/** A component that is down holds nothing up while the real program of that name is watching. */
function isMissing(trace: NarrationContext['trace'], component: string, us: number): boolean {
  const isReplaced = trace
    .viewStateAt(partOfProgram(component), us)
    ?.rows.some(({ name, value }) => name === 'watches' && value !== '0');
  return isReplaced !== true && isBlockedByFault(trace, component, us);
}

function waitOfController({ trace, memory }: NarrationContext, key: string, us: number): Wait | undefined {
  if (!needsController(memory.cluster, key) || !isMissing(trace, 'kube-controller-manager', us))
    return undefined;
  return {
    text: 'wait-controller',
    params: { object: objectName(key) },
    lights: ['kube-controller-manager/cp-1', key],
    subject: key,
  };
}

/** A workload lacks Pods, or is gone and has left some. */
function needsController(cluster: StoryClusterState, key: string): boolean {
  const workload = cluster.workload(key);
  if (workload === undefined) return isWorkload(key) && cluster.hasLeft(key);
  return !workload.isSettled || cluster.crewOf(key).ready !== workload.wanted;
}

function waitOfKubectl(telling: NarrationContext, run: StoryRun, us: number): Wait | undefined {
  if (!run.hasAsked || hasQuorum(telling.trace, us)) return undefined;
  const { all, working } = etcdMembersAt(telling.trace, us);
  const lights = Array.from({ length: all }, (_, i) => `etcd-${i + 1}`);
  return {
    text: 'wait-etcd',
    params: { all, working, needed: Math.floor(all / 2) + 1 },
    lights,
    subject: run.subject,
  };
}

function waitOfPod(telling: NarrationContext, pod: PodSnapshot, us: number): Wait | undefined {
  const { trace } = telling;
  const params = { object: objectName(pod.key), node: pod.node };
  if (pod.node === '')
    return isMissing(trace, 'kube-scheduler', us)
      ? { text: 'wait-scheduler', params, lights: ['kube-scheduler/cp-1', pod.key], subject: pod.key }
      : undefined;
  if (pod.ready && !pod.isLeaving && !pod.isBehind) return undefined;
  const hasRun = pod.phase === 'Running' && !pod.isBehind;
  for (const program of ['kubelet', 'containerd', 'dockerd', 'cri-o']) {
    const part = `${program}/${pod.node}`;
    if (isBlockedByFault(trace, part, us))
      return {
        text: pod.isLeaving ? 'wait-leaving' : hasRun ? 'wait-unheard' : 'wait-node',
        params: { ...params, part: part.slice(0, part.indexOf('/')) },
        lights: [part, pod.key, `nodes/${pod.node}`],
        subject: pod.key,
      };
  }
  return undefined;
}

/** Why no node takes a Pod: Kubernetes' own reasons, each with the nodes that gave it. */
export function narrateUnschedulable(
  telling: NarrationContext,
  run: StoryRun,
  event: TraceEvent,
  pod: string,
): void {
  if (event.kind !== 'phase') return;
  const viewState = telling.trace.viewStateAt(event.part, event.atUs)?.detail;
  const decision = lastDecisionOf(viewState);
  const byReason = new Map<string, string[]>();
  for (const node of decision?.nodes ?? []) {
    const reason = node.filters.find((verdict) => !verdict.fits)?.reasons[0];
    if (reason !== undefined) byReason.set(reason, [...(byReason.get(reason) ?? []), node.name]);
  }
  const reasons = [...byReason].map(([reason, nodes]) => `${nodeList(nodes)}: ${reason}`).slice(0, 3);
  // Where no node was looked at, the scheduler's first sentence is quoted.
  const own = decision?.message.replace(/\.(?: .*)?$/s, '') ?? '';
  const said = reasons.join('; ') || own;
  const wait = {
    text: said === '' ? 'wait-room' : 'wait-fit',
    params: { object: objectName(pod), reasons: said },
    lights: [event.part, pod],
    subject: pod,
  };
  endWaiting(telling, run, wait, event);
}

/** The user's scheduler plugin has ended an attempt with an error. */
export function narratePluginError(telling: NarrationContext, run: StoryRun, event: PhaseEvent): void {
  const { message = '' } = lastDecisionOf(telling.trace.viewStateAt(event.part, event.atUs)?.detail) ?? {};
  const { part, subject } = event;
  const params = { object: objectName(subject), reasons: message.replace(/\.$/, '') };
  endWaiting(telling, run, { text: 'wait-plugin', params, lights: [part, subject], subject }, event);
}

/** Up to three names; of more, how many. */
function nodeList(nodes: readonly string[]): string {
  return nodes.length <= 3 ? nodes.join(', ') : `${nodes.slice(0, 2).join(', ')} +${nodes.length - 2}`;
}

/** A container that cannot be started or does not stay up. */
export function narrateContainerFailure(
  telling: NarrationContext,
  run: StoryRun,
  event: EventTime,
  pod: PodSnapshot,
): void {
  const isImage = pod.waiting.includes('Image');
  if (!isImage && pod.waiting !== 'CrashLoopBackOff' && !pod.waiting.endsWith('Error')) return;
  const failure = pod.waiting === 'CrashLoopBackOff' ? 'wait-crash' : 'wait-container';
  const text = isImage ? 'wait-image' : pod.container === '' ? failure : `${failure}-named`;
  const { node, image, container, waiting: reason } = pod;
  const params = { object: objectName(pod.key), node, image, container, reason };
  const wait = { text, params, lights: [pod.key, `nodes/${node}`], subject: pod.key };
  if (reason === 'CrashLoopBackOff') {
    if (pod.isBehind) return;
    run.trialUntilUs = 0;
    run.said.add('crash');
  }
  endWaiting(telling, run, wait, event);
}

/** How often a failure must repeat before it counts. The first mount retries take only a few seconds. */
const SETUP_FAILURES = new Map([
  ['FailedMount', 5],
  ['FailedCreatePodSandBox', 2],
]);

/** A failed remount does not hold up a Pod that is already running. */
const isFailedRemount = (reason: string, { phase }: PodSnapshot): boolean =>
  reason === 'FailedMount' && phase !== 'Pending';

/** A volume or a sandbox that keeps failing shows only in Events, and its retries look like progress. */
export function narrateSetupFailure(telling: NarrationContext, event: ObjectEvent): void {
  if (event.verb !== 'MODIFIED') return;
  const { trace, memory } = telling;
  const {
    reason = '',
    count = 1,
    involvedObject,
  } = (trace.objectAt(event.key, event.atUs)?.object ?? {}) as Partial<Event>;
  if (count < (SETUP_FAILURES.get(reason) ?? Number.POSITIVE_INFINITY)) return;
  const pod = memory.cluster.pod(`pods/${involvedObject?.namespace}/${involvedObject?.name}`);
  const run = pod && memory.runs.get(pod.run);
  if (pod === undefined || run?.kind !== 'line' || run.ending !== '') return;
  if (isFailedRemount(reason, pod)) return;
  const params = { object: objectName(pod.key) };
  endWaiting(
    telling,
    run,
    { text: 'wait-long', params, lights: [pod.key, `nodes/${pod.node}`], subject: pod.key },
    event,
  );
}

/** A Pod that was told to run was asked to stop, and nobody had deleted it. */
export function narrateRestart(
  telling: NarrationContext,
  run: StoryRun,
  { id, atUs }: TraceEvent,
  pod: PodSnapshot,
): void {
  if (run.ending !== 'done' || run.heroes.get('out') !== pod.key || pod.isLeaving) return;
  narrateEnding(telling, run, 'done', {
    text: 'end-restarted',
    params: { object: objectName(pod.key), node: pod.node },
    lights: [pod.key, `nodes/${pod.node}`],
    subject: pod.key,
    event: id,
    atUs,
    untilUs: atUs,
  });
}

const TRIAL_MIN_IN_US = 60_000_000;

/** A container in a crash loop is Running at every start. That is the end only when it lasts well beyond its last life. */
export function awaitStableContainer(
  { memory }: NarrationContext,
  run: StoryRun,
  event: TraceEvent,
  { lastEnd }: PodSnapshot,
): void {
  if (lastEnd === undefined || !run.said.has('crash') || run.ending === 'done') return;
  run.trialUntilUs = event.atUs + Math.max(TRIAL_MIN_IN_US, 2 * lastEnd.livedInUs);
  memory.quietAtUs = Math.min(memory.quietAtUs, run.trialUntilUs);
}

const FIRST_PAUSE_IN_SECONDS = 10;
const LONGEST_PAUSE_IN_SECONDS = 600;

/** A Pod of a Job has failed: the Job waits, longer each time, and makes another. The last one is told as the end of the Job. */
export function narrateJobRetry(
  telling: NarrationContext,
  run: StoryRun,
  event: TraceEvent,
  pod: PodSnapshot,
): void {
  const { cluster } = telling.memory;
  const job = cluster.workload(pod.owner)?.job;
  const failures = cluster.failuresOf(pod.owner);
  if (job === undefined || pod.isLeaving || job.outcome !== '' || failures >= job.attempts) return;
  const seconds = Math.min(LONGEST_PAUSE_IN_SECONDS, FIRST_PAUSE_IN_SECONDS * 2 ** (failures - 1));
  const params = { object: objectName(pod.key), job: objectName(pod.owner), seconds };
  const lights = [pod.key, `nodes/${pod.node}`];
  endWaiting(telling, run, { text: 'wait-retry', params, lights, subject: pod.key }, event);
}

/** After so long without anything for a run, it is said to wait. */
const QUIET_IN_US = 20_000_000;

/** The namespace controller retries for as long as something is left, which is not progress. */
const lastProgressUs = ({ subject, taken, narratedAtUs, busyUntilUs }: StoryRun): number =>
  subject.startsWith('namespaces/') && taken.has(subject) ? narratedAtUs : busyUntilUs;

/** The caption for a run that makes no progress. If something is wrong, the diagnosis replaces it. */
function stallOf(telling: NarrationContext, run: StoryRun, us: number): Wait {
  const { trace, memory } = telling;
  const isKarmada = isKarmadaControlPlane(trace, us);
  for (const key of isKarmada ? [] : run.goals.keys()) {
    const expected = expectedWaitOf(trace, memory.cluster, key, us);
    if (expected !== undefined) return { ...expected, lights: [expected.subject] };
  }
  const subject = unreachedGoalOf(telling, run, us) ?? run.subject;
  const wait = {
    params: { object: objectName(subject) },
    lights: ['kubectl', subject].filter(Boolean),
    subject,
  };
  if (run.goals.get(subject) === 'gone') return { ...wait, text: 'wait-deleting' };
  if (run.exit === '') return { ...wait, text: 'wait-answer' };
  if (!isKarmada) return { ...wait, text: 'wait-long' };
  return { ...wait, text: isPropagated(trace, subject, us) ? 'wait-members' : 'wait-policy' };
}

/** A Pod that an earlier run has made may be what this one waits for. */
function narrateFailureAgain(telling: NarrationContext, run: StoryRun, atUs: number): boolean {
  const { cluster } = telling.memory;
  for (const key of run.goals.keys()) {
    const pod = cluster.pod(key) ?? cluster.unfinishedOf(key);
    if (pod !== undefined && !pod.isLeaving) narrateContainerFailure(telling, run, { id: 0, atUs }, pod);
    if (run.ending !== '') return true;
  }
  return false;
}

/** Tells of runs for which nothing has moved for long, and for which no better reason was found. */
export function narrateStalledRuns(telling: NarrationContext, us: number): void {
  const { memory } = telling;
  memory.quietAtUs = Number.POSITIVE_INFINITY;
  for (const run of memory.runs.values()) {
    if (run.trialUntilUs >= us) memory.quietAtUs = Math.min(memory.quietAtUs, run.trialUntilUs);
    else if (run.trialUntilUs > 0) {
      endRunIfComplete(telling, run, { id: 0, atUs: run.trialUntilUs });
      run.trialUntilUs = 0;
    }
    if (run.kind !== 'line' || run.ending !== '' || run.trialUntilUs > 0) continue;
    const atUs = lastProgressUs(run) + QUIET_IN_US;
    if (atUs >= us) {
      memory.quietAtUs = Math.min(memory.quietAtUs, atUs);
      continue;
    }
    if (narrateFailureAgain(telling, run, atUs)) continue;
    const wait = waitReasonOf(telling, run, atUs, true) ?? stallOf(telling, run, atUs);
    endWaiting(telling, run, wait, { id: 0, atUs });
  }
}
