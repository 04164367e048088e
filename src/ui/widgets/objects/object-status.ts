import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { type Condition, isObject, type JsonObject, type KubeObject } from '../../../kube/json/value.ts';
import { isPodReady, printedPodStatus } from '../../../kube/pods/pod-status.ts';
import { nodeStatusText } from '../../../kube/printers/nodes.ts';
import { jobStatus } from '../../../kube/printers/workloads.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { GlyphStatus } from '../../kit/status-glyph.tsx';
import { podGlyph } from './pod-glyph.ts';

/** What an object reports about itself. */
export interface ObjectStatus {
  readonly glyph: GlyphStatus;
  /** Kubernetes' own word, as kubectl prints it. It is the same in every language. */
  readonly word: string;
  /** Replicas of a workload, completions of a Job, healthy Pods of a PodDisruptionBudget. */
  readonly desired?: number;
  readonly ready?: number;
  /** When this status began (RFC 3339), if the object records it. */
  readonly since?: string;
}

const fieldsOf = (value: unknown): JsonObject => (isObject(value) ? value : {});
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const countOf = (value: unknown): number => (typeof value === 'number' ? value : 0);
const specOf = (object: KubeObject) => fieldsOf(object['spec']);
const statusOf = (object: KubeObject) => fieldsOf(object['status']);

// Custom resources may hold anything in `conditions`.
const conditionsIn = (status: unknown) =>
  listOf(fieldsOf(status)['conditions']).filter(isObject) as readonly unknown[] as readonly Condition[];

const conditionOf = (object: KubeObject, type: string) =>
  conditionsIn(object['status']).find((condition) => condition.type === type);

const since = (time: string | null | undefined) => (typeof time === 'string' ? { since: time } : {});

function fromCondition(glyph: GlyphStatus, word: string, condition: Condition | undefined): ObjectStatus {
  return { glyph, word, ...since(condition?.lastTransitionTime) };
}

function podStatus(object: KubeObject): ObjectStatus {
  const pod = object as Pod;
  const { status, ready, total } = printedPodStatus(pod);
  const printed = status === '' ? 'Pending' : status;
  const word = printed === 'Running' && !isPodReady(pod) ? `${ready}/${total} Running` : printed;
  // The deletion timestamp is the end of the grace period, not the start of termination.
  if (pod.metadata.deletionTimestamp) return { glyph: podGlyph(printed, pod), word };
  const changed = conditionOf(object, 'Ready')?.lastTransitionTime ?? pod.metadata.creationTimestamp;
  return { glyph: podGlyph(printed, pod), word, ...since(changed) };
}

function nodeStatus(object: KubeObject): ObjectStatus {
  const ready = conditionOf(object, 'Ready');
  const healthy = specOf(object)['unschedulable'] === true ? 'warning' : 'ready';
  const glyph = ready?.status === 'True' ? healthy : ready?.status === 'False' ? 'pending' : 'unknown';
  return fromCondition(glyph, nodeStatusText(object as Node), glyph === 'warning' ? undefined : ready);
}

interface Replicas {
  readonly desired: number;
  readonly ready: number;
  /** Pods of an older revision, or surplus Pods, still exist. */
  readonly isChanging: boolean;
}

function workloadStatus(object: KubeObject, { desired, ready, isChanging }: Replicas): ObjectStatus {
  const counts = { desired, ready };
  const progressing = conditionOf(object, 'Progressing');
  const failure = conditionOf(object, 'ReplicaFailure');
  if (failure?.status === 'True') return { ...fromCondition('failed', 'ReplicaFailure', failure), ...counts };
  if (progressing?.status === 'False')
    return { ...fromCondition('failed', progressing.reason ?? 'Failed', progressing), ...counts };
  if (specOf(object)['paused'] === true) return { glyph: 'warning', word: 'Paused', ...counts };
  const isObserved = countOf(statusOf(object)['observedGeneration']) >= (object.metadata.generation ?? 0);
  if (isChanging || !isObserved) return { glyph: 'pending', word: 'Progressing', ...counts };
  const available = conditionOf(object, 'Available');
  if (ready >= desired) return { ...fromCondition('ready', 'Ready', available), ...counts };
  const unavailable = available?.status === 'False' ? available : undefined;
  return { ...fromCondition('pending', 'NotReady', unavailable), ...counts };
}

function replicatedStatus(object: KubeObject): ObjectStatus {
  const status = statusOf(object);
  const desired = countOf(specOf(object)['replicas'] ?? 1);
  const current = countOf(status['replicas']);
  // A ReplicaSet has one revision. With OnDelete or a partition, old Pods stay on purpose.
  const strategy = fieldsOf(specOf(object)['updateStrategy']);
  const replacesAll =
    object.kind === 'Deployment' ||
    (strategy['type'] === 'RollingUpdate' && countOf(fieldsOf(strategy['rollingUpdate'])['partition']) === 0);
  const isChanging = current > desired || (replacesAll && countOf(status['updatedReplicas']) < current);
  return workloadStatus(object, { desired, ready: countOf(status['readyReplicas']), isChanging });
}

function daemonSetStatus(object: KubeObject): ObjectStatus {
  const status = statusOf(object);
  const isRolling = fieldsOf(specOf(object)['updateStrategy'])['type'] !== 'OnDelete';
  return workloadStatus(object, {
    desired: countOf(status['desiredNumberScheduled']),
    ready: countOf(status['numberReady']),
    isChanging:
      isRolling && countOf(status['updatedNumberScheduled']) < countOf(status['currentNumberScheduled']),
  });
}

const GLYPHS: ReadonlyMap<string, GlyphStatus> = new Map([
  ...['Active', 'Available', 'Bound', 'Complete', 'Ready', 'Running', 'Succeeded', 'SuccessCriteriaMet'].map(
    (word) => [word, 'ready'] as const,
  ),
  ...['Failed', 'FailureTarget', 'Lost'].map((word) => [word, 'failed'] as const),
  ...['Released', 'Suspended'].map((word) => [word, 'warning'] as const),
  ['Pending', 'pending'],
  ['Terminating', 'terminating'],
]);

const fromWord = (word: string): ObjectStatus => ({ glyph: GLYPHS.get(word) ?? 'unknown', word });

function batchJobStatus(object: KubeObject): ObjectStatus {
  const word = jobStatus(object);
  return {
    ...fromCondition(word === 'Running' ? 'pending' : fromWord(word).glyph, word, conditionOf(object, word)),
    desired: countOf(specOf(object)['completions'] ?? 1),
    ready: countOf(statusOf(object)['succeeded']),
  };
}

/** Between its runs, a CronJob reports nothing. */
function cronJobStatus(object: KubeObject): ObjectStatus | undefined {
  if (specOf(object)['suspend'] === true) return fromWord('Suspended');
  return listOf(statusOf(object)['active']).length > 0 ? fromWord('Active') : undefined;
}

function phaseStatus(object: KubeObject): ObjectStatus | undefined {
  const { phase } = statusOf(object);
  if (typeof phase !== 'string' || phase === '') return undefined;
  return { ...fromWord(phase), ...since(phase === 'Pending' ? object.metadata.creationTimestamp : null) };
}

function autoscalerStatus(object: KubeObject): ObjectStatus {
  const active = conditionOf(object, 'ScalingActive');
  const blocked = [conditionOf(object, 'AbleToScale'), active].find((one) => one?.status === 'False');
  if (blocked !== undefined) return fromCondition('warning', blocked.reason ?? 'Failed', blocked);
  return active === undefined ? fromWord('Pending') : fromCondition('ready', 'ScalingActive', active);
}

function budgetStatus(object: KubeObject): ObjectStatus {
  const status = statusOf(object);
  const allowed = conditionOf(object, 'DisruptionAllowed');
  const isAllowed = countOf(status['disruptionsAllowed']) > 0;
  const word = isAllowed ? 'DisruptionAllowed' : (allowed?.reason ?? 'Pending');
  return {
    ...fromCondition(isAllowed ? 'ready' : allowed === undefined ? 'pending' : 'warning', word, allowed),
    desired: countOf(status['desiredHealthy']),
    ready: countOf(status['currentHealthy']),
  };
}

function serviceStatus(object: KubeObject): ObjectStatus | undefined {
  const addresses = listOf(fieldsOf(statusOf(object)['loadBalancer'])['ingress']);
  const isWaiting = specOf(object)['type'] === 'LoadBalancer' && addresses.length === 0;
  return isWaiting ? { ...fromWord('Pending'), ...since(object.metadata.creationTimestamp) } : undefined;
}

/** Conditions that mean "this works" when true, most significant first. */
const HEALTH_CONDITIONS = ['Ready', 'Available', 'Programmed', 'Established', 'Accepted', 'ResolvedRefs'];

/** Any other kind, custom resources included. A Gateway API route has its conditions under each parent. */
function genericStatus(object: KubeObject): ObjectStatus | undefined {
  const all = [object['status'], ...listOf(statusOf(object)['parents'])].flatMap(conditionsIn);
  const health = HEALTH_CONDITIONS.flatMap((type) => all.filter((condition) => condition.type === type));
  const bad = health.find(({ status }) => status !== 'True');
  if (bad !== undefined) {
    const word = typeof bad.reason === 'string' && bad.reason !== '' ? bad.reason : `Not${bad.type}`;
    return fromCondition(bad.status === 'False' ? 'warning' : 'pending', word, bad);
  }
  const [good] = health;
  return good === undefined ? phaseStatus(object) : fromCondition('ready', good.type, good);
}

const BY_KIND: ReadonlyMap<string, (object: KubeObject) => ObjectStatus | undefined> = new Map([
  ['v1/Service', serviceStatus],
  ['v1/Pod', podStatus],
  ['v1/Node', nodeStatus],
  ['v1/ReplicationController', replicatedStatus],
  ['apps/v1/Deployment', replicatedStatus],
  ['apps/v1/ReplicaSet', replicatedStatus],
  ['apps/v1/StatefulSet', replicatedStatus],
  ['apps/v1/DaemonSet', daemonSetStatus],
  ['batch/v1/Job', batchJobStatus],
  ['batch/v1/CronJob', cronJobStatus],
  ['autoscaling/v2/HorizontalPodAutoscaler', autoscalerStatus],
  ['policy/v1/PodDisruptionBudget', budgetStatus],
]);

/**
 * The status that an object reports, or undefined if it has none, like a ConfigMap. It reads only the object:
 * a Service without endpoints has no status here, and the diagnosis reports it.
 */
export const objectStatus: (object: KubeObject) => ObjectStatus | undefined = memoizeByIdentity(readStatus);

function readStatus(object: KubeObject): ObjectStatus | undefined {
  const status = (BY_KIND.get(`${object.apiVersion}/${object.kind}`) ?? genericStatus)(object);
  if (!object.metadata.deletionTimestamp || object.kind === 'Pod') return status;
  return { ...status, ...fromWord('Terminating'), since: object.metadata.deletionTimestamp };
}
