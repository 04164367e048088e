/** Workloads with too few ready Pods, and rollouts that do not finish. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { conditionOf, isPodReady, isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from '../../../kube/types/workload.ts';
import type { Link } from '../../chain.ts';
import { causeAt, linkTo, unknownCauseAt } from '../../findings.ts';
import { controlledBy, controllerOf, kubectl, quote, run, secondsSince, titleOf } from '../../objects.ts';
import { CONTROLLER_MANAGER, outagesUnder } from '../../outages.ts';
import { isBehindStatefulSet } from '../../revisions.ts';
import { type Finding, objectRule, type Rule } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { explainNoDaemonPods } from '../scheduling/daemon-sets.ts';

type Pods = readonly KeyedObject<Pod>[];

const isServing = ({ object }: KeyedObject<Pod>) => isPodReady(object) && !object.metadata.deletionTimestamp;

const isUnobserved = ({ metadata, status }: KubeObject): boolean =>
  ((status as { observedGeneration?: number } | undefined)?.observedGeneration ?? 0) <
  (metadata.generation ?? 0);

/** Leads to the workload's Pods, and to its controller if that has work to do. */
function viaPods(subject: KeyedObject, pods: Pods, desired: number): Finding {
  const ready = pods.filter(isServing).length;
  const params = { object: titleOf(subject.object), ready, desired };
  const claim = text(ready < desired ? 'workload.not-ready' : 'workload.degraded', params);
  const staying = pods.filter(({ object }) => !object.metadata.deletionTimestamp && !isPodTerminal(object));
  const isBehind = isUnobserved(subject.object) || staying.length !== desired;
  return {
    links: [linkTo(subject, claim, [], kubectl('get', subject.object))],
    next: [...pods.map(({ key }) => key), ...(isBehind ? [CONTROLLER_MANAGER] : [])],
  };
}

function paused(subject: KeyedObject<Deployment>, link: Link): Finding {
  const params = { object: titleOf(subject.object), field: 'spec.paused', value: 'true' };
  return {
    links: [link],
    rootCause: causeAt(subject.key, text('cause.paused', params)),
    fix: { title: text('fix.resume'), actions: [run(kubectl('rollout resume', subject.object))] },
  };
}

const deployment = objectRule<Deployment>('deployments.apps', (subject, snapshot) => {
  const { key, object } = subject;
  const sets = controlledBy<ReplicaSet>(object, 'ReplicaSet', snapshot);
  const podsOf = (set: KeyedObject<ReplicaSet>) => controlledBy<Pod>(set.object, 'Pod', snapshot);
  const desired = object.spec.replicas ?? 1;
  const updated = object.status?.updatedReplicas ?? 0;
  const progress = conditionOf(object.status, 'Progressing');
  const isExpired = progress?.reason === 'ProgressDeadlineExceeded';
  const claim = text('deployment.stuck', { object: titleOf(object) });
  const stuck = linkTo(subject, claim, isExpired ? quote(progress) : [], kubectl('rollout status', object));
  const { links, next = [] } = viaPods(subject, sets.flatMap(podsOf), desired);
  const shortSets = sets.filter((set) => podsOf(set).length < (set.object.spec.replicas ?? 0));
  const isRollingOut = sets.filter((set) => (set.object.spec.replicas ?? 0) > 0).length > 1;
  const unknown = unknownCauseAt(key, text('cause.unknown-rollout', { object: titleOf(object) }));
  const isHeld = object.spec.paused === true && !isUnobserved(object) && (updated < desired || isRollingOut);
  const isUnexplained = isExpired && shortSets.length === 0 && sets.flatMap(podsOf).every(isServing);
  return [
    ...(isHeld ? [paused(subject, stuck)] : []),
    {
      links: isRollingOut ? [stuck] : links,
      next: [...next, ...shortSets.map((set) => set.key)],
      ...(isUnexplained && !isHeld && { rootCause: unknown }),
    },
  ];
});

const replicated = (resource: string): Rule =>
  objectRule<ReplicaSet>(resource, (subject, snapshot) => {
    const pods = controlledBy<Pod>(subject.object, 'Pod', snapshot);
    return viaPods(subject, pods, subject.object.spec.replicas ?? 1);
  });

const STUCK_IN_SECONDS = 20;

function isFailing({ metadata, status }: Pod, snapshot: Snapshot): boolean {
  const ready = conditionOf(status, 'Ready');
  if (ready?.status === 'True' || metadata.deletionTimestamp) return false;
  const hasError = status?.containerStatuses?.some(({ state }) =>
    /Err|BackOff|Invalid/.test(state?.waiting?.reason ?? ''),
  );
  return (
    hasError === true ||
    secondsSince(ready?.lastTransitionTime ?? metadata.creationTimestamp, snapshot) > STUCK_IN_SECONDS
  );
}

/** A StatefulSet waits for a broken Pod to become ready, even after its template has been corrected. */
const outdatedStatefulPod = objectRule<Pod>('pods', (subject, snapshot) => {
  const { key, object } = subject;
  const set = controllerOf(object, snapshot)?.object as StatefulSet | undefined;
  if (set?.kind !== 'StatefulSet' || !isBehindStatefulSet(object, set)) return undefined;
  if (!isFailing(object, snapshot) || outagesUnder(object, snapshot).length > 0) return undefined;
  const value = object.metadata.labels?.['controller-revision-hash'] ?? '';
  const params = {
    object: titleOf(object),
    set: titleOf(set),
    field: 'metadata.labels.controller-revision-hash',
    value,
  };
  return {
    links: [linkTo(subject, text('pod.outdated', params))],
    rootCause: causeAt(key, text('cause.outdated-pod', params)),
    fix: { title: text('fix.delete-pod', params), actions: [run(kubectl('delete', object, '--wait=false'))] },
  };
});

const daemonSet = objectRule<DaemonSet>('daemonsets.apps', (subject, snapshot) => {
  const { object } = subject;
  const pods = controlledBy<Pod>(object, 'Pod', snapshot);
  const finding = pods.length === 0 ? explainNoDaemonPods(subject, snapshot) : undefined;
  if (finding === undefined) return viaPods(subject, pods, object.status?.desiredNumberScheduled ?? 0);
  const link = linkTo(
    subject,
    text('daemon-set.no-nodes', { object: titleOf(object) }),
    [],
    kubectl('get', object),
  );
  return { ...finding, links: [link, ...finding.links] };
});

export const replicaRules: readonly Rule[] = [
  deployment,
  ...['statefulsets.apps', 'replicasets.apps', 'replicationcontrollers'].map(replicated),
  daemonSet,
  outdatedStatefulPod,
];
