/** The Pod garbage collector: Pods that nobody will end any more. Models pkg/controller/podgc gc_controller.go. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import { isReady } from '../../../../kube/api/ready-condition.ts';
import { parseSeconds, timeText } from '../../../../kube/notation/time.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { splitKey } from '../../../../kube/json/value.ts';
import {
  type Action,
  type Answer,
  type Batch,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import type { Change } from '../../../client-go/informer.ts';
import { listReason } from '../../../client-go/reasons.ts';
import { NO_PODS_ON_NODES, podsOnNode, type PodsOnNodes, withPodChange } from '../pods-on-nodes.ts';

const PERIOD_IN_US = 20_000_000;
/** A node may come back under its name: so long its Pods are left alone. */
const QUARANTINE_IN_US = 40_000_000;
/** --terminated-pod-gc-threshold. */
const TERMINATED_MAX = 12_500;
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';
const ALL = 'all';

export interface PodGcMemory {
  readonly pods: PodsOnNodes;
  /** Pods that are being deleted, and Pods that are over. */
  readonly leaving: SortedMap<true>;
  readonly terminated: SortedMap<true>;
  /** Nodes that Pods name and that are not there, with the time since when. */
  readonly missing: SortedMap<number>;
}

const toggled = (set: SortedMap<true>, key: string, isIn: boolean): SortedMap<true> =>
  set.has(key) === isIn ? set : isIn ? set.with(key, true) : set.without(key);

function observe(memory: PodGcMemory, change: Change): Observed<PodGcMemory> {
  if (change.type === 'synced') return { memory, keys: [] };
  const pod = change.object as unknown as Pod;
  const isThere = change.type !== 'delete';
  const pods = withPodChange(memory.pods, change);
  const leaving = toggled(memory.leaving, change.key, isThere && Boolean(pod.metadata.deletionTimestamp));
  const terminated = toggled(memory.terminated, change.key, isThere && isPodTerminal(pod));
  if (pods === memory.pods && leaving === memory.leaving && terminated === memory.terminated)
    return { memory, keys: [] };
  return { memory: { pods, leaving, terminated, missing: memory.missing }, keys: [] };
}

/** Nodes that Pods are bound to, each once. */
function nodesWithPods(pods: PodsOnNodes): readonly string[] {
  const nodes: string[] = [];
  for (let [next] = pods.range('', undefined, 1); next !== undefined;) {
    const node = next[0].slice(0, next[0].indexOf(' '));
    nodes.push(node);
    // `!` comes right behind the space: the first entry of another node.
    [next] = pods.range(`${node}!`, undefined, 1);
  }
  return nodes;
}

function isOutOfService(node: Node | undefined): boolean {
  return (
    node !== undefined &&
    !isReady(node) &&
    node.spec.taints?.some(({ key }) => key === OUT_OF_SERVICE) === true
  );
}

/** The oldest of those that are too many. */
function surplus({ terminated }: PodGcMemory, pods: SortedMap<Pod>): readonly string[] {
  const count = terminated.size - TERMINATED_MAX;
  if (count <= 0) return [];
  const createdAt = (key: string) => parseSeconds(pods.get(key)?.metadata.creationTimestamp ?? '') ?? 0;
  return [...terminated.keys()].sort((a, b) => createdAt(a) - createdAt(b)).slice(0, count);
}

function lookAtAll(view: View<PodGcMemory>): Plan {
  const { memory, nowUs } = view;
  const pods = cacheOf<Pod>(view, 'pods');
  const nodes = cacheOf<Node>(view, 'nodes');
  const wake = surplus(memory, pods).map((key) => `pod ${key}`);
  for (const key of memory.leaving.keys()) {
    const node = pods.get(key)?.spec.nodeName ?? '';
    if (node === '' || isOutOfService(nodes.get(node))) wake.push(`pod ${key}`);
  }
  let missing = SortedMap.empty<number>();
  for (const node of nodesWithPods(memory.pods)) {
    if (nodes.has(node)) continue;
    const sinceUs = memory.missing.get(node) ?? nowUs;
    missing = missing.with(node, sinceUs);
    if (nowUs - sinceUs >= QUARANTINE_IN_US) wake.push(`node ${node}`);
  }
  const remember: PodGcMemory = { ...memory, missing };
  return { ...NOTHING_TO_DO, ...(wake.length > 0 ? { wake } : {}), remember };
}

/** Says that the Pod failed, since nobody else will, and deletes it at once. Models markFailedAndDeletePod. */
function removal(
  key: string,
  pod: Pod | undefined,
  view: View<PodGcMemory>,
  isOrphan: boolean,
): readonly Batch[] {
  if (pod === undefined) return [];
  const { namespace, name } = splitKey(key);
  const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
  const reason = listReason(
    'abandoned',
    `pods/${key}`,
    pod.spec.nodeName ? [{ name: pod.spec.nodeName }] : [],
    [],
  );
  const common = { subject: `pods/${key}`, ignore: ['NotFound'], reason };
  const target = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'DeletionByPodGC',
    message: 'PodGC: node no longer exists',
    lastTransitionTime: timeText(view.nowUs, view.epochSeconds),
  };
  const failed: Action = {
    ...common,
    method: 'PATCH',
    path: `${path}/status`,
    contentType: 'application/strategic-merge-patch+json',
    body: {
      metadata: { uid: pod.metadata.uid },
      status: { phase: 'Failed', ...(isOrphan ? { conditions: [target] } : {}) },
    },
  };
  const gone: Action = {
    ...common,
    method: 'DELETE',
    path,
    body: { kind: 'DeleteOptions', apiVersion: 'v1', gracePeriodSeconds: 0 },
  };
  return [...(isPodTerminal(pod) ? [] : [{ actions: [failed] }]), { actions: [gone] }];
}

function reconcile(key: string, view: View<PodGcMemory>): Plan {
  if (key === ALL) return lookAtAll(view);
  const name = key.slice(key.indexOf(' ') + 1);
  if (key.startsWith('pod ')) {
    const batches = removal(name, cacheOf<Pod>(view, 'pods').get(name), view, false);
    return { batches, saw: ['nobody else ends it'] };
  }
  const action: Action = {
    method: 'GET',
    path: `/api/v1/nodes/${name}`,
    subject: `nodes/${name}`,
    ignore: ['NotFound'],
  };
  return { batches: [{ actions: [action] }], saw: ['is not there'], then: 'read' };
}

function proceed(key: string, view: View<PodGcMemory>, _then: unknown, [answer]: readonly Answer[]): Plan {
  if (answer?.code !== 404) return NOTHING_TO_DO;
  const pods = cacheOf<Pod>(view, 'pods');
  const lost = podsOnNode(view.memory.pods, key.slice('node '.length));
  return {
    batches: lost.flatMap((pod) => removal(pod, pods.get(pod), view, true)),
    saw: [`had ${lost.length} Pods`],
  };
}

export const podGcController: Controller<PodGcMemory> = {
  name: 'podgc',
  workers: 1,
  informers: ['pods'],
  initial: {
    pods: NO_PODS_ON_NODES,
    leaving: SortedMap.empty(),
    terminated: SortedMap.empty(),
    missing: SortedMap.empty(),
  },
  periodic: [{ key: ALL, everyInUs: PERIOD_IN_US }],
  observe,
  reconcile,
  proceed,
  begun: (memory, _key, plan) => (plan.remember as PodGcMemory | undefined) ?? memory,
};
