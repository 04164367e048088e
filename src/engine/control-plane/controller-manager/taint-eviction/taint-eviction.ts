/** The taint eviction controller: Pods leave a node whose NoExecute taints they do not tolerate, or not for ever. Models pkg/controller/tainteviction. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { conditionOf } from '../../../../kube/pods/pod-status.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import { tolerates } from '../../../../kube/pods/tolerations.ts';
import type { Node, Taint } from '../../../../kube/types/node.ts';
import type { Pod, Toleration } from '../../../../kube/types/pod.ts';
import { type Condition, jsonEqual, splitKey } from '../../../../kube/json/value.ts';
import type { Reason } from '../../../../protocol/reason.ts';
import {
  type Action,
  type Answer,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import type { EventSpec } from '../../../client-go/event-recorder.ts';
import { type Change, type InformerSet, storeOf } from '../../../client-go/informer.ts';
import { amountReason, entriesOf, listReason } from '../../../client-go/reasons.ts';
import { NO_PODS_ON_NODES, podsOnNode, type PodsOnNodes, withPodChange } from '../pods-on-nodes.ts';

/** A Pod whose time on its node runs out. */
interface Eviction {
  readonly sinceUs: number;
  readonly dueUs: number;
}

export interface TaintEvictionMemory {
  readonly pods: PodsOnNodes;
  readonly evictions: SortedMap<Eviction>;
}

const NONE: readonly Taint[] = [];
const DELETED = 'deleted';

function noExecuteTaints(node: Node | undefined): readonly Taint[] {
  const taints = node?.spec.taints;
  if (taints === undefined) return NONE;
  const found = taints.filter(({ effect }) => effect === 'NoExecute');
  return found.length > 0 ? found : NONE;
}

function observeNode(
  memory: TaintEvictionMemory,
  change: Extract<Change, { object: unknown }>,
): readonly string[] {
  const before = change.type === 'update' ? noExecuteTaints(change.old as unknown as Node) : NONE;
  const after = change.type === 'delete' ? NONE : noExecuteTaints(change.object as unknown as Node);
  return before === after || jsonEqual(before, after) ? [] : podsOnNode(memory.pods, change.key);
}

function isConcerned(
  change: Extract<Change, { object: unknown }>,
  caches: InformerSet,
  memory: TaintEvictionMemory,
): boolean {
  if (change.type === 'delete') return memory.evictions.has(change.key);
  const { nodeName = '', tolerations } = (change.object as unknown as Pod).spec;
  if (nodeName === '' || noExecuteTaints(storeOf<Node>(caches, 'nodes').get(nodeName)) === NONE) return false;
  if (change.type === 'add') return true;
  const old = (change.old as unknown as Pod).spec;
  return old.nodeName !== nodeName || !jsonEqual(old.tolerations, tolerations);
}

function observe(
  memory: TaintEvictionMemory,
  change: Change,
  caches: InformerSet,
): Observed<TaintEvictionMemory> {
  if (change.type === 'synced') return { memory, keys: [] };
  if (change.informer === 'nodes') return { memory, keys: observeNode(memory, change) };
  if (change.informer !== 'pods') return { memory, keys: [] };
  const pods = withPodChange(memory.pods, change);
  const next = pods === memory.pods ? memory : { pods, evictions: memory.evictions };
  return { memory: next, keys: isConcerned(change, caches, next) ? [change.key] : [] };
}

/** Seconds that a Pod may stay in spite of the taints; 0 = none, Infinity = for ever. Models getMinTolerationTime. */
export function secondsToStay(taints: readonly Taint[], tolerations: readonly Toleration[]): number {
  let seconds = Number.POSITIVE_INFINITY;
  for (const taint of taints) {
    const toleration = tolerations.find((t) => tolerates(t, taint));
    if (toleration === undefined) return 0;
    seconds = Math.min(seconds, Math.max(0, toleration.tolerationSeconds ?? Number.POSITIVE_INFINITY));
  }
  return seconds;
}

function evictionEvent(key: string, message: string): EventSpec {
  const { namespace, name } = splitKey(key);
  return {
    object: { kind: 'Pod', namespace, name, apiVersion: 'v1' },
    type: 'Normal',
    reason: 'TaintManagerEviction',
    message: `${message} ${key}`,
  };
}

function cancelled(key: string, memory: TaintEvictionMemory): Plan {
  if (!memory.evictions.has(key)) return NOTHING_TO_DO;
  return {
    batches: [],
    saw: ['may stay'],
    events: [evictionEvent(key, 'Cancelling deletion of Pod')],
    remember: { pods: memory.pods, evictions: memory.evictions.without(key) } satisfies TaintEvictionMemory,
  };
}

function reconcile(key: string, view: View<TaintEvictionMemory>): Plan {
  const { memory, nowUs } = view;
  const pod = cacheOf<Pod>(view, 'pods').get(key);
  const taints = noExecuteTaints(cacheOf<Node>(view, 'nodes').get(pod?.spec.nodeName ?? ''));
  if (pod === undefined || taints === NONE) return cancelled(key, memory);
  const seconds = secondsToStay(taints, pod.spec.tolerations ?? []);
  if (seconds === Number.POSITIVE_INFINITY) return cancelled(key, memory);
  const old = memory.evictions.get(key);
  const sinceUs = old?.sinceUs ?? nowUs;
  const dueUs = sinceUs + seconds * 1_000_000;
  const elapsed = Math.round((nowUs - sinceUs) / 1_000_000);
  if (dueUs <= nowUs)
    return evict(
      key,
      seconds > 0
        ? amountReason('toleration', `pods/${key}`, seconds, elapsed)
        : taintReason(key, pod, taints),
    );
  const saw = [`may stay for ${seconds} s`];
  const requeueAfterInUs = dueUs - nowUs;
  if (old?.dueUs === dueUs) return { batches: [], saw, requeueAfterInUs };
  const evictions = memory.evictions.with(key, { sinceUs, dueUs });
  return {
    batches: [],
    saw,
    requeueAfterInUs,
    wait: amountReason('toleration.wait', `pods/${key}`, seconds, elapsed, { untilUs: dueUs }),
    remember: { pods: memory.pods, evictions } satisfies TaintEvictionMemory,
  };
}

function taintReason(key: string, { spec: { tolerations = [] } }: Pod, taints: readonly Taint[]): Reason {
  const untolerated = taints.filter((taint) => secondsToStay([taint], tolerations) === 0);
  return listReason(
    'taint',
    `pods/${key}`,
    entriesOf(tolerations, ({ key: name = '*' }) => ({ name: name.replace('node.kubernetes.io/', '') })),
    entriesOf(untolerated, ({ key: name, value }) => ({
      name: value ? `${name}=${value}` : name,
      mark: 'miss',
    })),
  );
}

function podAction(key: string, method: Action['method'], subresource = ''): Action {
  const { namespace, name } = splitKey(key);
  const path = `/api/v1/namespaces/${namespace}/pods/${name}${subresource}`;
  return { method, path, subject: `pods/${key}`, ignore: ['NotFound'] };
}

/** The Pod's time is over: it is read, marked as a target, and deleted. Models addConditionAndDeletePod. */
function evict(key: string, reason: Reason): Plan {
  return {
    reason,
    batches: [{ actions: [podAction(key, 'GET')] }],
    saw: ['does not tolerate a taint any longer'],
    events: [evictionEvent(key, 'Marking for deletion Pod')],
    then: 'read',
  };
}

function proceed(
  key: string,
  view: View<TaintEvictionMemory>,
  _then: unknown,
  [answer]: readonly Answer[],
): Plan {
  const remember: TaintEvictionMemory = { ...view.memory, evictions: view.memory.evictions.without(key) };
  if (answer === undefined || answer.code !== 200) return { ...NOTHING_TO_DO, remember };
  const pod = answer.body as Pod;
  const known = conditionOf(pod.status, 'DisruptionTarget');
  const target: Condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'DeletionByTaintManager',
    message: 'Taint manager: deleting due to NoExecute taint',
    lastTransitionTime: timeText(view.nowUs, view.epochSeconds),
  };
  const mark: Action = {
    ...podAction(key, 'PATCH', '/status'),
    contentType: 'application/strategic-merge-patch+json',
    body: { metadata: { uid: pod.metadata.uid }, status: { conditions: [target] } },
  };
  return {
    batches: [
      ...(known !== undefined && known.reason === target.reason && known.status === 'True'
        ? []
        : [{ actions: [mark] }]),
      { actions: [{ ...podAction(key, 'DELETE'), mark: DELETED }] },
    ],
    saw: [],
  };
}

export const taintEvictionController: Controller<TaintEvictionMemory> = {
  name: 'taint-eviction',
  workers: 8,
  informers: ['pods', 'nodes'],
  initial: { pods: NO_PODS_ON_NODES, evictions: SortedMap.empty() },
  observe,
  reconcile,
  proceed,
  begun: (memory, _key, plan) => (plan.remember as TaintEvictionMemory | undefined) ?? memory,
  settled: (memory, key, { mark }, ok) =>
    ok && mark === DELETED ? { pods: memory.pods, evictions: memory.evictions.without(key) } : memory,
};
