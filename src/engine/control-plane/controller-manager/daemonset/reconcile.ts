/** What one DaemonSet needs: a Pod on every node that fits, none elsewhere, all of the newest template. Models daemon/daemon_controller.go, update.go. */
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { isPodAvailable, isPodReady, isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import { podTemplateHash } from '../../../../kube/pods/pod-template-hash.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { ControllerRevision, DaemonSet, DaemonSetStatus } from '../../../../kube/types/workload.ts';
import { jsonEqual, keyOf } from '../../../../kube/json/value.ts';
import type { ListReason } from '../../../../protocol/reason.ts';
import {
  type Action,
  type Batch,
  cacheOf,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../client-go/event-recorder.ts';
import { entriesOf, listReason } from '../../../client-go/reasons.ts';
import { adoptions, type OwnedObjects, releases } from '../owned-objects.ts';
import { expectationsMet, type OwnedPods, ownedPods, type OwnerMemory } from '../owned-pods.ts';
import { claimActions, createPod, deletePod, podFromTemplate, slowStart } from '../pod-control.ts';
import { revisionReason } from '../revision-reason.ts';
import { historyOf, truncateHistory } from '../revisions.ts';
import { HASH_LABEL, isUpdated, nodeShouldRunDaemonPod, targetNodeOf, templateFor } from './placement.ts';
import { allowsSurge, type PodChanges, rollingUpdate, type Rollout, surplusPods } from './rolling-update.ts';

const BURST = 250;
const FAILED_BASE_IN_US = 1_000_000;
const FAILED_MAX_IN_US = 900_000_000;

interface Failure {
  readonly atUs: number;
  readonly waitInUs: number;
}

export interface DaemonSetMemory {
  readonly pods: OwnerMemory;
  readonly revisions: OwnedObjects<ControllerRevision>;
  /** By DaemonSet and node: when a failed Pod was last deleted there, and how long the next one stays. */
  readonly failures: SortedMap<Failure>;
}

/** What a plan asks the memory to keep: failures by DaemonSet and node. */
export type MemoryUpdate = readonly (readonly [string, Failure])[];

interface Sync extends Rollout {
  readonly key: string;
  readonly view: View<DaemonSetMemory>;
}

interface Managed extends PodChanges {
  readonly events: readonly EventSpec[];
  readonly failures: MemoryUpdate;
  readonly waitInUs?: number;
}

const createdAt = (pod: Pod) => pod.metadata.creationTimestamp ?? '';

/** Pods by the node they are for, the oldest first. Those that have ended and are being deleted are as good as gone. */
function byNode(pods: Iterable<Pod>): ReadonlyMap<string, readonly Pod[]> {
  const found = new Map<string, Pod[]>();
  for (const pod of pods) {
    if (pod.metadata.deletionTimestamp && isPodTerminal(pod)) continue;
    const node = targetNodeOf(pod);
    const there = found.get(node);
    if (there) there.push(pod);
    else found.set(node, [pod]);
  }
  for (const there of found.values())
    there.sort((a, b) => (createdAt(a) < createdAt(b) ? -1 : Number(createdAt(a) > createdAt(b))));
  return found;
}

/** A Pod that has ended makes room for a new one: at once when it succeeded, after a growing while when it failed. */
function replaceEnded(
  { ds, key, view }: Sync,
  node: string,
  pod: Pod,
): { readonly event?: EventSpec; readonly failure?: readonly [string, Failure]; readonly waitInUs?: number } {
  const object = referenceTo(ds);
  const name = `${keyOf(pod)} on node ${node}`;
  if (pod.status?.phase === 'Succeeded') {
    const message = `Found succeeded daemon pod ${name}, will try to delete it`;
    return { event: { object, type: 'Normal', reason: 'SucceededDaemonPod', message } };
  }
  const id = `${key} ${node}`;
  const last = view.memory.failures.get(id);
  const since = last === undefined ? Number.POSITIVE_INFINITY : view.nowUs - last.atUs;
  if (last !== undefined && since < last.waitInUs) return { waitInUs: last.waitInUs - since };
  const waitInUs =
    last === undefined || since > 2 * FAILED_MAX_IN_US
      ? FAILED_BASE_IN_US
      : Math.min(FAILED_MAX_IN_US, last.waitInUs * 2);
  const message = `Found failed daemon pod ${name}, will try to kill it`;
  return {
    event: { object, type: 'Warning', reason: 'FailedDaemonPod', message },
    failure: [id, { atUs: view.nowUs, waitInUs }],
  };
}

/** Pods to be made and deleted so that each node has one or none. Models podsShouldBeOnNode. */
function manage(sync: Sync): Managed {
  const creates: string[] = [];
  const deletes: Pod[] = [];
  const events: EventSpec[] = [];
  const failures: (readonly [string, Failure])[] = [];
  const waits: number[] = [];
  for (const node of sync.nodes) {
    const name = node.metadata.name ?? '';
    const there = sync.pods.get(name) ?? [];
    const { starts, stays } = nodeShouldRunDaemonPod(sync.ds, node);
    const live = there.filter((pod) => !pod.metadata.deletionTimestamp);
    const running = live.filter((pod) => !isPodTerminal(pod));
    // With surge, a replacement does not wait for its predecessor to be gone.
    if (starts && (allowsSurge(sync.ds) ? running : there).length === 0) creates.push(name);
    if (!stays) {
      deletes.push(...live);
      continue;
    }
    for (const pod of live.filter(isPodTerminal)) {
      const { event, failure, waitInUs } = replaceEnded(sync, name, pod);
      if (waitInUs !== undefined) waits.push(waitInUs);
      else deletes.push(pod);
      if (event) events.push(event);
      if (failure) failures.push(failure);
    }
    deletes.push(...surplusPods(sync, running));
  }
  const known = new Set(sync.nodes.map(({ metadata }) => metadata.name));
  for (const [node, there] of sync.pods)
    if (!known.has(node)) deletes.push(...there.filter(({ spec }) => !spec.nodeName));
  return {
    creates,
    deletes,
    events,
    failures,
    ...(waits.length > 0 ? { waitInUs: Math.min(...waits) } : {}),
  };
}

interface Counts {
  desired: number;
  current: number;
  astray: number;
  ready: number;
  updated: number;
  available: number;
}

/** Counts nodes by the oldest Pod on each. */
function countNodes({ ds, nodes, pods, hash, unixUs }: Sync): Counts {
  const counts: Counts = { desired: 0, current: 0, astray: 0, ready: 0, updated: 0, available: 0 };
  for (const node of nodes) {
    const [oldest] = pods.get(node.metadata.name ?? '') ?? [];
    const { starts } = nodeShouldRunDaemonPod(ds, node);
    if (starts) counts.desired += 1;
    if (oldest === undefined) continue;
    if (!starts) {
      counts.astray += 1;
      continue;
    }
    counts.current += 1;
    if (isPodReady(oldest)) counts.ready += 1;
    if (isPodAvailable(oldest, ds.spec.minReadySeconds ?? 0, unixUs)) counts.available += 1;
    if (isUpdated(ds, oldest, hash)) counts.updated += 1;
  }
  return counts;
}

/** Models updateDaemonSetStatus. The generation counts as seen only when the Pods were looked after. */
function statusOf(sync: Sync, isSeen: boolean): DaemonSetStatus {
  const { metadata, status } = sync.ds;
  const { desired, current, astray, ready, updated, available } = countNodes(sync);
  const observed = isSeen ? metadata.generation : status?.observedGeneration;
  return {
    currentNumberScheduled: current,
    numberMisscheduled: astray,
    desiredNumberScheduled: desired,
    numberReady: ready,
    ...(observed ? { observedGeneration: observed } : {}),
    ...(updated > 0 ? { updatedNumberScheduled: updated } : {}),
    ...(available > 0 ? { numberAvailable: available } : {}),
    ...(desired > available ? { numberUnavailable: desired - available } : {}),
    ...(status?.collisionCount === undefined ? {} : { collisionCount: status.collisionCount }),
  };
}

function statusActions(sync: Sync, isSeen: boolean): readonly Action[] {
  const { ds } = sync;
  const status = statusOf(sync, isSeen);
  if (jsonEqual(status, ds.status)) return [];
  const { namespace, name } = ds.metadata;
  return [
    {
      method: 'PUT',
      path: `/apis/apps/v1/namespaces/${namespace}/daemonsets/${name}/status`,
      body: { ...ds, status },
      subject: `daemonsets.apps/${keyOf(ds)}`,
    },
  ];
}

const NOTHING: Managed = { creates: [], deletes: [], events: [], failures: [] };

/** The nodes that should run a Pod, and those that do. Of many, the ones that differ come first. */
function nodesReason({ ds, nodes, pods }: Sync, { creates, deletes }: PodChanges): ListReason {
  const eligible = nodes
    .filter((node) => nodeShouldRunDaemonPod(ds, node).starts)
    .map(({ metadata }) => metadata.name ?? '');
  const surplus = new Set(deletes.map(targetNodeOf));
  const shown = (names: readonly string[]) => [...new Set(nodes.length > 3 ? names : names.toSorted())];
  return listReason(
    'nodes',
    ds,
    entriesOf(shown([...creates, ...eligible]), (name) => ({ name })),
    entriesOf(shown([...surplus, ...pods.keys()]), (name) => ({
      name,
      mark: surplus.has(name) ? 'miss' : 'match',
    })),
  );
}

/** Missing and surplus Pods come first. The rolling update takes its next step only when there are none. */
function podBatches(sync: Sync, managed: Managed): readonly Batch[] {
  const { ds, hash } = sync;
  const isManaging = managed.creates.length + managed.deletes.length > 0;
  const { creates, deletes } = isManaging ? managed : rollingUpdate(sync);
  if (creates.length + deletes.length === 0) return [{ actions: [] }];
  const reason =
    isManaging || deletes.length === 0
      ? nodesReason(sync, { creates, deletes })
      : revisionReason(ds, deletes);
  const pods = creates.slice(0, BURST).map((node) => podFromTemplate(ds, templateFor(ds, hash, node)));
  return [
    ...slowStart(pods.map((pod) => ({ ...createPod(ds, pod), reason }))),
    { actions: deletes.slice(0, BURST).map((pod) => ({ ...deletePod(ds, pod), reason })) },
  ];
}

/** When to look again though nothing changes: a failed Pod may go, or a ready one becomes available. */
function waitOf({ ds }: Sync, { waitInUs }: Managed, ready: number): { readonly requeueAfterInUs?: number } {
  const { minReadySeconds = 0 } = ds.spec;
  const isRipening = minReadySeconds > 0 && ready > (ds.status?.numberAvailable ?? 0);
  const afterInUs = waitInUs ?? (isRipening ? minReadySeconds * 1_000_000 : undefined);
  return afterInUs === undefined ? {} : { requeueAfterInUs: afterInUs };
}

/** Old revisions that no Pod has, beyond those that are kept. */
function cleanUp({ ds }: Sync, owned: OwnedPods, old: readonly ControllerRevision[]): readonly Action[] {
  const used = new Set([...owned.pods.values()].map(({ metadata }) => metadata.labels?.[HASH_LABEL]));
  const unused = old.filter(({ metadata }) => !used.has(metadata.labels?.[HASH_LABEL]));
  return truncateHistory(ds, unused, ds.spec.revisionHistoryLimit ?? 10);
}

function syncDaemonSet(key: string, ds: DaemonSet, owned: OwnedPods, view: View<DaemonSetMemory>): Plan {
  const { memory, epochSeconds, nowUs } = view;
  const { template } = ds.spec;
  const revisions = memory.revisions.get(ds.metadata.uid ?? '')?.values() ?? [];
  const newHash = podTemplateHash(template, ds.status?.collisionCount);
  const history = historyOf(ds, template, revisions, newHash, HASH_LABEL);
  const sync: Sync = {
    ds,
    key,
    hash: history.current.metadata.labels?.[HASH_LABEL] ?? '',
    nodes: [...cacheOf<Node>(view, 'nodes').values()],
    pods: byNode(owned.pods.values()),
    view,
    unixUs: epochSeconds * 1_000_000 + nowUs,
  };
  const isSeen = expectationsMet(memory.pods, key, nowUs);
  const managed = isSeen ? manage(sync) : NOTHING;
  return {
    batches: [
      { actions: history.actions },
      ...(isSeen ? podBatches(sync, managed) : []),
      { actions: isSeen ? cleanUp(sync, owned, history.old) : [] },
      { actions: statusActions(sync, isSeen), when: 'always' },
    ],
    saw: [`${owned.active} Pods on ${sync.nodes.length} nodes, ${owned.ready} ready`],
    ...(managed.events.length > 0 ? { events: managed.events } : {}),
    ...(managed.failures.length > 0 ? { remember: managed.failures } : {}),
    ...waitOf(sync, managed, owned.ready),
  };
}

export function reconcile(key: string, view: View<DaemonSetMemory>): Plan {
  const ds = cacheOf<DaemonSet>(view, 'daemonsets').get(key);
  if (ds === undefined || ds.metadata.deletionTimestamp) return NOTHING_TO_DO;
  const { pods, revisions } = view.memory;
  const owned = ownedPods(pods, ds.metadata.uid ?? '');
  const claims = [
    ...adoptions(ds, 'controllerrevisions', revisions),
    ...releases(ds, 'controllerrevisions', revisions),
    ...claimActions(ds, ds.spec.selector, owned, pods.orphans),
  ];
  return claims.length > 0
    ? { batches: [{ actions: claims }], saw: ['Pods or revisions to adopt or release'] }
    : syncDaemonSet(key, ds, owned, view);
}
