/** What is written when a node has fallen silent: its conditions, and that its Pods are not ready. Models tryUpdateNodeHealth and MarkPodsNotReady. */
import { isReady, readyCondition } from '../../../../kube/api/ready-condition.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import { NODE_MONITOR_GRACE_IN_US } from '../../../../kube/pods/controller-delays.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Condition } from '../../../../kube/json/value.ts';
import {
  type Action,
  type Batch,
  cacheOf,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { referenceTo } from '../../../client-go/event-recorder.ts';
import { amountReason } from '../../../client-go/reasons.ts';
import { podsOnNode } from '../pods-on-nodes.ts';
import type { NodeLifecycleMemory } from './memory.ts';
import { isOverdue } from './monitor.ts';

/** What only the kubelet knows. NetworkUnavailable is the control plane's own. */
const KUBELETS: readonly string[] = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'];

/** The conditions of a node that nobody has heard of for too long. */
function unknownConditions(node: Node, now: string): readonly Condition[] {
  const known = (node.status?.conditions ?? []).map(
    (condition): Condition =>
      !KUBELETS.includes(condition.type) || condition.status === 'Unknown'
        ? condition
        : {
            ...condition,
            status: 'Unknown',
            lastTransitionTime: now,
            reason: 'NodeStatusUnknown',
            message: 'Kubelet stopped posting node status.',
          },
  );
  const missing = KUBELETS.filter((type) => !known.some((condition) => condition.type === type));
  return [
    ...known,
    ...missing.map(
      (type): Condition => ({
        type,
        status: 'Unknown',
        lastHeartbeatTime: node.metadata.creationTimestamp,
        lastTransitionTime: now,
        reason: 'NodeStatusNeverUpdated',
        message: 'Kubelet never posted node status.',
      }),
    ),
  ];
}

function statusAction(node: Node, now: string): Action {
  const { name = '', uid } = node.metadata;
  const wasReady = isReady(node);
  return {
    method: 'PUT',
    path: `/api/v1/nodes/${name}/status`,
    body: { ...node, status: { ...node.status, conditions: unknownConditions(node, now) } },
    subject: `nodes/${name}`,
    ...(wasReady
      ? {
          onSuccess: {
            object: { kind: 'Node', name, uid, apiVersion: 'v1' },
            type: 'Normal',
            reason: 'NodeNotReady',
            message: `Node ${name} status is now: NodeNotReady`,
          },
        }
      : {}),
  };
}

/** Says of a Pod that it is not ready, whatever its kubelet said last. Nothing when that is known. */
export function notReadyBatch(key: string, pod: Pod | undefined, now: string): readonly Batch[] {
  if (pod === undefined || !isReady(pod)) return [];
  const conditions = pod.status?.conditions?.map((condition) =>
    condition.type === 'Ready' ? { ...condition, status: 'False', lastTransitionTime: now } : condition,
  );
  const { namespace, name } = pod.metadata;
  const action: Action = {
    method: 'PUT',
    path: `/api/v1/namespaces/${namespace}/pods/${name}/status`,
    body: { ...pod, status: { ...pod.status, conditions } },
    subject: `pods/${key}`,
    onSuccess: {
      object: referenceTo(pod),
      type: 'Warning',
      reason: 'NodeNotReady',
      message: 'Node is not ready',
    },
    ignore: ['NotFound'],
    mark: key,
  };
  return [{ actions: [action] }];
}

const silenceReason = (name: string, heardUs: number, nowUs: number) =>
  amountReason(
    'heartbeat',
    `nodes/${name}`,
    NODE_MONITOR_GRACE_IN_US / 1_000_000,
    Math.round((nowUs - heardUs) / 1_000_000),
  );

/** The node has been silent for too long, or Pods of it are still called ready. */
export function reconcileHealth(name: string, view: View<NodeLifecycleMemory>): Plan {
  const { memory, nowUs, epochSeconds } = view;
  const node = cacheOf<Node>(view, 'nodes').get(name);
  if (node === undefined) return NOTHING_TO_DO;
  const now = timeText(nowUs, epochSeconds);
  const pods = cacheOf<Pod>(view, 'pods');
  const status = readyCondition(node)?.status;
  const isNews = status !== 'Unknown' && isOverdue(node, memory.health.get(name), nowUs);
  const started = status === 'True' && isNews ? podsOnNode(memory.pods, name) : [];
  // A node that is back has a kubelet that speaks for its Pods.
  const left = isNews ? started : status === 'True' ? [] : (memory.unmarked.get(name) ?? []);
  const unmarked = left.filter((key) => isReady(pods.get(key)));
  return {
    batches: [
      ...(isNews ? [{ actions: [statusAction(node, now)] }] : []),
      ...unmarked.flatMap((key) => notReadyBatch(key, pods.get(key), now)),
    ],
    reason: isNews ? silenceReason(name, memory.health.get(name)?.probeUs ?? 0, nowUs) : undefined,
    saw: isNews ? ['nothing heard for 50 s'] : [],
    remember: {
      ...memory,
      unmarked: unmarked.length > 0 ? memory.unmarked.with(name, unmarked) : memory.unmarked.without(name),
    } satisfies NodeLifecycleMemory,
  };
}
