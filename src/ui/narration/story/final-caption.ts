/** The final caption of a run that has reached all its goals. */
import { formatLabels, matchesLabelSelector } from '../../../kube/notation/labels.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Service } from '../../../kube/types/service.ts';
import { objectName } from '../captions/caption-names.ts';
import { isKarmadaControlPlane, isPropagationPolicy } from './karmada.ts';
import type { JobSnapshot, PodSnapshot, WorkloadSnapshot } from './cluster-state.ts';
import { listAt, textAt } from '../fields.ts';
import type { StoryRun } from './run.ts';
import type { StepDraft, NarrationContext } from './narration.ts';

type Words = Pick<StepDraft, 'text' | 'why' | 'params'>;
type LastWords = Words & Pick<StepDraft, 'lights' | 'subject'>;

export function finalCaption(telling: NarrationContext, run: StoryRun, us: number): LastWords {
  if (run.helmEnding === undefined || run.cli !== 'Helm' || run.exit !== '0')
    return ofGoals(telling, run, us);
  const keys = [...run.goals.keys()];
  return {
    ...run.helmEnding,
    lights: keys,
    subject: keys.find((one) => telling.memory.cluster.workload(one)) ?? '',
  };
}

function ofGoals(telling: NarrationContext, run: StoryRun, us: number): LastWords {
  const { cluster } = telling.memory;
  const keys = [...run.goals.keys()];
  const key =
    keys.find((one) => run.goals.get(one) === 'follows' && cluster.workload(one)) ??
    keys.find((one) => cluster.workload(one)) ??
    keys.find((one) => cluster.pod(one)) ??
    keys.find((one) => one.startsWith('pods/') && run.subject.startsWith('nodes/')) ??
    keys[0];
  if (key === undefined) return { text: withoutChange(run), lights: ['kubectl'], subject: run.subject };
  if (keys.length > 1 && keys.every((one) => run.goals.get(one) === 'there')) {
    const hasCreated = [...run.said].some((name) => name.startsWith('create '));
    const text = hasCreated || run.verb === 'apply' ? 'end-several' : 'end-several-changed';
    return { text, params: { n: keys.length }, lights: keys, subject: key };
  }
  if (run.verb === 'delete' && run.taken.size > 1 && run.goals.get(key) === 'gone')
    return { text: 'end-several-gone', params: { n: run.taken.size }, lights: ['kubectl'], subject: key };
  const { params, ...words } = ofObject(telling, run, key, us);
  const node = cluster.pod(key)?.node ?? '';
  return {
    ...words,
    params: { object: objectName(key), ...params },
    lights: node === '' ? [key] : [key, `nodes/${node}`],
    subject: key,
  };
}

/** What a command did that has written nothing. */
const WITHOUT_CHANGE: ReadonlyMap<string, string> = new Map([
  ['', 'end-program'],
  ['wait', 'end-waited'],
  ['exec', 'end-exec'],
  ['attach', 'end-exec'],
  ['help', 'end-known'],
]);

function withoutChange(run: StoryRun): string {
  if (run.isInside && run.verb !== '') return 'end-inside';
  if (run.isInside && run.program === 'ssh') return 'end-ssh';
  if (run.dryRun !== '') return 'end-dry-run';
  if (run.said.has('make-token')) return 'end-token';
  if (run.isQuestion) return run.hasAsked ? 'end-printed' : 'end-known';
  return WITHOUT_CHANGE.get(run.verb) ?? 'end-told';
}

function ofObject(telling: NarrationContext, run: StoryRun, key: string, us: number): Words {
  const { cluster } = telling.memory;
  const goal = run.goals.get(key);
  if (goal === 'back') return { text: 'end-back' };
  if (goal === 'gone') return { text: ofGone(telling, run, key) };
  const pod = cluster.pod(key);
  if (pod !== undefined) return ofPod(run, pod);
  const workload = cluster.workload(key);
  if (workload !== undefined) return ofWorkload(telling, run, workload, us);
  if (key.startsWith('persistentvolumeclaims/') && waitsForConsumer(telling, key, us))
    return { text: 'end-claim-waits' };
  return key.startsWith('services/') ? ofService(telling, key, us) : { text: ofKept(key) };
}

function waitsForConsumer({ trace }: NarrationContext, key: string, us: number): boolean {
  const claim = trace.objectAt(key, us)?.object;
  const storageClass = trace.objectAt(
    `storageclasses.storage.k8s.io/${textAt(claim, 'spec', 'storageClassName')}`,
    us,
  );
  return (
    textAt(claim, 'spec', 'volumeName') === '' &&
    textAt(storageClass?.object, 'volumeBindingMode') === 'WaitForFirstConsumer'
  );
}

function ofPod(run: StoryRun, { node, phase, reason, run: maker }: PodSnapshot): Words {
  const params = { node, reason };
  if (maker !== run.root) return { text: 'end-unmoved' };
  if (phase === 'Failed' && reason !== '') return { text: 'end-Failed', why: 'end-by-node', params };
  if (phase === 'Succeeded' || phase === 'Failed') return { text: `end-${phase}` };
  return { text: 'end-pod', ...(run.trialUntilUs > 0 ? { why: 'end-stays-up' } : {}), params };
}

function ofWorkload(
  { trace, memory: { cluster } }: NarrationContext,
  run: StoryRun,
  workload: WorkloadSnapshot,
  us: number,
): Words {
  const { key, job, wanted, resizedBy } = workload;
  const params = { n: wanted };
  if (job !== undefined) return { text: ofJob(job), params: { n: job.attempts } };
  if (isKarmadaControlPlane(trace, us) && wanted > 0) return { text: 'end-in-members', params };
  if (wanted === 0) return { text: key.startsWith('daemonsets') ? 'end-no-node' : 'end-none' };
  if (run.goals.get(key) !== 'follows' || resizedBy === run.root) return { text: 'end-workload', params };
  const isOverruled = [...run.goals].some(([one, goal]) => goal === 'there' && cluster.topOf(one) === key);
  return { text: 'end-replaced', ...(isOverruled ? { why: 'end-overruled' } : {}), params };
}

function ofJob({ outcome }: JobSnapshot): string {
  if (outcome === 'Complete') return 'end-complete';
  return outcome === 'BackoffLimitExceeded' ? 'end-given-up' : 'end-job-failed';
}

/** A Service that selects nothing is the commonest slip. */
function ofService({ trace }: NarrationContext, key: string, us: number): Words {
  const { metadata, spec } = (trace.objectAt(key, us)?.object ?? {}) as Partial<Service>;
  const matchLabels = spec?.selector ?? {};
  if (Object.keys(matchLabels).length === 0) return { text: 'end-stored' };
  const n = trace
    .objectsAt(us, `pods/${metadata?.namespace ?? ''}/`)
    .map(({ object }) => (object as Pod).metadata)
    .filter((pod) => !pod.deletionTimestamp && matchesLabelSelector({ matchLabels }, pod.labels)).length;
  return {
    text: n === 0 ? 'end-service-empty' : 'end-service',
    params: { n, labels: formatLabels(matchLabels) },
  };
}

/** Nothing starts for these at once, but somebody goes by them. */
const KEPT: ReadonlyMap<string, string> = new Map([
  ['nodes', 'end-node'],
  ['cronjobs.batch', 'end-cronjob'],
  ['horizontalpodautoscalers.autoscaling', 'end-autoscaler'],
  ['persistentvolumeclaims', 'end-claim'],
  ['ingresses.networking.k8s.io', 'end-ingress'],
]);

function ofKept(key: string): string {
  return KEPT.get(key.slice(0, key.indexOf('/'))) ?? (isPropagationPolicy(key) ? 'end-policy' : 'end-stored');
}

/** Pods go with their node's leave; what a deleted owner had made goes with it, unless it was to be left behind. */
function ofGone({ trace, memory }: NarrationContext, run: StoryRun, key: string): string {
  if (key.startsWith('pods/')) return run.said.has('never-ran') ? 'end-never-ran' : 'end-gone';
  const last = trace
    .objectHistory(key)
    .findLast(({ atUs, object }) => object !== null && atUs <= run.busyUntilUs);
  if (listAt(last?.object, 'metadata', 'finalizers').includes('orphan')) return 'end-orphaned';
  return memory.cluster.hasMade(key) || key.startsWith('namespaces/') ? 'end-collected' : 'end-deleted';
}
