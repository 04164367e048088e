/** What one StatefulSet needs next: one step in order, or all at once when it may. Models statefulset/stateful_set_control.go. */
import { LIMITS } from '../../../../base/limits.ts';
import { isPodAvailable, isPodReady, isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import { podTemplateHash } from '../../../../kube/pods/pod-template-hash.ts';
import type { Pod, PodTemplateSpec } from '../../../../kube/types/pod.ts';
import type { ControllerRevision, StatefulSet, StatefulSetStatus } from '../../../../kube/types/workload.ts';
import { jsonEqual, type KubeObject, keyOf } from '../../../../kube/json/value.ts';
import type { ListReason } from '../../../../protocol/reason.ts';
import {
  type Action,
  type Batch,
  cacheOf,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { referenceTo } from '../../../client-go/event-recorder.ts';
import { entriesOf, listReason, readinessEntry } from '../../../client-go/reasons.ts';
import { adoptions, type OwnedObjects } from '../owned-objects.ts';
import { expectationsMet, type OwnedPods, ownedPods, type OwnerMemory } from '../owned-pods.ts';
import { CREATE, deleteMark } from '../expectation-marks.ts';
import { claimActions, podPath } from '../pod-control.ts';
import { revisionReason } from '../revision-reason.ts';
import { historyOf, truncateHistory } from '../revisions.ts';
import { claimsOf, isInRange, ordinalOf, ownersOf, podOf, REVISION_LABEL, startOf } from './identity.ts';

const HASH_LABEL = 'controller.kubernetes.io/hash';

export interface StatefulSetMemory {
  readonly pods: OwnerMemory;
  readonly revisions: OwnedObjects<ControllerRevision>;
}

interface Sync {
  readonly set: StatefulSet;
  readonly pods: readonly Pod[];
  readonly current: ControllerRevision;
  readonly update: ControllerRevision;
  readonly view: View<StatefulSetMemory>;
  readonly unixUs: number;
}

const isAlive = (pod: Pod, { set, unixUs }: Sync) =>
  !pod.metadata.deletionTimestamp && isPodAvailable(pod, set.spec.minReadySeconds ?? 0, unixUs);

/** An Event about a Pod in the set's own words. */
function resultEvents(
  set: StatefulSet,
  verb: 'Create' | 'Delete',
  what: string,
): Pick<Action, 'onSuccess' | 'onFailure'> {
  const object = referenceTo(set);
  return {
    onSuccess: { object, type: 'Normal', reason: `Successful${verb}`, message: `${verb} ${what} successful` },
    onFailure: {
      object,
      type: 'Warning',
      reason: `Failed${verb}`,
      message: `${verb} ${what} failed error: {error}`,
    },
  };
}

function createAction(set: StatefulSet, pod: Pod): Action {
  return {
    method: 'POST',
    path: podPath(set),
    body: pod,
    subject: `pods/${keyOf(pod)}`,
    mark: CREATE,
    ...resultEvents(set, 'Create', `Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name}`),
  };
}

function deleteAction(set: StatefulSet, pod: Pod): Action {
  return {
    method: 'DELETE',
    path: podPath(set, pod.metadata.name),
    subject: `pods/${keyOf(pod)}`,
    ignore: ['NotFound'],
    mark: deleteMark(keyOf(pod)),
    ...resultEvents(set, 'Delete', `Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name}`),
  };
}

const claimPath = ({ metadata }: KubeObject, name = '') =>
  `/api/v1/namespaces/${metadata.namespace}/persistentvolumeclaims${name && `/${name}`}`;

/** Claims of a Pod that are not there. */
function missingClaims({ set, view }: Sync, ordinal: number): readonly Action[] {
  const known = cacheOf(view, 'persistentvolumeclaims');
  const pod = `Pod ${set.metadata.name}-${ordinal} in StatefulSet ${set.metadata.name}`;
  return claimsOf(set, ordinal)
    .filter((claim) => !known.has(keyOf(claim)))
    .map((claim) => {
      const { onSuccess, onFailure } = resultEvents(set, 'Create', `Claim ${claim.metadata.name} ${pod}`);
      return {
        method: 'POST',
        path: claimPath(set),
        body: claim,
        subject: `persistentvolumeclaims/${keyOf(claim)}`,
        ignore: ['AlreadyExists'],
        onSuccess: onSuccess && {
          ...onSuccess,
          message: onSuccess.message.replace(/successful$/, 'success'),
        },
        onFailure,
      };
    });
}

/** Claims whose owners are not what the retention policy says. */
function claimOwners({ set, view }: Sync, pod: Pod): readonly Action[] {
  const known = cacheOf(view, 'persistentvolumeclaims');
  return claimsOf(set, ordinalOf(set, pod)).flatMap((wanted) => {
    const claim = known.get(keyOf(wanted));
    const ownerReferences = claim && ownersOf(set, pod, claim);
    if (claim === undefined || ownerReferences === undefined) return [];
    return {
      method: 'PUT' as const,
      path: claimPath(set, claim.metadata.name),
      body: { ...claim, metadata: { ...claim.metadata, ownerReferences } },
      subject: `persistentvolumeclaims/${keyOf(claim)}`,
    };
  });
}

/** The new Pod with this number: of the old template below the partition, else of the newest. */
function newPod({ set, current, update }: Sync, ordinal: number): Pod {
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
  const below = rollingUpdate ? (rollingUpdate.partition ?? 0) : (set.status?.currentReplicas ?? 0);
  const isOld = (rollingUpdate !== undefined || type === 'RollingUpdate') && ordinal < startOf(set) + below;
  const revision = isOld ? current : update;
  const { $patch: _, ...template } = revision.data.spec.template as PodTemplateSpec & { $patch?: string };
  return podOf(set, template, revision.metadata.name ?? '', ordinal);
}

interface Step {
  readonly batches: readonly Batch[];
  /** Whether nothing else may begin before this is done. */
  readonly blocks: boolean;
}

const DONE: Step = { batches: [], blocks: false };

/** Whether a claim still belongs to a Pod of this name that was scaled away: it is to go first. Models PodClaimIsStale. */
function hasStaleClaim({ set, view }: Sync, ordinal: number): boolean {
  if (set.spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete') return false;
  const known = cacheOf(view, 'persistentvolumeclaims');
  const pod = `${set.metadata.name}-${ordinal}`;
  return claimsOf(set, ordinal).some((claim) =>
    known
      .get(keyOf(claim))
      ?.metadata.ownerReferences?.some(({ kind, name }) => kind === 'Pod' && name === pod),
  );
}

/** What the Pod with one number needs. Models processReplica. */
function stepFor(sync: Sync, pod: Pod | undefined, ordinal: number): Step {
  const { set } = sync;
  if (pod === undefined && hasStaleClaim(sync, ordinal)) return { batches: [], blocks: true };
  if (pod === undefined)
    return {
      batches: [
        { actions: missingClaims(sync, ordinal) },
        { actions: [createAction(set, newPod(sync, ordinal))] },
      ],
      blocks: true,
    };
  if (isPodTerminal(pod))
    return {
      batches: pod.metadata.deletionTimestamp ? [] : [{ actions: [deleteAction(set, pod)] }],
      blocks: true,
    };
  const claims = pod.status?.phase === 'Pending' ? missingClaims(sync, ordinal) : [];
  if (!isAlive(pod, sync)) return { batches: [{ actions: claims }], blocks: true };
  return { batches: [{ actions: claimOwners(sync, pod) }], blocks: false };
}

/** Deletes a surplus Pod. With OrderedReady, an unavailable one waits for those below it. Models processCondemned. */
function stepDown(sync: Sync, pod: Pod, firstSick: Pod | undefined): Step {
  if (pod.metadata.deletionTimestamp) return { batches: [], blocks: true };
  const isOrdered = sync.set.spec.podManagementPolicy !== 'Parallel';
  if (isOrdered && !isAlive(pod, sync) && pod !== firstSick) return { batches: [], blocks: true };
  return {
    batches: [{ actions: claimOwners(sync, pod) }, { actions: [deleteAction(sync.set, pod)] }],
    blocks: true,
  };
}

/** The next Pod of an old template to go, from the highest number down to the partition. */
function stepOver(sync: Sync, replicas: readonly Pod[]): Step {
  const { set, update } = sync;
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
  if (type === 'OnDelete') return DONE;
  for (const pod of replicas.slice(rollingUpdate?.partition ?? 0).reverse()) {
    const isOld = pod.metadata.labels?.[REVISION_LABEL] !== update.metadata.name;
    if (isOld && !pod.metadata.deletionTimestamp)
      return {
        batches: [{ actions: [{ ...deleteAction(set, pod), reason: revisionReason(set, [pod]) }] }],
        blocks: true,
      };
    if (!isAlive(pod, sync)) return { batches: [], blocks: true };
  }
  return DONE;
}

/** Steps one after the other up to the first that blocks, or all of them. */
function take(steps: Iterable<() => Step>, inOrder: boolean): Step {
  const batches: Batch[] = [];
  for (const step of steps) {
    const next = step();
    batches.push(...next.batches);
    if (next.blocks && inOrder) return { batches, blocks: true };
  }
  return { batches, blocks: false };
}

function plan(sync: Sync): readonly Batch[] {
  const { set, pods } = sync;
  const inOrder = set.spec.podManagementPolicy !== 'Parallel';
  const byOrdinal = new Map(pods.map((pod) => [ordinalOf(set, pod), pod]));
  // kube-apiserver refuses the first Pod past the limit, so the ones after it need no plan.
  const length = Math.min(set.spec.replicas ?? 1, LIMITS.podsPerWorkload + 1);
  const ordinals = Array.from({ length }, (_, i) => startOf(set) + i);
  const condemned = [...byOrdinal]
    .filter(([ordinal]) => ordinal >= 0 && !isInRange(set, ordinal))
    .sort(([a], [b]) => b - a)
    .map(([, pod]) => pod);
  const up = take(
    ordinals.map((ordinal) => () => stepFor(sync, byOrdinal.get(ordinal), ordinal)),
    inOrder,
  );
  if (up.blocks) return up.batches;
  const firstSick = [...condemned].reverse().find((pod) => !isAlive(pod, sync));
  const down = take(
    condemned.map((pod) => () => stepDown(sync, pod, firstSick)),
    inOrder,
  );
  const before = [...up.batches, ...down.batches];
  const replicas = ordinals.flatMap((ordinal) => byOrdinal.get(ordinal) ?? []);
  if (down.blocks || replicas.length < ordinals.length) return before;
  return [...before, ...stepOver(sync, replicas).batches];
}

/** Models computeReplicaStatus and completeRollingUpdate. */
function statusOf(sync: Sync): StatefulSetStatus {
  const { set, pods, current, update, unixUs } = sync;
  const isOf = (revision: ControllerRevision) => (pod: Pod) =>
    !pod.metadata.deletionTimestamp && pod.metadata.labels?.[REVISION_LABEL] === revision.metadata.name;
  const replicas = pods.length;
  const ready = pods.filter((pod) => pod.status?.phase === 'Running' && isPodReady(pod));
  const available = ready.filter((pod) => isPodAvailable(pod, set.spec.minReadySeconds ?? 0, unixUs)).length;
  const updated = pods.filter(isOf(update)).length;
  const wanted = set.spec.replicas ?? 1;
  const isOver =
    set.spec.updateStrategy?.type !== 'OnDelete' &&
    updated === wanted &&
    ready.length === wanted &&
    replicas === wanted;
  const old = isOver ? updated : pods.filter(isOf(current)).length;
  return {
    observedGeneration: set.metadata.generation ?? 0,
    replicas,
    ...(ready.length > 0 ? { readyReplicas: ready.length } : {}),
    ...(old > 0 ? { currentReplicas: old } : {}),
    ...(updated > 0 ? { updatedReplicas: updated } : {}),
    currentRevision: (isOver ? update : current).metadata.name ?? '',
    updateRevision: update.metadata.name ?? '',
    collisionCount: set.status?.collisionCount ?? 0,
    availableReplicas: available,
  };
}

function statusActions(sync: Sync): readonly Action[] {
  const { set } = sync;
  const status = statusOf(sync);
  if (jsonEqual(status, set.status)) return [];
  return [
    {
      method: 'PUT',
      path: `/apis/apps/v1/namespaces/${set.metadata.namespace}/statefulsets/${set.metadata.name}/status`,
      body: { ...set, status },
      subject: `statefulsets.apps/${keyOf(set)}`,
    },
  ];
}

/** Revisions that neither the set nor a Pod has, beyond those that are kept. */
function cleanUp({ set, pods, current }: Sync, old: readonly ControllerRevision[]): readonly Action[] {
  const used = new Set(pods.map(({ metadata }) => metadata.labels?.[REVISION_LABEL]));
  const unused = old.filter((revision) => revision !== current && !used.has(revision.metadata.name));
  return truncateHistory(set, unused, set.spec.revisionHistoryLimit ?? 10);
}

/** The last three ordinals up to the one that is due, and the Pods that have them. */
function ordinalsReason({ set, pods }: Sync, rule: 'ordinals' | 'order'): ListReason {
  const { replicas = 1 } = set.spec;
  const existing = pods.toSorted((a, b) => ordinalOf(set, a) - ordinalOf(set, b));
  const gap = existing.findIndex((pod, i) => ordinalOf(set, pod) !== startOf(set) + i);
  const from = Math.max(0, Math.min(replicas, (gap < 0 ? existing.length : gap) + 1) - 3);
  const first = Array.from({ length: Math.min(3, replicas - from) }, (_, i) => ({
    name: `${set.metadata.name}-${startOf(set) + from + i}`,
  }));
  const saw = entriesOf(existing.length > replicas ? existing.slice(-3) : existing.slice(from), (pod) =>
    isInRange(set, ordinalOf(set, pod))
      ? readinessEntry(pod)
      : { name: pod.metadata.name ?? '', mark: 'miss' },
  );
  const isParallel = rule === 'ordinals' && set.spec.podManagementPolicy === 'Parallel';
  const details = isParallel ? { params: { policy: 'Parallel' } } : undefined;
  return listReason(rule, set, { first, count: replicas }, { ...saw, count: existing.length }, details);
}

function reasonsOf(sync: Sync, steps: readonly Batch[], active: number): Pick<Plan, 'reason' | 'wait'> {
  if (steps.some(({ actions }) => actions.length > 0)) return { reason: ordinalsReason(sync, 'ordinals') };
  return active > 0 && active < (sync.set.spec.replicas ?? 1) ? { wait: ordinalsReason(sync, 'order') } : {};
}

function syncStatefulSet(set: StatefulSet, owned: OwnedPods, view: View<StatefulSetMemory>): Plan {
  const { template, minReadySeconds = 0, replicas = 1 } = set.spec;
  const { currentRevision, collisionCount = 0, availableReplicas = 0 } = set.status ?? {};
  const revisions = [...(view.memory.revisions.get(set.metadata.uid ?? '')?.values() ?? [])];
  const hash = podTemplateHash(template, collisionCount);
  const history = historyOf(set, template, revisions, hash, HASH_LABEL);
  const sync: Sync = {
    set,
    pods: [...owned.pods.values()],
    current: revisions.find(({ metadata }) => metadata.name === currentRevision) ?? history.current,
    update: history.current,
    view,
    unixUs: view.epochSeconds * 1_000_000 + view.nowUs,
  };
  const isRipening = minReadySeconds > 0 && owned.ready > availableReplicas;
  const steps = set.metadata.deletionTimestamp ? [] : plan(sync);
  return {
    batches: [
      { actions: history.actions },
      ...steps,
      { actions: statusActions(sync), when: 'always' },
      { actions: cleanUp(sync, history.old) },
    ],
    saw: [`${owned.active}/${replicas} Pods, ${owned.ready} ready`],
    ...reasonsOf(sync, steps, owned.active),
    ...(isRipening ? { requeueAfterInUs: minReadySeconds * 1_000_000 } : {}),
  };
}

export function reconcile(key: string, view: View<StatefulSetMemory>): Plan {
  const set = cacheOf<StatefulSet>(view, 'statefulsets').get(key);
  if (set === undefined) return NOTHING_TO_DO;
  const { pods } = view.memory;
  const owned = ownedPods(pods, set.metadata.uid ?? '');
  const isDeleting = Boolean(set.metadata.deletionTimestamp);
  const claims = isDeleting
    ? []
    : [
        ...adoptions(set, 'controllerrevisions', view.memory.revisions),
        ...claimActions(set, set.spec.selector, owned, pods.orphans, {
          canAdopt: (pod) => ordinalOf(set, pod) >= 0,
        }),
      ];
  if (claims.length > 0)
    return { batches: [{ actions: claims }], saw: ['Pods or revisions to adopt or release'] };
  return expectationsMet(pods, key, view.nowUs)
    ? syncStatefulSet(set, owned, view)
    : { batches: [], saw: ['waits until the cache shows what it asked for'] };
}
